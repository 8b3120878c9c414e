package io.odradek.broker.tls;

import io.odradek.config.key.ConfigKey;
import io.odradek.log.io.Disk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.security.auth.x500.X500Principal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds one listener's keystore and truststore and the TLS contexts built from them, and reloads them when the files
 * change. Thread-safe.
 *
 * @param <T> the TLS context built from the keys
 */
public final class KeyStoreReloader<T> {
    private static final Logger LOG = LoggerFactory.getLogger(KeyStoreReloader.class);

    /** Builds the TLS context from loaded keys. */
    interface ContextFactory<T> {
        T create(KeyMaterial keys) throws GeneralSecurityException, IOException;
    }

    private final Disk disk;
    private final ContextFactory<T> factory;
    private final Set<String> ownPrincipals = ConcurrentHashMap.newKeySet();
    private volatile Loaded<T> loaded;

    private final AtomicInteger generation = new AtomicInteger();

    /** Guarded by this. Differs from the loaded settings while its stores cannot be used. */
    private TlsSettings requestedSettings;

    /** Guarded by this. */
    private String lastProblem = "";

    private record Loaded<T>(TlsSettings settings, KeyMaterial keys, T context) {}

    /**
     * @throws TlsException if the keystore or truststore cannot be used
     */
    KeyStoreReloader(TlsSettings settings, Disk disk, ContextFactory<T> factory) throws TlsException {
        this.requestedSettings = settings;
        this.disk = disk;
        this.factory = factory;
        this.loaded = load(settings, KeyMaterial.Files.read(settings, disk));
        rememberOwnPrincipal();
        // Only warn: the node can still serve clients that skip validation, whereas a node that failed to start would
        // serve none.
        loaded.keys
                .invalidAt(Instant.now())
                .ifPresent(reason ->
                        LOG.warn("Clients will reject {}: {}.", settings.keys().describe(), reason));
    }

    T current() {
        return loaded.context;
    }

    KeyMaterial material() {
        return loaded.keys;
    }

    /** The number of reloads so far. */
    public int generation() {
        return generation.get();
    }

    /** The settings whose stores are in use. */
    public TlsSettings settings() {
        return loaded.settings;
    }

    /**
     * Returns the user name for the peer's certificate; empty if the peer sent none.
     *
     * @throws TlsException if no rule of ssl.principal.mapping.rules matches
     */
    public Optional<String> user(SSLSession session) throws TlsException {
        try {
            return Optional.of(user(session.getPeerPrincipal().getName()));
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty();
        }
    }

    /**
     * Whether {@code user} is the principal of this node's certificate, or of an earlier one since startup, which other
     * nodes may still present.
     */
    public boolean isOwnPrincipal(String user) {
        return ownPrincipals.contains(user);
    }

    /** Reads the text of the keystore, which must be in PEM format. Blocks. */
    public String readPemKeystore() throws TlsException {
        return new String(settings().keys().read(disk), StandardCharsets.ISO_8859_1);
    }

    private String user(String subject) throws TlsException {
        return loaded.settings
                .rules()
                .apply(subject)
                .orElseThrow(
                        () -> new TlsException("no rule of ssl.principal.mapping.rules matches the certificate of '%s'"
                                .formatted(ConfigKey.displayValue(subject))));
    }

    /** When the certificate in use, or one of its chain, expires; empty without a keystore. */
    public Optional<Instant> expiry() {
        return loaded.keys.expiry();
    }

    /** Reloads changed files. If they cannot be used, the current keystore stays in use. Blocks. */
    public synchronized void refresh() {
        try {
            KeyMaterial.Files files = KeyMaterial.Files.read(requestedSettings, disk);
            if (!files.equals(loaded.keys.files()) || !requestedSettings.hasStoresOf(loaded.settings)) {
                loaded = replacement(requestedSettings, files);
                generation.incrementAndGet();
                rememberOwnPrincipal();
                LOG.info(
                        "Reloaded the TLS keystore and truststore ({}); new connections use them.",
                        requestedSettings.keys().describe());
            }
            lastProblem = "";
        } catch (TlsException e) {
            String problem = String.valueOf(e.getMessage());
            if (!problem.equals(lastProblem)) {
                lastProblem = problem;
                LOG.warn("Failed to reload the keystore; keeping the current certificate: {}", problem);
            }
        }
    }

    /** Switches to the keystore and truststore of {@code settings}, as soon as they can be used. Blocks. */
    public synchronized void use(TlsSettings settings) {
        requestedSettings = settings;
        refresh();
    }

    /**
     * Checks that the keystore and truststore of {@code settings} could replace the current ones. Blocks.
     *
     * @throws TlsException if not
     */
    public void validate(TlsSettings settings, KeyStoreRotationRules rules) throws TlsException {
        KeyMaterial next = replacement(settings, KeyMaterial.Files.read(settings, disk)).keys;
        rules.check(loaded.keys, next, settings, Instant.now());
    }

    private Loaded<T> replacement(TlsSettings settings, KeyMaterial.Files files) throws TlsException {
        Loaded<T> next = load(settings, files);
        Optional<String> invalid = next.keys.invalidAt(Instant.now());
        // An unchanged certificate must not block a new truststore, even if it has expired.
        if (invalid.isPresent() && !next.keys.chain().equals(loaded.keys.chain())) {
            throw new TlsException(
                    "%s cannot be used: %s".formatted(settings.keys().describe(), invalid.get()));
        }
        return next;
    }

    private Loaded<T> load(TlsSettings settings, KeyMaterial.Files files) throws TlsException {
        KeyMaterial keys = KeyMaterial.of(files, settings);
        try {
            return new Loaded<>(settings, keys, factory.create(keys));
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw KeyMaterial.unusable(settings.keys(), e);
        }
    }

    private void rememberOwnPrincipal() {
        Loaded<T> now = loaded;
        if (now.settings.requiresClientAuth()) {
            now.settings
                    .rules()
                    .apply(now.keys.chain().getFirst().getSubjectX500Principal().getName(X500Principal.RFC2253))
                    .ifPresent(ownPrincipals::add);
        }
    }
}
