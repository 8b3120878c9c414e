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

/** TLS for a port served by the JDK's HTTPS server, using the node's most recently loaded keystore. Thread-safe. */
public final class HttpsServerTls extends HttpsConfigurator {
    private static final char[] NO_PASSWORD = {};

    private final TlsCipherPolicy cipherPolicy;
    private final KeyStoreReloader<KeyStore> keyReloader;

    private HttpsServerTls(
            TlsCipherPolicy cipherPolicy, KeyStoreReloader<KeyStore> keyReloader, @Nullable SecureRandom random)
            throws GeneralSecurityException {
        super(context(keyReloader, random));
        this.cipherPolicy = cipherPolicy;
        this.keyReloader = keyReloader;
    }

    /**
     * @throws TlsException if the keystore cannot be used
     */
    public static HttpsServerTls open(TlsSettings settings, Disk disk) throws TlsException {
        try {
            return new HttpsServerTls(
                    settings.cipherPolicy(),
                    new KeyStoreReloader<>(settings, disk, KeyMaterial::inMemoryStore),
                    settings.jsse().random());
        } catch (GeneralSecurityException e) {
            throw KeyMaterial.unusable(settings.keys(), e);
        }
    }

    /** Returns the keystore in use. */
    public KeyStoreReloader<?> keys() {
        return keyReloader;
    }

    @Override
    public void configure(HttpsParameters connection) {
        SSLParameters parameters = getSSLContext().getDefaultSSLParameters();
        parameters.setProtocols(cipherPolicy.protocols().toArray(String[]::new));
        parameters.setCipherSuites(cipherPolicy.suites().toArray(String[]::new));
        connection.setSSLParameters(parameters);
    }

    /** The JDK's server keeps its first context, so that context looks up the current keystore at every handshake. */
    private static SSLContext context(KeyStoreReloader<KeyStore> keyReloader, @Nullable SecureRandom random)
            throws GeneralSecurityException {
        KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
        managers.init(new KeyStoreBuilderParameters(new KeyStore.Builder() {
            @Override
            public KeyStore getKeyStore() {
                return keyReloader.current();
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
