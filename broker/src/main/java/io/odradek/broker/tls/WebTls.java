package io.odradek.broker.tls;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import io.odradek.log.io.Disk;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.KeyStoreBuilderParameters;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/** Encrypts a port that the JDK serves, with the node's key that is on the disk now. Thread-safe. */
public final class WebTls extends HttpsConfigurator {
    private static final char[] NO_PASSWORD = {};

    private final Offer offer;
    private final KeyRing<KeyStore> ring;

    private WebTls(Offer offer, KeyRing<KeyStore> ring, @Nullable SecureRandom random) throws GeneralSecurityException {
        super(context(ring, random));
        this.offer = offer;
        this.ring = ring;
    }

    /**
     * @throws TlsException when the keys cannot be used
     */
    public static WebTls open(TlsSettings settings, Disk disk) throws TlsException {
        try {
            return new WebTls(
                    settings.offer(),
                    new KeyRing<>(settings, disk, Keys::inMemoryStore),
                    settings.jsse().random());
        } catch (GeneralSecurityException e) {
            throw Keys.unusable(settings.keys(), e);
        }
    }

    /** Which keys it uses. */
    public KeyRing<?> keys() {
        return ring;
    }

    @Override
    public void configure(HttpsParameters connection) {
        SSLParameters parameters = getSSLContext().getDefaultSSLParameters();
        parameters.setProtocols(offer.protocols().toArray(String[]::new));
        parameters.setCipherSuites(offer.suites().toArray(String[]::new));
        connection.setSSLParameters(parameters);
    }

    /** The JDK's server keeps its first context, so that one asks the ring at every handshake. */
    private static SSLContext context(KeyRing<KeyStore> ring, @Nullable SecureRandom random)
            throws GeneralSecurityException {
        KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
        managers.init(new KeyStoreBuilderParameters(new KeyStore.Builder() {
            @Override
            public KeyStore getKeyStore() {
                return ring.current();
            }

            @Override
            public KeyStore.ProtectionParameter getProtectionParameter(String alias) {
                return new KeyStore.PasswordProtection(NO_PASSWORD);
            }
        }));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, random);
        return context;
    }
}
