package io.odradek.broker.tls;

import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;

/** Checks that a certificate belongs to a private key. The JDK notices a mismatch only when every handshake fails. */
final class KeyPairs {
    private static final byte[] MESSAGE = {1, 2, 3};

    private KeyPairs() {}

    static void requireMatch(PrivateKey key, X509Certificate certificate)
            throws GeneralSecurityException, TlsException {
        if (!matches(key, certificate.getPublicKey())) {
            throw new TlsException("the private key does not match its certificate");
        }
    }

    private static boolean matches(PrivateKey key, PublicKey publicKey) throws GeneralSecurityException {
        if (key instanceof RSAKey own) {
            return publicKey instanceof RSAKey other && own.getModulus().equals(other.getModulus());
        }
        Signature signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "EC" -> "SHA256withECDSA";
                    case "DSA" -> "SHA256withDSA";
                    default -> key.getAlgorithm();
                });
        signature.initSign(key);
        signature.update(MESSAGE);
        byte[] signed = signature.sign();
        try {
            signature.initVerify(publicKey);
            signature.update(MESSAGE);
            return signature.verify(signed);
        } catch (InvalidKeyException | SignatureException e) {
            return false;
        }
    }
}
