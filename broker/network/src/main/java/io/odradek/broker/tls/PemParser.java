package io.odradek.broker.tls;

import io.odradek.common.text.LegacyPemKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * A lenient parser for PEM keys and certificates. It accepts surrounding text, any line endings, and PEM on a single
 * line of a configuration file.
 */
final class PemParser {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z ]+)-----([A-Za-z0-9+/=\\s]++)-----END [A-Z ]+-----");

    private static final String CERTIFICATE = "CERTIFICATE";

    /** PKCS#8, plain or encrypted, is the only key format that the JDK reads. */
    private static final String KEY = "PRIVATE KEY";

    private static final Pattern UNREADABLE_KEY = Pattern.compile("-----BEGIN (?!ENCRYPTED)[A-Z]+ " + KEY);

    static final String WRONG_PASSWORD = "the password is wrong";

    private static final String ENCRYPTED = "ENCRYPTED ";

    /** The PEM label does not state the key's algorithm, so each is tried. */
    private static final List<String> ALGORITHMS = List.of("EC", "RSA", "EdDSA", "RSASSA-PSS");

    private record Block(boolean encrypted, String base64) {
        byte[] bytes() throws TlsException {
            try {
                return Base64.getMimeDecoder().decode(base64);
            } catch (IllegalArgumentException e) {
                throw new TlsException("a PEM block is truncated or is not valid base64", e);
            }
        }
    }

    private PemParser() {}

    /** Returns the certificates in {@code text}, in order. */
    static List<X509Certificate> certificates(byte[] text) throws TlsException, GeneralSecurityException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<X509Certificate> all = new ArrayList<>();
        for (Block block : blocks(text, CERTIFICATE)) {
            all.add((X509Certificate) factory.generateCertificate(KeyStoreSource.stream(block.bytes())));
        }
        return all;
    }

    /**
     * Returns the private key in {@code text}.
     *
     * @param password used if the key is encrypted
     */
    static PrivateKey key(byte[] text, String password) throws GeneralSecurityException, IOException {
        Block block = blocks(inPkcs8(text), KEY).getFirst();
        PKCS8EncodedKeySpec plain =
                block.encrypted ? decrypted(block.bytes(), password) : new PKCS8EncodedKeySpec(block.bytes());
        for (String algorithm : ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(plain);
            } catch (InvalidKeySpecException e) {
                // Try the next algorithm.
            }
        }
        throw new TlsException("the private key's algorithm is not one of " + ALGORITHMS);
    }

    private static byte[] inPkcs8(byte[] text) throws TlsException {
        String pem;
        try {
            pem = LegacyPemKeys.toPkcs8(new String(text, StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            throw new TlsException(String.valueOf(e.getMessage()));
        }
        if (UNREADABLE_KEY.matcher(pem).find() && !pem.contains("-----BEGIN " + KEY)) {
            throw new TlsException("the private key is in a legacy format, and is encrypted or neither RSA nor EC;"
                    + " convert it with openssl pkcs8 -topk8");
        }
        return pem.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static PKCS8EncodedKeySpec decrypted(byte[] bytes, String password)
            throws GeneralSecurityException, IOException {
        if (password.isEmpty()) {
            throw new TlsException("the private key is encrypted: set ssl.key.password");
        }
        EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(bytes);
        PBEKeySpec secret = new PBEKeySpec(password.toCharArray());
        try {
            Cipher cipher = Cipher.getInstance(info.getAlgName());
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    SecretKeyFactory.getInstance(info.getAlgName()).generateSecret(secret),
                    info.getAlgParameters());
            return info.getKeySpec(cipher);
        } catch (InvalidKeySpecException e) {
            throw new TlsException(WRONG_PASSWORD);
        } finally {
            secret.clearPassword();
        }
    }

    private static List<Block> blocks(byte[] text, String kind) throws TlsException {
        List<Block> all = new ArrayList<>();
        Matcher found = BLOCK.matcher(new String(text, StandardCharsets.ISO_8859_1));
        while (found.find()) {
            String name = found.group(1);
            if (name.equals(kind) || name.equals(ENCRYPTED + kind)) {
                all.add(new Block(name.startsWith(ENCRYPTED), found.group(2)));
            }
        }
        if (all.isEmpty()) {
            throw new TlsException("there is no -----BEGIN %s----- in it".formatted(kind));
        }
        return all;
    }
}
