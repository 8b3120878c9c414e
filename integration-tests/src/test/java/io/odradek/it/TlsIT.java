package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.sasl.config.ConsoleOidcConfigurer;
import io.odradek.config.node.BrokerConfig;
import io.odradek.http.console.access.OidcAuthenticator;
import io.odradek.http.console.access.OidcSettings;
import io.odradek.http.server.HttpError;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.NodeLog;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.RawConnection;
import io.odradek.it.oracle.TopicReader;
import io.odradek.log.io.NioDisk;
import java.io.IOException;
import java.math.BigInteger;
import java.net.CookieManager;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests TLS on all but the controller listener. Brokers authenticate with certificates, and clients with certificates
 * or a password.
 */
@ExtendWith(LogTails.class)
@TestInstance(Lifecycle.PER_CLASS)
@SideBySide
final class TlsIT {
    private static final String TOPIC = "sealed";
    private static final int LARGE = 600_000;

    private final int mtlsPortPrefix = Ports.freeTen();
    private final int saslPortPrefix = Ports.freeTen();
    private final int consolePortPrefix = Ports.freeTen();
    private final Certificates certificates;
    private final Path nodeKeystore;
    private final ProcessCluster cluster;

    TlsIT(@TempDir Path directory) throws Exception {
        certificates = Certificates.in(directory);
        nodeKeystore = certificates.pem(certificates.sign("node", "CN=node,O=Odradek", "-1d", 30));
        cluster = ProcessCluster.start(ClusterSpec.combined("tls", 3)
                .with(
                        "listeners",
                        "PLAINTEXT://127.0.0.1:{port},CONTROLLER://127.0.0.1:{controller},KNOWN://127.0.0.1:%d{node},SEALED://127.0.0.1:%d{node}"
                                .formatted(mtlsPortPrefix, saslPortPrefix))
                .with(
                        "advertised.listeners",
                        "PLAINTEXT://127.0.0.1:{port},KNOWN://127.0.0.1:%d{node},SEALED://127.0.0.1:%d{node}"
                                .formatted(mtlsPortPrefix, saslPortPrefix))
                .with(
                        "listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,KNOWN:SSL,SEALED:SASL_SSL")
                .with("inter.broker.listener.name", "KNOWN")
                .with("console.listener", "https://127.0.0.1:%d{node}".formatted(consolePortPrefix))
                .with("ssl.keystore.type", "pem")
                .with("ssl.keystore.location", nodeKeystore.toString())
                .with("ssl.truststore.type", "PEM")
                .with("ssl.truststore.location", certificates.caCertificate().toString())
                .with("listener.name.known.ssl.client.auth", "required")
                .with("ssl.principal.mapping.rules", "RULE:CN=([^,]+),O=Odradek/$1/L, DEFAULT")
                .with("sasl.enabled.mechanisms", "PLAIN")
                .with(
                        "listener.name.sealed.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required user_anna=\"a\";")
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:ANONYMOUS"));
    }

    private static AclBinding aclForAnna(ResourceType type) {
        return new AclBinding(
                new ResourcePattern(type, TOPIC, PatternType.LITERAL),
                new AccessControlEntry("User:anna", "*", AclOperation.ALL, AclPermissionType.ALLOW));
    }

    @BeforeAll
    void createTopic() throws Exception {
        cluster.createTopic(TOPIC, 1, 3, Map.of("min.insync.replicas", "3"));
        cluster.admin()
                .createAcls(List.of(aclForAnna(ResourceType.TOPIC), aclForAnna(ResourceType.TRANSACTIONAL_ID)))
                .all()
                .get();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private Map<String, Object> client(int portPrefix, Map<String, Object> more) {
        var settings = new HashMap<String, Object>(more);
        settings.put("bootstrap.servers", "127.0.0.1:%d1,127.0.0.1:%d2".formatted(portPrefix, portPrefix));
        settings.put("ssl.truststore.type", "PEM");
        settings.put("ssl.truststore.location", certificates.caCertificate().toString());
        return settings;
    }

    private Map<String, Object> byPassword() {
        return client(
                saslPortPrefix,
                Map.of(
                        "security.protocol",
                        "SASL_SSL",
                        "sasl.mechanism",
                        "PLAIN",
                        "sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"anna\" password=\"a\";"));
    }

    private Map<String, Object> byCertificate(Path store) {
        return client(
                mtlsPortPrefix,
                Map.of(
                        "security.protocol",
                        "SSL",
                        "ssl.keystore.location",
                        store.toString(),
                        "ssl.keystore.password",
                        Certificates.PASSWORD));
    }

    /** The records are large enough to be sent from the file, and many are in flight at once. */
    private void writeAndRead(Map<String, Object> settings) throws Exception {
        var bytes = new ByteArraySerializer();
        var sent = new ArrayList<Future<?>>();
        settings.put("compression.type", "none");
        try (var producer = new KafkaProducer<>(settings, bytes, bytes)) {
            for (int i = 0; i < 20; i++) {
                sent.add(producer.send(new ProducerRecord<>(TOPIC, new byte[LARGE + i])));
            }
            for (Future<?> one : sent) {
                one.get();
            }
        }
        var sizes = TopicReader.readAll(settings, TOPIC, 1).getFirst().stream()
                .map(record -> record.value().length)
                .toList();
        for (int i = 0; i < 20; i++) {
            assertTrue(sizes.contains(LARGE + i), sizes::toString);
        }
    }

    @Test
    void clientWithAPasswordWritesAndReads() throws Exception {
        writeAndRead(byPassword());
    }

    /** Records that a broker down-converts for an old client come from memory, not from the file. */
    @Test
    void anOldClientReadsToo() {
        DebianClients.roundTripInPython(
                "127.0.0.1:%d1".formatted(saslPortPrefix), TOPIC, """
                {"api_version": [0, 10, 1], "security_protocol": "SASL_SSL", "ssl_cafile": "%s", "sasl_mechanism": "PLAIN",
                 "sasl_plain_username": "anna", "sasl_plain_password": "a"}""".formatted(certificates.caCertificate()));
    }

    @Test
    void certificateDeterminesThePrincipal() throws Exception {
        writeAndRead(byCertificate(certificates.sign("anna", "CN=Anna,O=Odradek", "-1d", 30)));
    }

    /**
     * Leaders verify transactions with the coordinator, which has them write markers. Brokers need no ACLs for either.
     */
    @Test
    void transactionsNeedNoBrokerAcls() throws Exception {
        var bytes = new ByteArraySerializer();
        Map<String, Object> settings = byPassword();
        settings.put("transactional.id", TOPIC);
        try (var producer = new KafkaProducer<>(settings, bytes, bytes)) {
            producer.initTransactions();
            producer.beginTransaction();
            var _ = producer.send(new ProducerRecord<>(TOPIC, new byte[] {1, 2, 3}));
            producer.commitTransaction();
        }
        settings.put("isolation.level", "read_committed");
        settings.remove("transactional.id");
        Await.until(
                "the transaction is committed",
                Duration.ofSeconds(30),
                () -> TopicReader.readAll(settings, TOPIC, 1).getFirst().stream()
                        .anyMatch(record -> record.value().length == 3));
    }

    @Test
    void expiredCertificateIsRejected() {
        Path expired = certificates.sign("late", "CN=late", "-9d", 3);
        try (Admin admin = Admin.create(byCertificate(expired))) {
            var failure = assertThrows(
                    ExecutionException.class, () -> admin.listTopics().names().get());
            assertInstanceOf(SslAuthenticationException.class, failure.getCause());
        }
    }

    /** A load balancer's health check does that, and so does a client that closes while it connects. */
    @Test
    void clientThatLeavesDuringTheHandshakeIsNoError() throws Exception {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(true);
        ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);
        for (int length : List.of(hello.position(), hello.position() / 2, 1, 0)) {
            try (var socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(saslPortPrefix + "1"))) {
                socket.setSoTimeout(30_000);
                socket.getOutputStream().write(hello.array(), 0, length);
                socket.shutdownOutput();
                socket.getInputStream().readAllBytes();
            }
        }
        assertEquals(List.of(), NodeLog.errors(cluster.node(1).logFile()));
    }

