package io.odradek.broker.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.handler.ssl.ClientAuth;
import io.odradek.common.text.Pem;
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

final class KeyStoreReloaderTest {
    private static final String RULES = "RULE:.*CN=([^,]+).*/$1/";

    private final Path file;

    KeyStoreReloaderTest(@TempDir Path directory) throws IOException {
        file = Files.writeString(directory.resolve("node.pem"), PemTest.text("node-1.pem"));
    }

    private TlsSettings settings(Path trusted) {
        return settings("PEM", file, trusted);
    }

    private static TlsSettings settings(String type, Path keys, Path trusted) {
        return new TlsSettings(
                new KeyStoreSource("ssl.keystore.location", type, keys.toString(), "secret", ""),
                "secret",
                new KeyStoreSource("ssl.truststore.location", "PEM", trusted.toString(), "", ""),
                ClientAuth.REQUIRE,
                List.of("TLSv1.3"),
                List.of(),
                SslPrincipalMapper.parse(RULES),
                true,
                JsseOptions.DEFAULT,
                true);
    }

    private KeyStoreReloader<String> reloader() throws TlsException {
        return reloader(settings(file));
    }

    private static KeyStoreReloader<String> reloader(TlsSettings settings) throws TlsException {
        return new KeyStoreReloader<>(
                settings,
                new NioDisk(),
                keys -> keys.chain().getFirst().getSubjectX500Principal().getName());
    }

    @Test
    void rotatedKeystoreIsLoadedAndABrokenOneIsNot() throws Exception {
        var reloader = reloader();
        assertEquals("CN=node-1,O=Odradek", reloader.current());
        Files.writeString(file, "half a fi");
        reloader.refresh();
        assertEquals("CN=node-1,O=Odradek", reloader.current());
        Files.writeString(file, PemTest.text("other-encrypted.pem"));
        reloader.refresh();
        assertEquals("CN=other", reloader.current());
        assertTrue(reloader.isOwnPrincipal("other"));
        assertTrue(
                reloader.isOwnPrincipal("node-1"),
                "nodes that have not rotated their certificate yet are still recognized");
        assertFalse(reloader.isOwnPrincipal("node-2"));
    }

    @Test
    void aReloadKeepsTheCertificateWhenTheNewOneIsExpiredOrOfAnotherKey() throws Exception {
        var reloader = reloader();
        String key = PemTest.text("host-1.pem").split("(?=-----BEGIN CERT)", -1)[0];
        String otherCertificate = PemTest.text("host-2.pem").split("(?=-----BEGIN CERT)", -1)[1];
        String rsaCertificate =
                PemTest.text("other.pem").replaceAll("(?s)-----BEGIN PRIVATE.*END PRIVATE KEY-----", "");
        for (String unusable :
                List.of(PemTest.text("host-1-expired.pem"), key + otherCertificate, key + rsaCertificate)) {
            Files.writeString(file, unusable);
            reloader.refresh();
            assertEquals("CN=node-1,O=Odradek", reloader.current());
        }
        assertFalse(reloader.isOwnPrincipal("host-2"));
        var failure = assertThrows(TlsException.class, this::reloader);
        assertTrue(String.valueOf(failure.getMessage()).contains("does not match its certificate"), failure::toString);
        Files.writeString(file, PemTest.text("host-1.pem"));
        reloader.refresh();
        assertEquals(Optional.of(Instant.parse("2120-01-01T00:00:00Z")), reloader.expiry());
    }

    @Test
    void anExpiredCertificateDoesNotBlockANewTruststore() throws Exception {
        Files.writeString(file, PemTest.text("host-1-expired.pem"));
        Path trusted = Files.writeString(file.resolveSibling("trusted.pem"), PemTest.text("ca.pem"));
        var reloader = new KeyStoreReloader<>(
                settings(trusted), new NioDisk(), keys -> keys.files().trusted().toStringUtf8());
        Files.writeString(trusted, PemTest.text("other.pem"));
        reloader.refresh();
        assertEquals(PemTest.text("other.pem"), reloader.current());
    }

    @ParameterizedTest
    @ValueSource(strings = {"JKS", "PKCS12"})
    void jksAndPkcs12StoresAreRead(String type) throws Exception {
        byte[] pem = PemTest.text("node-1.pem").getBytes(StandardCharsets.UTF_8);
        char[] password = "secret".toCharArray();
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, password);
        store.setKeyEntry(
                "node",
                new Pem(pem).key(""),
                password,
                new Pem(pem).certificates().toArray(X509Certificate[]::new));
        Path keys = file.resolveSibling("node.store");
        try (OutputStream out = Files.newOutputStream(keys)) {
            store.store(out, password);
        }
        assertEquals("CN=node-1,O=Odradek", reloader(settings(type, keys, file)).current());
    }

    @Test
    void errorNamesTheSettingAndTheFile() throws IOException {
        Files.writeString(file, "nothing");
        var failure = assertThrows(TlsException.class, this::reloader);
        assertEquals(
                "ssl.truststore.location: %s cannot be used: there is no -----BEGIN CERTIFICATE----- in it"
                        .formatted(file),
                failure.getMessage());
    }

    /** Otherwise any certificate that the JDK trusts would be accepted. */
    @Test
    void controllerTlsRequiresATruststore() {
        var failure = assertThrows(TlsException.class, () -> ControllerTls.open(settings(Path.of("")), new NioDisk()));
        assertTrue(
                String.valueOf(failure.getMessage()).contains("ssl.truststore.location is not set"), failure::toString);
    }
}
