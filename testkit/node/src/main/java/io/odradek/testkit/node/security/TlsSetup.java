package io.odradek.testkit.node.security;

import java.util.HashMap;
import java.util.Map;

/** The matching TLS settings of a cluster's client listener and of its clients. All are inline PEM (KIP-651). */
public final class TlsSetup {
    /** The subject of the client certificate, and so the name of its principal. */
    public static final String CLIENT_SUBJECT = "CN=client";

    /** The subject of the brokers' certificate, with which the REST proxy acts for callers that have a certificate. */
    public static final String BROKER_SUBJECT = "CN=localhost";

    private final Map<String, String> listener = new HashMap<>();
    private final Map<String, String> client = new HashMap<>();
    private final boolean clientAuth;

    /** Generates the keys and certificates. */
    public TlsSetup(boolean clientAuth) {
        this.clientAuth = clientAuth;
        TestCertificates certificates = new TestCertificates();
        Map<String, String> trust = Map.of(
                "ssl.truststore.type", "PEM", "ssl.truststore.certificates", certificates.authorityCertificate());
        client.putAll(trust);
        // Also without client certificates: the REST proxy connects to this listener with its truststore.
        listener.putAll(trust);
        listener.putAll(keystore(certificates.issue(BROKER_SUBJECT)));
        // Naming the JDK's provider keeps the broker from loading BoringSSL, which needs native access.
        listener.put("ssl.provider", "SunJSSE");
        if (clientAuth) {
            client.putAll(keystore(certificates.issue(CLIENT_SUBJECT)));
            listener.put("ssl.client.auth", "required");
        }
    }

    private static Map<String, String> keystore(TestCertificates.Identity identity) {
        return Map.of(
                "ssl.keystore.type", "PEM",
                "ssl.keystore.certificate.chain", identity.certificate(),
                "ssl.keystore.key", identity.key());
    }

    public boolean clientAuth() {
        return clientAuth;
    }

    /** The keys have no listener prefix. */
    public Map<String, String> listenerSettings() {
        return Map.copyOf(listener);
    }

    public Map<String, String> clientSettings() {
        return Map.copyOf(client);
    }
}
