package io.odradek.broker.tls;

import io.netty.handler.ssl.ClientAuth;
import java.util.List;

/**
 * How one listener encrypts, and how others are reached there.
 *
 * @param keyPassword of the private key, where it has another one than its file
 * @param trust whoever the JDK trusts where it is not given
 * @param checksHosts whether another broker's certificate must be for the host that it is reached at
 * @param accepts whether this node opens the listener; otherwise it only connects to it
 */
public record TlsSettings(
        KeyFile keys,
        String keyPassword,
        KeyFile trust,
        ClientAuth clientAuth,
        List<String> protocols,
        List<String> suites,
        PrincipalRules rules,
        boolean checksHosts,
        JsseOptions jsse,
        boolean accepts) {

    /** Whether the two name the same keystore and truststore, with the same passwords. */
    boolean hasStoresOf(TlsSettings other) {
        return keys.equals(other.keys) && keyPassword.equals(other.keyPassword) && trust.equals(other.trust);
    }

    /** A node that only connects, and is not asked for a certificate, needs no keystore. */
    boolean needsKeystore() {
        return accepts || asksForCertificates();
    }

    boolean asksForCertificates() {
        return clientAuth == ClientAuth.REQUIRE;
    }

    /**
     * @throws TlsException when no handshake could succeed
     */
    Offer offer() throws TlsException {
        return Offer.of(protocols, suites, JdkPolicy.ofThisJvm());
    }

    /** Nothing of it is for logs. */
    @Override
    public String toString() {
        return "TlsSettings[" + keys + "]";
    }
}
