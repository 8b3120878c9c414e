package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.oracle.TopicReader;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Every TLS port honours {@code ssl.cipher.suites} and {@code ssl.enabled.protocols}. */
@ExtendWith(LogTails.class)
@TestInstance(Lifecycle.PER_CLASS)
@SideBySide
final class CipherSuitesIT {
    private static final String TOPIC = "chosen";
    private static final String TLS13_SUITE = "TLS_AES_256_GCM_SHA384";
    private static final String TLS12_SUITE = "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384";

    /** Not among Netty's default cipher suites. */
    private static final String NON_DEFAULT_SUITE = "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256";

    private final int strict = Ports.freeTen();
    private final int older = Ports.freeTen();
    private final int console = Ports.freeTen();
    private final Certificates certificates;
    private final SSLContext client;
    private final ProcessCluster cluster;

    CipherSuitesIT(@TempDir Path directory) throws Exception {
        certificates = Certificates.in(directory);
        Path store = certificates.sign("node", "CN=node", "-1d", 30);
        client = context(store);
        String addresses = "PLAINTEXT://127.0.0.1:{port},STRICT://127.0.0.1:%d{node},OLDER://127.0.0.1:%d{node}"
                .formatted(strict, older);
        cluster = ProcessCluster.start(ClusterSpec.combined("suites", 2)
                .with("listeners", addresses + ",CONTROLLER://127.0.0.1:{controller}")
                .with("advertised.listeners", addresses)
                .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:SSL,STRICT:SSL,OLDER:SSL")
                .with("inter.broker.listener.name", "STRICT")
                .with("console.listener", "https://127.0.0.1:%d{node}".formatted(console))
                .with("ssl.keystore.type", "PEM")
                .with("ssl.keystore.location", certificates.pem(store).toString())
                .with("ssl.truststore.type", "PEM")
                .with("ssl.truststore.location", certificates.caCertificate().toString())
                .with("ssl.cipher.suites", TLS13_SUITE + ", " + TLS12_SUITE + ", TLS_RSA_WITH_RC4_128_SHA")
                .with("listener.name.strict.ssl.client.auth", "required")
                .with("listener.name.older.ssl.cipher.suites", NON_DEFAULT_SUITE)
                .with("listener.name.console.ssl.enabled.protocols", "TLSv1.3"));
    }

    /** Presents the nodes' certificate and trusts it. */
    private static SSLContext context(Path store) throws Exception {
        char[] password = Certificates.PASSWORD.toCharArray();
        KeyStore keyStore = KeyStore.getInstance(store.toFile(), password);
        var keyManagers = KeyManagerFactory.getInstance("PKIX");
        keyManagers.init(keyStore, password);
        var trustManagers = TrustManagerFactory.getInstance("PKIX");
        trustManagers.init(keyStore);
        var context = SSLContext.getInstance("TLS");
        context.init(keyManagers.getKeyManagers(), trustManagers.getTrustManagers(), null);
        return context;
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    /** Tries each cipher suite that the JDK supports, one at a time. */
    private Set<String> acceptedAt(int port) throws IOException {
        Set<String> accepted = new HashSet<>();
        for (String suite : client.getSupportedSSLParameters().getCipherSuites()) {
            try (var socket =
                    (SSLSocket) client.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port)) {
                socket.setSoTimeout(30_000);
                socket.setEnabledCipherSuites(new String[] {suite});
                if (handshakeSucceeds(socket)) {
                    accepted.add(suite);
                }
            }
        }
        return accepted;
    }

    private static boolean handshakeSucceeds(SSLSocket socket) {
        try {
            socket.startHandshake();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private String log() throws IOException {
        return Files.readString(cluster.node(1).logFile());
    }

    @Test
    void listenerCanBeRestrictedToOneTls13Suite() throws IOException {
        assertEquals(Set.of(TLS13_SUITE, TLS12_SUITE), acceptedAt(strict * 10 + 1));
        assertTrue(log().contains("The listener STRICT uses the JDK's TLS"));
        assertTrue(log().contains("Ignoring 'TLS_RSA_WITH_RC4_128_SHA' in ssl.cipher.suites"));
    }

    @Test
    void listenerOverridesTheSuitesAndDisablesVersionsWithoutASuite() throws IOException {
        assertEquals(Set.of(NON_DEFAULT_SUITE), acceptedAt(older * 10 + 1));
        assertFalse(log().contains("The listener OLDER uses the JDK's TLS"));
    }

    @Test
    void controllersHonourTheCipherSuites() throws IOException {
        assertEquals(
                Set.of(TLS13_SUITE, TLS12_SUITE),
                acceptedAt(cluster.node(1).config().controllerPort()));
    }

    @Test
    void consoleHonoursTheCipherSuitesAndItsOwnProtocols() throws IOException {
        Await.until(
                "the console has started", Duration.ofSeconds(30), () -> log().contains("The console is at https://"));
        assertEquals(Set.of(TLS13_SUITE), acceptedAt(console * 10 + 1));
    }

    /** Sends records that span several TLS chunks each to a follower and to a consumer. */
    @Test
    void recordsEncryptedByTheJdkAreReplicatedAndRead() throws Exception {
        cluster.createTopic(TOPIC, 1, 2, Map.of("min.insync.replicas", "2"));
        var settings = new HashMap<String, Object>(Map.of(
                "bootstrap.servers",
                "127.0.0.1:%d1".formatted(strict),
                "security.protocol",
                "SSL",
                "ssl.keystore.location",
                certificates.directory().resolve("node.p12").toString(),
                "ssl.keystore.password",
                Certificates.PASSWORD,
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                certificates.caCertificate().toString()));
        var bytes = new ByteArraySerializer();
        List<Integer> sizes = new ArrayList<>();
        try (var producer = new KafkaProducer<>(settings, bytes, bytes)) {
            for (int size = 1; size < 1_000_000; size *= 3) {
                producer.send(new ProducerRecord<>(TOPIC, new byte[size])).get();
                sizes.add(size);
            }
        }
        assertEquals(
                sizes,
                TopicReader.readAll(settings, TOPIC, 1).getFirst().stream()
                        .map(record -> record.value().length)
                        .toList());
    }
}
