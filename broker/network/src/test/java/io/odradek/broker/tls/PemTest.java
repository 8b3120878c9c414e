package io.odradek.broker.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.text.Pem;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests lenient PEM parsing. The keys in the test resources protect nothing. */
final class PemTest {
    private static final String CERTIFICATE = "-----BEGIN CERTIFICATE-----";

    static String text(String file) throws IOException {
        try (InputStream in = Objects.requireNonNull(PemTest.class.getResourceAsStream("/tls/" + file), file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void surroundingTextAndWhitespaceAreIgnored() throws Exception {
        String plain = text("node-1.pem");
        int second = plain.indexOf(CERTIFICATE);
        var key = new Pem(bytes(plain)).key("");
        var certificates = new Pem(bytes(plain)).certificates();
        assertEquals(1, certificates.size());
        for (String other : new String[] {
            plain.substring(second) + plain.substring(0, second),
            ("\uFEFFBag Attributes\n" + plain.replace(CERTIFICATE, "\n\nsubject=CN=a\n" + CERTIFICATE) + "\n")
                    .replace("\n", "\r\n"),
            "-----BEGIN DH PARAMETERS-----\nMAYCARcCAQI=\n-----END DH PARAMETERS-----\n" + plain,
            "# It begins with -----BEGIN PRIVATE KEY-----.\n" + plain
                    + text("other.pem").replaceAll("(?m)^", "# "),
            plain + plain.substring(second, second + 100),
            plain.replace('\n', ' '),
            plain.replace("\n", "\n\n  ")
        }) {
            assertEquals(key, new Pem(bytes(other)).key(""));
            assertEquals(certificates, new Pem(bytes(other)).certificates());
        }
    }

    @ParameterizedTest
    @CsvSource({"node-1.pem, EC", "node-1-encrypted.pem, EC", "other.pem, RSA", "other-encrypted.pem, RSA"})
    void plainAndEncryptedKeysAreRead(String file, String algorithm) throws Exception {
        assertEquals(algorithm, new Pem(bytes(text(file))).key("secret").getAlgorithm());
    }

    /** OpenSSL converted these keys with {@code pkey -traditional}. */
    @ParameterizedTest
    @CsvSource({"node-1-legacy.pem, node-1.pem", "other-legacy.pem, other.pem"})
    void legacyKeysAreTheSameAsInPkcs8(String legacy, String pkcs8) throws Exception {
        assertEquals(secretOf(pkcs8), secretOf(legacy));
    }

    @Test
    void aClientGetsALegacyKeyInlineInPkcs8() throws Exception {
        var settings = new HashMap<>(Map.of("ssl.keystore.location", "node.pem"));
        Pem.convertKeystore(settings, text("node-1.pem"));
        assertEquals(Map.of("ssl.keystore.location", "node.pem"), settings);

        Pem.convertKeystore(settings, text("node-1-legacy.pem"));
        assertEquals(Set.of("ssl.keystore.key", "ssl.keystore.certificate.chain"), settings.keySet());
        assertTrue(String.valueOf(settings.get("ssl.keystore.key")).startsWith("-----BEGIN PRIVATE KEY-----"));
    }

    private static List<BigInteger> secretOf(String file) throws Exception {
        return switch (new Pem(bytes(text(file))).key("")) {
            case ECPrivateKey key -> List.of(key.getS(), key.getParams().getOrder());
            case RSAPrivateKey key -> List.of(key.getPrivateExponent(), key.getModulus());
            default -> throw new AssertionError(file);
        };
    }

    @Test
    void errorsNameTheProblem() throws Exception {
        String plain = text("node-1.pem");
        fails("BEGIN CERTIFICATE", plain.substring(0, plain.indexOf(CERTIFICATE)), "");
        fails("malformed", plain.replace("PRIVATE KEY", "DSA PRIVATE KEY"), "");
        String legacy = text("node-1-legacy.pem");
        fails(
                "openssl pkcs8",
                legacy.replaceFirst("KEY-----\n", "$0Proc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,00\n"),
                "secret");
        fails("a PEM block is truncated", legacy.replaceFirst("\n.*\n-----END EC", "\n-----END EC"), "");
        fails("a PEM block is truncated", plain.replaceFirst("...\n-----END CERT", "\n-----END CERT"), "");
        fails("password is wrong", text("node-1-encrypted.pem"), "sacred");
        fails("set ssl.key.password", text("node-1-encrypted.pem"), "");
    }

    private static void fails(String expected, String text, String password) {
        var failure = assertThrows(IOException.class, () -> read(text, password));
        assertTrue(String.valueOf(failure.getMessage()).contains(expected), failure::toString);
    }

    private static void read(String text, String password) throws GeneralSecurityException, IOException {
        new Pem(bytes(text)).key(password);
        new Pem(bytes(text)).certificates();
    }
}
