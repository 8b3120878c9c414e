package io.odradek.broker.tls;

import io.odradek.common.http.HttpListenerSettings;
import io.odradek.log.io.Disk;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** The JDK's TLS context for an HTTPS port. It follows the reloads of its keystore and truststore. Thread-safe. */
public final class HttpsContext {
    private record Built(KeyMaterial keys, KeyMaterial trust, SSLContext context) {}

    private final KeyStoreReloader<?> keys;
    private final KeyStoreReloader<?> trust;
    private final boolean requestsCertificates;
    private final TlsCipherPolicy cipherPolicy;
    private volatile Built built;

    /**
     * @param keys has the server's certificate, protocols and cipher suites
     * @param clientTrust has the truststore for client certificates; null to request none
     */
    public HttpsContext(KeyStoreReloader<?> keys, @Nullable KeyStoreReloader<?> clientTrust) throws TlsException {
        this.keys = keys;
        this.trust = clientTrust == null ? keys : clientTrust;
        this.requestsCertificates = clientTrust != null;
        this.cipherPolicy = keys.settings().cipherPolicy();
        this.built = build();
    }

    /** Loads a keystore that no Kafka listener has loaded. The caller must refresh it. */
    public static KeyStoreReloader<?> load(TlsSettings settings, Disk disk) throws TlsException {
        return new KeyStoreReloader<>(settings, disk, KeyMaterial::inMemoryStore);
    }

    /** Reads no file. A new context has no sessions, so a client cannot resume one that an earlier truststore accepted. */
    @SuppressWarnings("ReferenceEquality") // A reload replaces the object.
    public SSLContext context() {
        Built last = built;
        if (last.keys != keys.material() || last.trust != trust.material()) {
            try {
                last = build();
            } catch (TlsException e) {
                throw new IllegalStateException("Failed to use the reloaded keystore", e);
            }
            built = last;
        }
        return last.context;
    }

    public HttpListenerSettings.Tls settings() {
        return new HttpListenerSettings.Tls(this::context, parameters());
    }

    /** A certificate is never required in the handshake, so that a client without one gets a response that says so. */
    public SSLParameters parameters() {
        SSLParameters parameters = built.context.getDefaultSSLParameters();
        parameters.setProtocols(cipherPolicy.protocols().toArray(String[]::new));
        parameters.setCipherSuites(cipherPolicy.suites().toArray(String[]::new));
        parameters.setWantClientAuth(requestsCertificates);
        return parameters;
    }

    /** The server's certificate, as last loaded. */
    public X509Certificate certificate() {
        return keys.material().chain().getFirst();
    }

    private Built build() throws TlsException {
        KeyMaterial own = keys.material();
        KeyMaterial trusted = trust.material();
        try {
            KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            managers.init(own.inMemoryStore(), new char[0]);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    managers.getKeyManagers(),
                    trusted.trusted().map(TrustManagerFactory::getTrustManagers).orElse(null),
                    keys.settings().jsse().random());
            return new Built(own, trusted, context);
        } catch (GeneralSecurityException | IOException e) {
            throw KeyMaterial.unusable(keys.settings().keys(), e);
        }
    }
}
