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
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.PKCS8Generator;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcePKCSPBEInputDecryptorProviderBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.jspecify.annotations.Nullable;

/** The keys and certificates of a PEM text. The messages of its {@link IOException}s are clauses that do not name the file. Immutable. */
public final class Pem {
    public static final String WRONG_PASSWORD = "the password is wrong";

    private final List<Object> blocks = new ArrayList<>();

    /** A file that other servers use too can have further blocks, such as DH PARAMETERS, at which the library would fail. */
    private static final class SkippingParser extends PEMParser {
        SkippingParser(String text) {
            super(new StringReader(text));
        }

        @Override
        public @Nullable PemObject readPemObject() throws IOException {
            PemObject block = super.readPemObject();
            while (block != null && !getSupportedTypes().contains(block.getType())) {
                block = super.readPemObject();
            }
            return block;
        }
    }

    public Pem(byte[] text) throws IOException {
        // A value of a properties file has it on one line.
        String lines = new String(text, ISO_8859_1).replaceAll("-----(BEGIN|END) [A-Z0-9 ]{1,40}-----", "\n$0\n");
        try (var parser = new SkippingParser(lines)) {
            for (Object block = parser.readObject(); block != null; block = parser.readObject()) {
                blocks.add(block);
            }
        } catch (IOException | RuntimeException e) {
            throw new IOException("a PEM block is truncated or malformed (%s)".formatted(e.getMessage()));
        }
    }

    /** In their order; never empty. */
    public List<X509Certificate> certificates() throws IOException, CertificateException {
        List<X509Certificate> all = new ArrayList<>();
        for (Object block : blocks) {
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
        for (Object block : blocks) {
            PrivateKeyInfo key = switch (block) {
                case PrivateKeyInfo plain -> plain;
                case PEMKeyPair traditional -> traditional.getPrivateKeyInfo();
                case PKCS8EncryptedPrivateKeyInfo encrypted -> decrypt(encrypted, password);
                case PEMEncryptedKeyPair _ ->
                    throw new IOException(
                            "the private key is encrypted in a legacy format; convert it with openssl pkcs8 -topk8");
                default -> null;
            };
            if (key != null) {
                return new JcaPEMKeyConverter().getPrivateKey(key);
            }
        }
        throw new IOException("there is no -----BEGIN PRIVATE KEY----- in it");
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
        for (Object block : new Pem(keystore.getBytes(ISO_8859_1)).blocks) {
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
