package io.odradek.it;

import io.odradek.it.cluster.Command;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;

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
        Command.of(
                        keytool(),
                        "-importkeystore",
                        "-srckeystore",
                        sharedKeystore(),
                        "-srcstorepass",
                        PASSWORD,
                        "-srcalias",
                        name,
                        "-destkeystore",
                        store.toString(),
                        "-deststorepass",
                        PASSWORD,
                        "-deststoretype",
                        "PKCS12")
                .run()
                .ok();
        return store;
    }

    /** Converts a PKCS12 keystore to PEM, for programs that need that format. */
    public Path pem(Path store) throws IOException, GeneralSecurityException {
        KeyStore keyStore = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
        String name = keyStore.aliases().nextElement();
        var text = new StringBuilder("Kept by the people of the house.\r\n");
        block(
                text,
                "PRIVATE KEY",
                Objects.requireNonNull(keyStore.getKey(name, PASSWORD.toCharArray()))
                        .getEncoded());
        for (var certificate : keyStore.getCertificateChain(name)) {
            block(text, "CERTIFICATE", certificate.getEncoded());
        }
        return Files.writeString(directory.resolve(name + ".pem"), text);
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
        Command.of(keytool(), line.toArray(String[]::new)).run().ok();
    }

    private static String keytool() {
        return Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    }
}
