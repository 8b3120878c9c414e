package io.odradek.common.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.PKCS8Generator;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcePKCSPBEInputDecryptorProviderBuilder;

/** The keys and certificates of a PEM text. The messages of its {@link IOException}s are clauses that do not name the file. Immutable. */
public final class Pem {
    public static final String WRONG_PASSWORD = "the password is wrong";

    /**
     * Finds the blocks as Apache Kafka does. The library alone would fail at one that is on a single line, as in a properties file, or that is
     * commented out, or of a type that it does not know.
     */
    private static final Pattern BLOCK =
            Pattern.compile("(-----BEGIN ([A-Z ]++)-----)([A-Za-z0-9+/=\\s]++)(-----END \\2-----)");

    private static final String KEY = "PRIVATE KEY";

    private final String text;

    public Pem(byte[] text) {
        this.text = new String(text, ISO_8859_1);
    }

    private List<Object> blocks(String kind) throws IOException {
        List<Object> blocks = new ArrayList<>();
        for (Matcher found = BLOCK.matcher(text); found.find(); ) {
            if (found.group(2).endsWith(kind)) {
                try (var parser = new PEMParser(
                        new StringReader(String.join("\n", found.group(1), found.group(3), found.group(4))))) {
                    blocks.add(parser.readObject());
                } catch (IOException | RuntimeException e) {
                    throw new IOException("a PEM block is truncated or malformed (%s)".formatted(e.getMessage()));
                }
            }
        }
        return blocks;
    }

    /** In their order; never empty. */
    public List<X509Certificate> certificates() throws IOException, CertificateException {
        List<X509Certificate> all = new ArrayList<>();
        for (Object block : blocks("CERTIFICATE")) {
            if (block instanceof X509CertificateHolder certificate) {
                all.add(new JcaX509CertificateConverter().getCertificate(certificate));
            }
        }
        if (all.isEmpty()) {
            throw new IOException("there is no -----BEGIN CERTIFICATE----- in it");
        }
        return all;
    }

    /** @param password used if the key is encrypted */
    public PrivateKey key(String password) throws IOException {
        for (Object block : blocks(KEY)) {
            PrivateKeyInfo key = switch (block) {
                case PrivateKeyInfo plain -> plain;
                case PEMKeyPair traditional -> traditional.getPrivateKeyInfo();
                case PKCS8EncryptedPrivateKeyInfo encrypted -> decrypt(encrypted, password);
                default -> null;
            };
            if (key != null) {
                return new JcaPEMKeyConverter().getPrivateKey(key);
            }
        }
        throw new IOException(
                text.contains("Proc-Type: 4,ENCRYPTED")
                        ? "the private key is encrypted in a legacy format; convert it with openssl pkcs8 -topk8"
                        : "there is no -----BEGIN PRIVATE KEY----- in it");
    }

    private static PrivateKeyInfo decrypt(PKCS8EncryptedPrivateKeyInfo key, String password) throws IOException {
        if (password.isEmpty()) {
            throw new IOException("the private key is encrypted: set ssl.key.password");
        }
        try {
            return key.decryptPrivateKeyInfo(new JcePKCSPBEInputDecryptorProviderBuilder()
                    .setProvider(new BouncyCastleProvider())
                    .build(password.toCharArray()));
        } catch (PKCSException _) {
            throw new IOException(WRONG_PASSWORD);
        }
    }

    /**
     * Changes the settings of an Apache Kafka client to hold the key of its PEM keystore inline, if that is in PKCS#1 or SEC 1. Kubernetes'
     * TLS Secrets often have these formats, but the client reads only PKCS#8.
     *
     * @param keystore its content
     */
    public static void convertKeystore(Map<String, String> settings, String keystore) throws IOException {
        for (Object block : new Pem(keystore.getBytes(ISO_8859_1)).blocks(KEY)) {
            if (block instanceof PEMKeyPair traditional) {
                var key = new StringWriter();
                try (var writer = new JcaPEMWriter(key)) {
                    writer.writeObject(new PKCS8Generator(traditional.getPrivateKeyInfo(), null));
                }
                settings.remove("ssl.keystore.location");
                settings.put("ssl.keystore.key", key.toString());
                // The client picks the certificates from the text.
                settings.putIfAbsent("ssl.keystore.certificate.chain", keystore);
                return;
            }
        }
    }
}
