package io.odradek.it;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.interfaces.ECPrivateKey;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** A test CA and the certificates that it has signed, created with the JDK's keytool in {@code directory}. */
public record Certificates(Path directory) {
    public static final String PASSWORD = "secret1";
    private static final String CA_ALIAS = "signer";

    public static Certificates in(Path directory) {
        var certificates = new Certificates(directory);
        certificates.keytool("-genkeypair", "-alias", CA_ALIAS, "-dname", "CN=Signer", "-ext", "bc:c", "-keyalg", "EC");
        certificates.keytool(
                "-exportcert",
                "-rfc",
                "-alias",
                CA_ALIAS,
                "-file",
                certificates.caCertificate().toString());
        return certificates;
    }

    /** The CA certificate in PEM format, for use as a truststore. */
    public Path caCertificate() {
        return directory.resolve(CA_ALIAS + ".pem");
    }

    /**
     * Creates a PKCS12 keystore with a key and a certificate for localhost, valid for {@code days} days from
     * {@code start}.
     */
    public Path sign(String name, String subject, String start, int days) {
        keytool(
                "-genkeypair",
                "-alias",
                name,
                "-keyalg",
                "EC",
                "-signer",
                CA_ALIAS,
                "-dname",
                subject,
                "-ext",
                "san=dns:localhost,ip:127.0.0.1",
                "-startdate",
                start,
                "-validity",
                Integer.toString(days));
        Path store = directory.resolve(name + ".p12");
        try (var out = Files.newOutputStream(store)) {
            var protection = new KeyStore.PasswordProtection(PASSWORD.toCharArray());
            KeyStore own = KeyStore.getInstance("PKCS12");
            own.load(null, null);
            own.setEntry(name, load(Path.of(sharedKeystore())).getEntry(name, protection), protection);
            own.store(out, PASSWORD.toCharArray());
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("Failed to write " + store, e);
        }
        return store;
    }

    /** Converts a PKCS12 keystore to PEM, for programs that need that format. */
    public Path pem(Path store) throws IOException, GeneralSecurityException {
        return pem(store, "PRIVATE KEY", Key::getEncoded);
    }

    /** The same with the key in SEC 1 format, as cert-manager writes it by default. The curve is keytool's default, P-384. */
    public Path legacyPem(Path store) throws IOException, GeneralSecurityException {
        return pem(
                store,
                "EC PRIVATE KEY",
                key -> HexFormat.of()
                        .parseHex("303e0201010430%096xa00706052b81040022".formatted(((ECPrivateKey) key).getS())));
    }

    private Path pem(Path store, String keyLabel, Function<Key, byte[]> encoding)
            throws IOException, GeneralSecurityException {
        KeyStore keyStore = load(store);
        String name = keyStore.aliases().nextElement();
        var text = new StringBuilder("Kept by the people of the house.\r\n");
        block(text, keyLabel, encoding.apply(Objects.requireNonNull(keyStore.getKey(name, PASSWORD.toCharArray()))));
        for (var certificate : keyStore.getCertificateChain(name)) {
            block(text, "CERTIFICATE", certificate.getEncoded());
        }
        return Files.writeString(directory.resolve(name + ".pem"), text);
    }

    /** The context of a client that trusts the CA, and has this keystore's certificate or none. */
    public SSLContext clientContext(@Nullable Path keystore) throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (var pem = Files.newInputStream(caCertificate())) {
            trusted.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(keystore == null ? null : load(keystore), PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    private static KeyStore load(Path store) throws IOException, GeneralSecurityException {
        return KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
    }

    private static void block(StringBuilder text, String kind, byte[] bytes) {
        var lines = Base64.getMimeEncoder(64, "\r\n".getBytes(StandardCharsets.US_ASCII));
        text.append(
                "-----BEGIN %s-----\r\n%s\r\n-----END %s-----\r\n".formatted(kind, lines.encodeToString(bytes), kind));
    }

    private String sharedKeystore() {
        return directory.resolve("all.p12").toString();
    }

    private void keytool(String... args) {
        var line = new ArrayList<>(List.of(args));
        line.addAll(List.of("-keystore", sharedKeystore(), "-storepass", PASSWORD, "-storetype", "PKCS12"));
        Keytool.run(line);
    }
}
