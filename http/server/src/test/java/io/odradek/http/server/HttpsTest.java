package io.odradek.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.odradek.common.http.HttpListenerSettings.Tls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class HttpsTest {
    private final AtomicReference<SSLContext> serverContext = new AtomicReference<>();

    @Test
    void aClientCertificateOrAPasswordIdentifiesTheCaller() throws Exception {
        SSLParameters parameters = new SSLParameters();
        parameters.setWantClientAuth(true);
        try (TestServer https = start(parameters)) {
            assertEquals("User:CN=host-2", whoami(https, context("host-2")).body());
            assertEquals(
                    "User:bob",
                    whoami(https, context(null), "Authorization", "Bearer bob-token")
                            .body());
            assertEquals(401, whoami(https, context(null)).statusCode());
        }
    }

    @Test
    void aRequiredCertificateMustBePresentAndTrusted() throws Exception {
        SSLParameters parameters = new SSLParameters();
        parameters.setNeedClientAuth(true);
        try (TestServer https = start(parameters)) {
            assertThrows(IOException.class, () -> whoami(https, context(null), "Authorization", "Bearer bob-token"));
            assertThrows(IOException.class, () -> whoami(https, context("host-1-self-signed")));
            assertThrows(UncheckedIOException.class, () -> https.get("/whoami", "Authorization", "Bearer bob-token"));
            assertEquals(200, whoami(https, context("host-2")).statusCode());
        }
    }

    @Test
    void aRotatedCertificateIsUsedForTheNextConnection() throws Exception {
        try (TestServer https = start(new SSLParameters())) {
            assertEquals(
                    "CN=host-1",
                    whoami(https, context(null))
                            .sslSession()
                            .orElseThrow()
                            .getPeerPrincipal()
                            .getName());
            serverContext.set(context("host-2"));
            assertEquals(
                    "CN=host-2",
                    whoami(https, context(null))
                            .sslSession()
                            .orElseThrow()
                            .getPeerPrincipal()
                            .getName());
        }
    }

    private TestServer start(SSLParameters parameters) throws Exception {
        serverContext.set(context("host-1"));
        Tls tls = new Tls(() -> Objects.requireNonNull(serverContext.get()), parameters);
        return new TestServer(
                new SampleApi().router(),
                TestSecurity.secured(),
                new ListenerConfig("test-http", TestServer.loopback(0), tls, HttpLimits.DEFAULT, Set.of(), Set.of()));
    }

    private static HttpResponse<String> whoami(TestServer https, SSLContext context, String... headers)
            throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("https://127.0.0.1:" + https.server.port() + "/whoami"))
                .timeout(TestServer.WAIT_LIMIT);
        if (headers.length > 0) {
            request.headers(headers);
        }
        try (HttpClient client = HttpClient.newBuilder()
                .proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(context)
                .build()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    /** Trusts the test CA, and presents the named certificate, if any. */
    private static SSLContext context(@Nullable String identity) throws Exception {
        KeyStore keys = KeyStore.getInstance("JKS");
        keys.load(null, null);
        KeyStore trusted = KeyStore.getInstance("JKS");
        trusted.load(null, null);
        trusted.setCertificateEntry("ca", certificate("ca"));
        char[] password = "unused".toCharArray();
        if (identity != null) {
            PKCS8EncodedKeySpec key = new PKCS8EncodedKeySpec(pem(identity, "PRIVATE KEY"));
            keys.setKeyEntry("key", KeyFactory.getInstance("EC").generatePrivate(key), password, new Certificate[] {
                certificate(identity)
            });
        }
        KeyManagerFactory keyManagers = KeyManagerFactory.getInstance("SunX509");
        keyManagers.init(keys, password);
        TrustManagerFactory trustManagers = TrustManagerFactory.getInstance("PKIX");
        trustManagers.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keyManagers.getKeyManagers(), trustManagers.getTrustManagers(), null);
        return context;
    }

    private static Certificate certificate(String name) throws Exception {
        return CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(pem(name, "CERTIFICATE")));
    }

    private static byte[] pem(String name, String label) throws IOException {
        try (InputStream in = Objects.requireNonNull(HttpsTest.class.getResourceAsStream("/tls/" + name + ".pem"))) {
            String block = new String(in.readAllBytes(), UTF_8).split("-----BEGIN " + label + "-----")[1];
            return Base64.getMimeDecoder().decode(block.substring(0, block.indexOf('-')));
        }
    }
}
