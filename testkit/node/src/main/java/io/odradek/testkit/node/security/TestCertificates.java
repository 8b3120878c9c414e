package io.odradek.testkit.node.security;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;

/** A certificate authority for one cluster (RFC 5280, ECDSA with P-256). Its keys exist only in memory. */
final class TestCertificates {
    private static final String AUTHORITY = "CN=Odradek test CA";

    /** Certificates are valid at any time that a test may set its clock to. */
    private static final Instant END = Instant.parse("2199-12-31T23:59:59Z");

    private final KeyPair authorityKeys = newKeys();
    private int serial;

    /** A certificate and its unencrypted PKCS #8 key, in PEM. */
    record Identity(String certificate, String key) {
        @Override
        public String toString() {
            return "Identity[hidden]";
        }
    }

    /** Creates a self-signed certificate of the authority, in PEM. */
    String authorityCertificate() {
        return sign(
                AUTHORITY,
                authorityKeys.getPublic(),
                Map.of(
                        Extension.basicConstraints,
                        new BasicConstraints(true),
                        Extension.keyUsage,
                        new KeyUsage(KeyUsage.keyCertSign)));
    }

    /** Issues a certificate that is valid for {@code localhost} and {@code 127.0.0.1}. */
    Identity issue(String subject) {
        KeyPair keys = newKeys();
        var names = new GeneralNames(new GeneralName[] {
            new GeneralName(GeneralName.dNSName, "localhost"), new GeneralName(GeneralName.iPAddress, "127.0.0.1")
        });
        return new Identity(
                sign(subject, keys.getPublic(), Map.of(Extension.subjectAlternativeName, names)),
                pem(new PemObject("PRIVATE KEY", keys.getPrivate().getEncoded())));
    }

    private String sign(String subject, PublicKey key, Map<ASN1ObjectIdentifier, ASN1Encodable> extensions) {
        var certificate = new JcaX509v3CertificateBuilder(
                new X500Principal(AUTHORITY),
                BigInteger.valueOf(++serial),
                Date.from(Instant.EPOCH),
                Date.from(END),
                new X500Principal(subject),
                key);
        try {
            for (var extension : extensions.entrySet()) {
                certificate.addExtension(extension.getKey(), subject.equals(AUTHORITY), extension.getValue());
            }
            return pem(certificate.build(
                    new JcaContentSignerBuilder("SHA256withECDSA").build(authorityKeys.getPrivate())));
        } catch (IOException | OperatorCreationException e) {
            throw new IllegalStateException("Failed to sign a certificate: " + e.getMessage(), e);
        }
    }

    private static KeyPair newKeys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Failed to generate a TLS key: " + e.getMessage(), e);
        }
    }

    private static String pem(Object block) {
        var text = new StringWriter();
        try (var writer = new JcaPEMWriter(text)) {
            writer.writeObject(block);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }
}
