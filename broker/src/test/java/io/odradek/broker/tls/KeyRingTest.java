package io.odradek.broker.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.handler.ssl.ClientAuth;
import io.odradek.log.io.NioDisk;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class KeyRingTest {
    private static final String RULES = "RULE:.*CN=([^,]+).*/$1/";

    private final Path file;

    KeyRingTest(@TempDir Path folder) throws IOException {
        file = Files.writeString(folder.resolve("node.pem"), PemTest.text("node-1.pem"));
    }

    private TlsSettings settings(Path trusted) {
        return settings("PEM", file, trusted);
    }

    private static TlsSettings settings(String type, Path keys, Path trusted) {
        return new TlsSettings(
                new KeyFile("ssl.keystore.location", type, keys.toString(), "secret", ""),
                "secret",
                new KeyFile("ssl.truststore.location", "PEM", trusted.toString(), "", ""),
                ClientAuth.REQUIRE,
                List.of("TLSv1.3"),
                List.of(),
                PrincipalRules.parse(RULES),
                true,
                JsseOptions.DEFAULT,
                true);
    }

    private KeyRing<String> ring() throws TlsException {
        return ring(settings(file));
    }

    private static KeyRing<String> ring(TlsSettings settings) throws TlsException {
        return new KeyRing<>(
                settings,
                new NioDisk(),
                keys -> keys.chain().getFirst().getSubjectX500Principal().getName());
    }

    @Test
    void exchangedKeysAreTakenUpAndBrokenOnesAreNot() throws Exception {
        var ring = ring();
        assertEquals("CN=node-1,O=Odradek", ring.current());
        Files.writeString(file, "half a fi");
        ring.refresh();
        assertEquals("CN=node-1,O=Odradek", ring.current());
        Files.writeString(file, PemTest.text("other-encrypted.pem"));
        ring.refresh();
        assertEquals("CN=other", ring.current());
        assertTrue(ring.isOwn("other"));
        assertTrue(ring.isOwn("node-1"), "nodes that have not exchanged theirs yet are known");
        assertFalse(ring.isOwn("node-2"));
    }

    @Test
    void aReloadKeepsTheCertificateWhenTheNewOneIsExpiredOrOfAnotherKey() throws Exception {
        var ring = ring();
        String key = PemTest.text("host-1.pem").split("(?=-----BEGIN CERT)", -1)[0];
        String otherCertificate = PemTest.text("host-2.pem").split("(?=-----BEGIN CERT)", -1)[1];
        String rsaCertificate =
                PemTest.text("other.pem").replaceAll("(?s)-----BEGIN PRIVATE.*END PRIVATE KEY-----", "");
        for (String unusable :
                List.of(PemTest.text("host-1-expired.pem"), key + otherCertificate, key + rsaCertificate)) {
            Files.writeString(file, unusable);
            ring.refresh();
            assertEquals("CN=node-1,O=Odradek", ring.current());
        }
        assertFalse(ring.isOwn("host-2"));
        var failure = assertThrows(TlsException.class, this::ring);
        assertTrue(String.valueOf(failure.getMessage()).contains("does not match its certificate"), failure::toString);
        Files.writeString(file, PemTest.text("host-1.pem"));
        ring.refresh();
        assertEquals(Optional.of(Instant.parse("2120-01-01T00:00:00Z")), ring.expiry());
    }

    @Test
    void anExpiredCertificateDoesNotBlockANewTruststore() throws Exception {
        Files.writeString(file, PemTest.text("host-1-expired.pem"));
        Path trusted = Files.writeString(file.resolveSibling("trusted.pem"), PemTest.text("ca.pem"));
        var ring = new KeyRing<>(
                settings(trusted), new NioDisk(), keys -> keys.files().trusted().toStringUtf8());
        Files.writeString(trusted, PemTest.text("other.pem"));
        ring.refresh();
        assertEquals(PemTest.text("other.pem"), ring.current());
    }

    @ParameterizedTest
    @ValueSource(strings = {"JKS", "PKCS12"})
    void storesAreReadAsWell(String type) throws Exception {
        byte[] pem = PemTest.text("node-1.pem").getBytes(StandardCharsets.UTF_8);
        char[] password = "secret".toCharArray();
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, password);
        store.setKeyEntry(
                "node", Pem.key(pem, ""), password, Pem.certificates(pem).toArray(X509Certificate[]::new));
        Path keys = file.resolveSibling("node.store");
        try (OutputStream out = Files.newOutputStream(keys)) {
            store.store(out, password);
        }
        assertEquals("CN=node-1,O=Odradek", ring(settings(type, keys, file)).current());
    }

    @Test
    void whatCannotBeUsedIsNamedWithItsSettingAndFile() throws IOException {
        Files.writeString(file, "nothing");
        var failure = assertThrows(TlsException.class, this::ring);
        assertEquals(
                "ssl.truststore.location: %s cannot be used: there is no -----BEGIN CERTIFICATE----- in it"
                        .formatted(file),
                failure.getMessage());
    }

    /** Whoever the JDK trusts would be let in. */
    @Test
    void controllersDemandThatTheirNodesSignersAreNamed() {
        var failure = assertThrows(TlsException.class, () -> ControlTls.open(settings(Path.of("")), new NioDisk()));
        assertTrue(
                String.valueOf(failure.getMessage()).contains("ssl.truststore.location is not set"), failure::toString);
    }
}
