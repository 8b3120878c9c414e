package io.odradek.broker.tls;

import com.google.protobuf.ByteString;
import io.odradek.log.io.Disk;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * A node's own key, and whom it trusts, as they were on the disk. Immutable.
 *
 * @param files their bytes, to tell others from them
 * @param key null, with an empty chain, where the node needs no keystore and has none
 * @param chain of certificates, the node's own first
 * @param trusted empty where nobody is named
 */
record KeyMaterial(Files files, @Nullable PrivateKey key, List<X509Certificate> chain, Optional<TrustManagerFactory> trusted) {

    record Files(ByteString keystore, ByteString trusted) {
        static Files read(TlsSettings settings, Disk disk) throws TlsException {
            if (!settings.keys().isConfigured() && settings.needsKeystore()) {
                throw new TlsException(
                        settings.keys().setting() + " is not set: name the file with this node's key and certificate");
            }
            return new Files(bytes(settings.keys(), disk), bytes(settings.trust(), disk));
        }

        private static ByteString bytes(KeyStoreSource file, Disk disk) throws TlsException {
            return file.isConfigured() ? ByteString.copyFrom(file.read(disk)) : ByteString.EMPTY;
        }
    }

    /**
     * @throws TlsException when they cannot be used
     */
    static KeyMaterial of(Files files, TlsSettings settings) throws TlsException {
        Optional<TrustManagerFactory> trusted = settings.trust().isConfigured()
                ? Optional.of(trustManagers(
                        settings.trust(),
                        files.trusted.toByteArray(),
                        settings.jsse().trustAlgorithm()))
                : Optional.empty();
        KeyStoreSource file = settings.keys();
        if (!file.isConfigured()) {
            return new KeyMaterial(files, null, List.of(), trusted);
        }
        try {
            KeyMaterial keys = file.isPem()
                    ? new KeyMaterial(
                            files,
                            PemParser.key(files.keystore.toByteArray(), settings.keyPassword()),
                            PemParser.certificates(files.keystore.toByteArray()),
                            trusted)
                    : ofStore(files, settings, trusted);
            KeyPairs.requireMatch(keys.privateKey(), keys.chain.getFirst());
            return keys;
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw unusable(file, e);
        }
    }

    /** Only where there is a keystore. */
    PrivateKey privateKey() {
        return Objects.requireNonNull(key, "no keystore");
    }

    private static KeyMaterial ofStore(Files files, TlsSettings settings, Optional<TrustManagerFactory> trusted)
            throws GeneralSecurityException, IOException {
        KeyStore store = store(settings.keys(), files.keystore.toByteArray());
        String password = settings.keyPassword().isEmpty() ? settings.keys().password() : settings.keyPassword();
        for (String alias : Collections.list(store.aliases())) {
            if (store.getKey(alias, password.toCharArray()) instanceof PrivateKey key) {
                List<X509Certificate> chain = Arrays.stream(store.getCertificateChain(alias))
                        .map(X509Certificate.class::cast)
                        .toList();
                return new KeyMaterial(files, key, chain, trusted);
            }
        }
        throw new TlsException("there is no private key in it");
    }

    static TlsException unusable(KeyStoreSource file, Exception e) {
        boolean locked = e instanceof UnrecoverableKeyException || e.getCause() instanceof UnrecoverableKeyException;
        return new TlsException(
                "%s cannot be used: %s".formatted(file.describe(), locked ? PemParser.WRONG_PASSWORD : TlsException.reason(e)),
                e);
    }

    /** Why the node's own certificate is not valid at {@code now}; empty if it is. */
    Optional<String> invalidAt(Instant now) {
        if (chain.isEmpty()) {
            return Optional.empty();
        }
        Instant from = chain.getFirst().getNotBefore().toInstant();
        Instant until = chain.getFirst().getNotAfter().toInstant();
        if (now.isAfter(until)) {
            return Optional.of("its certificate expired at " + until);
        }
        return now.isBefore(from) ? Optional.of("its certificate is not valid before " + from) : Optional.empty();
    }

    /** When the first certificate of the chain expires. */
    Optional<Instant> expiry() {
        return chain.stream()
                .map(certificate -> certificate.getNotAfter().toInstant())
                .min(Instant::compareTo);
    }

    private static TrustManagerFactory trustManagers(KeyStoreSource file, byte[] bytes, String algorithm) throws TlsException {
        try {
            KeyStore store;
            if (file.isPem()) {
                store = KeyStore.getInstance(KeyStore.getDefaultType());
                store.load(null, null);
                int next = 0;
                for (X509Certificate certificate : PemParser.certificates(bytes)) {
                    store.setCertificateEntry("trusted-" + next++, certificate);
                }
            } else {
                store = store(file, bytes);
            }
            if (store.size() == 0) {
                throw new TlsException("there is no certificate in it");
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(algorithm);
            factory.init(store);
            return factory;
        } catch (GeneralSecurityException | IOException e) {
            throw unusable(file, e);
        }
    }

    /** Either type is read, whichever was named: the JDK tells them apart. */
    private static KeyStore store(KeyStoreSource file, byte[] bytes) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(file.type());
        store.load(
                KeyStoreSource.stream(bytes),
                file.password().isEmpty() ? null : file.password().toCharArray());
        return store;
    }

    /** The key and its chain, with an empty password. */
    KeyStore inMemoryStore() throws GeneralSecurityException, IOException {
        // PKCS12 would derive a key from the password for every handshake.
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("own", privateKey(), new char[0], certificates());
        return store;
    }

    /** For the libraries that want an array. */
    X509Certificate[] certificates() {
        return chain.toArray(X509Certificate[]::new);
    }

    /** Nothing of it is for logs. */
    @Override
    public String toString() {
        return "Keys[" + (chain.isEmpty() ? "" : chain.getFirst().getSubjectX500Principal()) + "]";
    }
}