    /** The bytes that the client sent must not be logged. */
    @Test
    void plaintextClientIsDisconnectedWithOneLogLine() throws Exception {
        try (var plain = new RawConnection(Integer.parseInt(saslPortPrefix + "1"))) {
            assertThrows(
                    IOException.class,
                    () -> plain.call((short) 0, new ApiVersionsRequestData(), new ApiVersionsResponseData()));
        }
        Await.until(
                "the failed handshake is logged",
                Duration.ofSeconds(10),
                () -> Files.readString(cluster.node(1).logFile())
                        .contains("at SEALED: the TLS handshake failed: the client does not use TLS."));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void kcatReadsWhatItTrusts(String protocol) throws Exception {
        DebianClients.requireKcat();
        String listed = Command.of(
                        DebianClients.KCAT,
                        "-b",
                        "127.0.0.1:%d1".formatted(saslPortPrefix),
                        "-X",
                        "security.protocol=SASL_SSL",
                        "-X",
                        "ssl.ca.location=" + certificates.caCertificate(),
                        "-X",
                        "sasl.mechanism=PLAIN",
                        "-X",
                        "sasl.username=anna",
                        "-X",
                        "sasl.password=a",
                        "-L")
                .environment(Map.of("OPENSSL_CONF", protocolOnly(protocol).toString()))
                .run()
                .ok();
        assertTrue(listed.contains("3 brokers:"), listed);
    }

    private Path protocolOnly(String protocol) throws IOException {
        return Files.writeString(
                certificates.directory().resolve(protocol + ".cnf"), """
                openssl_conf = all
                [all]
                ssl_conf = ssl
                [ssl]
                system_default = only
                [only]
                MinProtocol = %s
                MaxProtocol = %s
                """.formatted(protocol, protocol));
    }

    /** A download streams through the TLS layer of the console's Kafka client. */
    @Test
    void consoleDownloadsALargeValueOverTls() throws Exception {
        byte[] value = new byte[LARGE];
        new Random(1).nextBytes(value);
        cluster.createTopic("files", 1, 1, Map.of());
        var read = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "files", PatternType.LITERAL),
                aclForAnna(ResourceType.TOPIC).entry());
        cluster.admin().createAcls(List.of(read)).all().get();
        try (var producer = new KafkaProducer<>(byPassword(), new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>("files", value)).get();
        }
        var context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new TrustAllManager()}, null);
        try (var http = HttpClient.newBuilder()
                .sslContext(context)
                .cookieHandler(new CookieManager())
                .build()) {
            var signIn = consoleRequest("sign-in").POST(BodyPublishers.ofString("user=anna&password=a"));
            assertEquals(
                    200, http.send(signIn.build(), BodyHandlers.discarding()).statusCode());
            var download = consoleRequest("message/download?topic=files&partition=0&offset=0&part=value");
            assertArrayEquals(
                    value,
                    http.send(download.build(), BodyHandlers.ofByteArray()).body());
        }
    }

    private HttpRequest.Builder consoleRequest(String path) {
        return HttpRequest.newBuilder(URI.create("https://127.0.0.1:%d1/api/%s".formatted(consolePortPrefix, path)))
                .header("X-Odradek-Console", "1")
                .timeout(Duration.ofMinutes(1));
    }

    /** A node's console stands in for the provider: its 404 for the discovery document proves the handshake. */
    @Test
    @SuppressWarnings("NullAway") // Discovery fails before the HTTP exchange is used.
    void oidcSignInTrustsOnlyTheConfiguredCa(@TempDir Path directory) throws Exception {
        Path saved = Files.writeString(
                directory.resolve("ca.pem"),
                "\uFEFF" + Files.readString(certificates.caCertificate()).replaceAll("\r?\n", "\r\n"));
        Map.of("", "SSLHandshakeException", saved.toString(), "HTTP status 404").forEach((truststore, outcome) -> {
            var config = BrokerConfig.of(Map.of(
                    "console.oidc.issuer.url",
                    "https://127.0.0.1:%d1".formatted(consolePortPrefix),
                    "console.oidc.client.id",
                    "console",
                    "console.oidc.redirect.url",
                    "https://kafka.example.test/",
                    "console.oidc.truststore.location",
                    truststore));
            var provider = new OidcAuthenticator(
                    Map.of("security.protocol", "SASL_SSL"),
                    OidcSettings.of(ConsoleOidcConfigurer.options(config, new NioDisk())),
                    "1",
                    () -> 0);
            String failure =
                    assertThrows(HttpError.class, () -> provider.start(null)).toString();
            assertTrue(failure.contains(outcome), failure);
        });
    }

    /** Allows the documented 10 s reload interval plus a margin. */
    @Test
    void rotatedCertificateIsLoadedWithoutARestart() throws Exception {
        BigInteger before = certificateSerial(saslPortPrefix);
        Await.until(
                "the console presents the node's certificate",
                Duration.ofSeconds(30),
                () -> certificateSerial(consolePortPrefix).equals(before));
        Path newer = certificates.pem(certificates.sign("newer", "CN=node,O=Odradek", "-1d", 30));
        Files.move(newer, nodeKeystore, StandardCopyOption.ATOMIC_MOVE);
        for (int portPrefix : List.of(saslPortPrefix, consolePortPrefix)) {
            Await.until(
                    "the new certificate is presented at port " + portPrefix + "1",
                    Duration.ofSeconds(30),
                    () -> !certificateSerial(portPrefix).equals(before));
        }
    }

    /** The serial number of the certificate that broker 1 presents. */
    private BigInteger certificateSerial(int portPrefix) throws Exception {
        var context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new TrustAllManager()}, null);
        try (var socket = (SSLSocket) context.getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), Integer.parseInt(portPrefix + "1"))) {
            socket.startHandshake();
            return ((X509Certificate) socket.getSession().getPeerCertificates()[0]).getSerialNumber();
        }
    }

    /** Accepts any certificate, because the test only inspects it. */
    private static final class TrustAllManager implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
