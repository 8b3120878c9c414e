package io.odradek.broker.tls;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import io.odradek.log.io.Disk;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;

/** A node's key for a port that the JDK serves. */
public final class WebTls {
    private WebTls() {}

    /**
     * With the keys that are on the disk now.
     *
     * @throws TlsException when they cannot be used
     */
    public static HttpsConfigurator open(TlsSettings settings, Disk disk) throws TlsException {
        Offer offer = settings.offer();
        return new HttpsConfigurator(new KeyRing<>(settings, disk, WebTls::context).current()) {
            @Override
            public void configure(HttpsParameters connection) {
                SSLParameters parameters = getSSLContext().getDefaultSSLParameters();
                parameters.setProtocols(offer.protocols().toArray(String[]::new));
                if (!offer.suites().isEmpty()) {
                    parameters.setCipherSuites(offer.suites().toArray(String[]::new));
                }
                connection.setSSLParameters(parameters);
            }
        };
    }

    private static SSLContext context(Keys keys) throws GeneralSecurityException, IOException {
        char[] none = {};
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setKeyEntry("own", keys.key(), none, keys.certificates());
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(store, none);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context;
    }
}
