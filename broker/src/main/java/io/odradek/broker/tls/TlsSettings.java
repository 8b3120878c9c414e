package io.odradek.broker.tls;

import io.netty.handler.ssl.ClientAuth;
import java.util.List;

/**
 * How one listener encrypts, and how others are reached there.
 *
 * @param keyPassword of the private key, where it has another one than its file
 * @param trust whoever the JDK trusts where it is not given
 * @param verifiesHostNames whether another broker's certificate must be for the host that it is reached at
 * @param accepts whether this node opens the listener; otherwise it only connects to it
 */
public record TlsSettings(
        KeyStoreSource keys,
        String keyPassword,
        KeyStoreSource trust,
        ClientAuth clientAuth,
        List<String> protocols,
        List<String> suites,
        SslPrincipalMapper rules,
        boolean verifiesHostNames,
        JsseOptions jsse,
        boolean accepts) {

    /** Whether the two name the same keystore and truststore, with the same passwords. */
    boolean hasStoresOf(TlsSettings other) {
        return keys.equals(other.keys) && keyPassword.equals(other.keyPassword) && trust.equals(other.trust);
    }

    /** A node that only connects, and is not asked for a certificate, needs no keystore. */
    boolean needsKeystore() {
        return accepts || requiresClientAuth();
    }

    boolean requiresClientAuth() {
        return clientAuth == ClientAuth.REQUIRE;
    }

    /**
     * @throws TlsException when no handshake could succeed
     */
    TlsCipherPolicy cipherPolicy() throws TlsException {
        return TlsCipherPolicy.of(protocols, suites, JdkTlsPolicy.ofThisJvm());
    }

    /** Nothing of it is for logs. */
    @Override
    public String toString() {
        return "TlsSettings[" + keys + "]";
    }
}
