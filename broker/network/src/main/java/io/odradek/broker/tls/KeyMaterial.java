package io.odradek.broker.tls;

import com.google.protobuf.ByteString;
import io.odradek.common.text.Pem;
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
 * A node's private key, certificate chain and trusted CAs, as loaded from its keystore and truststore. Immutable.
 *
 * @param files the raw bytes of the stores, for detecting changes
 * @param key null, with an empty chain, if the node needs no keystore and has none
 * @param chain the certificate chain, starting with the node's own
 * @param trusted empty if no truststore is configured
 */
record KeyMaterial(
        Files files, @Nullable PrivateKey key, List<X509Certificate> chain, Optional<TrustManagerFactory> trusted) {

    record Files(ByteString keystore, ByteString trusted) {
        static Files read(TlsSettings settings, Disk disk) throws TlsException {
            if (!settings.keys().isConfigured() && settings.needsKeystore()) {
                throw new TlsException(settings.keys().setting()
                        + " is not set: specify a keystore with this node's key and certificate");
            }
            return new Files(bytes(settings.keys(), disk), bytes(settings.trust(), disk));
        }

        private static ByteString bytes(KeyStoreSource file, Disk disk) throws TlsException {
            return file.isConfigured() ? ByteString.copyFrom(file.read(disk)) : ByteString.EMPTY;
        }
    }

    /**
     * @throws TlsException if the stores cannot be used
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
                            new Pem(files.keystore.toByteArray()).key(settings.keyPassword()),
                            new Pem(files.keystore.toByteArray()).certificates(),
                            trusted)
                    : ofStore(files, settings, trusted);
            KeyPairs.requireMatch(keys.privateKey(), keys.chain.getFirst());
            return keys;
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw unusable(file, e);
        }
    }

    /** Requires a keystore. */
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
        throw new TlsException("the keystore contains no private key");
    }

    static TlsException unusable(KeyStoreSource file, Exception e) {
        boolean locked = e instanceof UnrecoverableKeyException || e.getCause() instanceof UnrecoverableKeyException;
        return new TlsException(
                "%s cannot be used: %s"
                        .formatted(file.describe(), locked ? Pem.WRONG_PASSWORD : TlsException.reason(e)),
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

    private static TrustManagerFactory trustManagers(KeyStoreSource file, byte[] bytes, String algorithm)
            throws TlsException {
        try {
            KeyStore store;
            if (file.isPem()) {
                store = KeyStore.getInstance(KeyStore.getDefaultType());
                store.load(null, null);
                int next = 0;
                for (X509Certificate certificate : new Pem(bytes).certificates()) {
                    store.setCertificateEntry("trusted-" + next++, certificate);
                }
            } else {
                store = store(file, bytes);
            }
            if (store.size() == 0) {
                throw new TlsException("the truststore contains no certificate");
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(algorithm);
            factory.init(store);
            return factory;
        } catch (GeneralSecurityException | IOException e) {
            throw unusable(file, e);
        }
    }

    /** The JDK detects JKS and PKCS12, so either is read whichever type is configured. */
    private static KeyStore store(KeyStoreSource file, byte[] bytes) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(file.type());
        store.load(
                KeyStoreSource.stream(bytes),
                file.password().isEmpty() ? null : file.password().toCharArray());
        return store;
    }

    /** Returns a keystore with the key and its chain, and an empty password. */
    KeyStore inMemoryStore() throws GeneralSecurityException, IOException {
        // PKCS12 would derive a key from the password for every handshake.
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("own", privateKey(), new char[0], certificates());
        return store;
    }

    /** Returns the chain as an array, for the libraries that need one. */
    X509Certificate[] certificates() {
        return chain.toArray(X509Certificate[]::new);
    }

    /** Omits the private key. */
    @Override
    public String toString() {
        return "Keys[" + (chain.isEmpty() ? "" : chain.getFirst().getSubjectX500Principal()) + "]";
    }
}
