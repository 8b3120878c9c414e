package io.odradek.broker.tls;

import io.odradek.log.io.Disk;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** A node's key for a port that the JDK serves. */
public final class WebTls {
    private WebTls() {}

    /**
     * With the keys that are on the disk now.
     *
     * @throws TlsException when they cannot be used
     */
    public static SSLContext open(TlsSettings settings, Disk disk) throws TlsException {
        return new KeyRing<>(settings, disk, WebTls::context).current();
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
