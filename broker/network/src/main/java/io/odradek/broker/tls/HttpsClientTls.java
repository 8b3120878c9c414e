package io.odradek.broker.tls;

import io.odradek.common.text.Pem;
import io.odradek.log.io.Disk;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** TLS to an identity provider, from the {@code ssl.*} options of a JAAS entry: a private CA and a client certificate. */
public final class HttpsClientTls {
    /** Apache Kafka's HTTPS client ignores the last three too; the host name is always verified. */
    private static final Set<String> OPTIONS = Set.of(
            "ssl.protocol",
            "ssl.truststore.type",
            "ssl.truststore.location",
            "ssl.truststore.password",
            "ssl.truststore.certificates",
            "ssl.keystore.type",
            "ssl.keystore.location",
            "ssl.keystore.password",
            "ssl.keystore.key",
            "ssl.keystore.certificate.chain",
            "ssl.key.password",
            "ssl.enabled.protocols",
            "ssl.cipher.suites",
            "ssl.endpoint.identification.algorithm");

    private final Map<String, String> options;
    private final Disk disk;

    private HttpsClientTls(Map<String, String> options, Disk disk) {
        this.options = options;
        this.disk = disk;
    }

    /** Null if {@code options} has no {@code ssl.*} option. */
    public static @Nullable SSLSocketFactory of(Map<String, String> options, Disk disk)
            throws IOException, GeneralSecurityException {
        Set<String> given = new TreeSet<>(options.keySet());
        given.removeIf(name -> !name.startsWith("ssl."));
        if (given.isEmpty()) {
            return null;
        }
        given.removeAll(OPTIONS);
        if (!given.isEmpty()) {
            throw new GeneralSecurityException(
                    "these options are not supported; remove them: " + String.join(", ", given));
        }
        HttpsClientTls tls = new HttpsClientTls(options, disk);
        SSLContext context = SSLContext.getInstance(options.getOrDefault("ssl.protocol", "TLSv1.3"));
        context.init(tls.keyManagers(), tls.trustManagers(), null);
        return context.getSocketFactory();
    }

    private TrustManager @Nullable [] trustManagers() throws IOException, GeneralSecurityException {
        KeyStoreSource file = file("ssl.truststore", option("ssl.truststore.certificates"));
        if (!file.isConfigured()) {
            return null;
        }
        KeyStore store = open(file);
        if (file.isPem()) {
            for (X509Certificate certificate : new Pem(file.read(disk)).certificates()) {
                store.setCertificateEntry("ca-" + store.size(), certificate);
            }
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory.getTrustManagers();
    }

    private KeyManager @Nullable [] keyManagers() throws IOException, GeneralSecurityException {
        KeyStoreSource file = file(
                "ssl.keystore", (option("ssl.keystore.key") + "\n" + option("ssl.keystore.certificate.chain")).strip());
        if (!file.isConfigured()) {
            return null;
        }
        char[] password =
                options.getOrDefault("ssl.key.password", file.password()).toCharArray();
        KeyStore store = open(file);
        if (file.isPem()) {
            byte[] pem = file.read(disk);
            store.setKeyEntry(
                    "client",
                    new Pem(pem).key(option("ssl.key.password")),
                    password,
                    new Pem(pem).certificates().toArray(X509Certificate[]::new));
        }
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, password);
        return factory.getKeyManagers();
    }

    /** For PEM, an empty store. */
    private KeyStore open(KeyStoreSource file) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(file.isPem() ? "JKS" : file.type());
        store.load(
                file.isPem() ? null : KeyStoreSource.stream(file.read(disk)),
                file.password().isEmpty() ? null : file.password().toCharArray());
        return store;
    }

    private KeyStoreSource file(String prefix, String pem) {
        return new KeyStoreSource(
                prefix + ".location",
                options.getOrDefault(prefix + ".type", "JKS").strip().toUpperCase(Locale.ROOT),
                option(prefix + ".location").strip(),
                option(prefix + ".password"),
                pem);
    }

    private String option(String name) {
        return options.getOrDefault(name, "");
    }
}
