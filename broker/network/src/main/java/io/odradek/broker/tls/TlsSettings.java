package io.odradek.broker.tls;

import io.netty.handler.ssl.ClientAuth;
import java.util.List;

/**
 * The TLS settings of one listener, also used for connections to that listener on other nodes.
 *
 * @param keyPassword the private key's password, if it differs from the keystore's
 * @param trust the truststore; if not configured, the JDK's default applies
 * @param verifiesHostNames whether another broker's certificate must match the host name used to reach it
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

    /** A node that only connects, and is not required to present a certificate, needs no keystore. */
    boolean needsKeystore() {
        return accepts || requiresClientAuth();
    }

    boolean requiresClientAuth() {
        return clientAuth == ClientAuth.REQUIRE;
    }

    /**
     * @throws TlsException if no handshake could succeed
     */
    TlsCipherPolicy cipherPolicy() throws TlsException {
        return TlsCipherPolicy.of(protocols, suites, JdkTlsPolicy.ofThisJvm());
    }

    /** Omits the passwords. */
    @Override
    public String toString() {
        return "TlsSettings[" + keys + "]";
    }
}
