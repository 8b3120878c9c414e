package io.odradek.broker.app;

import io.odradek.broker.config.BrokerConfig;
import io.odradek.broker.config.NodePlan;
import io.odradek.broker.config.TlsPlan;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.tls.ControlTls;
import io.odradek.broker.tls.KeyRing;
import io.odradek.broker.tls.Tls;
import io.odradek.broker.tls.TlsException;
import io.odradek.broker.tls.TlsSettings;
import io.odradek.controller.image.config.Listener;
import io.odradek.controller.server.ControlAccess;
import io.odradek.log.io.Disk;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The keys of the listeners that encrypt, as they are on the disk, and the way to the controllers. Thread-safe. */
final class Encryption implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Encryption.class);
    private static final Duration RENEWAL = Duration.ofSeconds(10);

    private final TlsPlan plan;
    private final Map<String, Tls> byListener;
    private final Map<String, KeyRing<?>> rings;
    private final ControlSecurity controllers;

    private Encryption(
            TlsPlan plan, Map<String, Tls> byListener, Map<String, KeyRing<?>> rings, ControlSecurity controllers) {
        this.plan = plan;
        this.byListener = Map.copyOf(byListener);
        this.rings = Map.copyOf(rings);
        this.controllers = controllers;
    }

    /**
     * @throws StartupException when a listener's keys cannot be used
     */
    static Encryption open(BrokerConfig config, NodePlan node, Disk disk) throws StartupException {
        TlsPlan plan = new TlsPlan(config, node);
        Map<String, Tls> byListener = new HashMap<>();
        Map<String, KeyRing<?>> rings = new HashMap<>();
        for (Listener listener : node.listeners()) {
            Optional<TlsSettings> settings = plan.settings(listener.name());
            if (settings.isPresent()) {
                Tls tls = open(listener.name(), settings.get(), disk);
                byListener.put(listener.name(), tls);
                rings.put(listener.name(), tls.keys());
            }
        }
        @Nullable ControlTls control = null;
        Optional<TlsSettings> between = plan.settings(node.controllers());
        if (between.isPresent()) {
            try {
                control = ControlTls.open(between.get(), disk);
            } catch (TlsException e) {
                throw unusable(node.controllers(), e);
            }
            rings.put(node.controllers(), control.keys());
        }
        rings.keySet().stream()
                .filter(plan::ignoresClientAuth)
                .forEach(listener -> LOG.warn(
                        "ssl.client.auth does not apply to the SASL_SSL listener {}. To ask its clients for certificates, set listener.name.{}.ssl.client.auth.",
                        listener,
                        listener.toLowerCase(Locale.ROOT)));
        return new Encryption(plan, byListener, rings, new ControlSecurity(config, node, control, disk));
    }

    private static Tls open(String listener, TlsSettings settings, Disk disk) throws StartupException {
        try {
            Tls tls = Tls.open(settings, disk);
            if (!tls.isNative()) {
                LOG.info(
                        "The listener {} encrypts with the JDK's TLS, which takes more CPU time: BoringSSL does not load here, or cannot honour the ssl.* keys or jdk.tls.disabledAlgorithms.",
                        listener);
            }
            return tls;
        } catch (TlsException e) {
            throw unusable(listener, e);
        }
    }

    private static StartupException unusable(String listener, TlsException e) {
        return new StartupException("The listener %s cannot encrypt: %s.".formatted(listener, e.getMessage()), e);
    }

    /** Null where the listener does not encrypt. */
    @Nullable
    Tls of(String listener) {
        return byListener.get(listener);
    }

    ControlAccess controllers() {
        return controllers.access();
    }

    /** Begins to follow the keystores and truststores that are set for this broker at run time. */
    KeystoreRotation rotation(MetadataView view, int nodeId) {
        KeystoreRotation rotation = new KeystoreRotation(plan, rings, nodeId);
        view.addListener(rotation);
        return rotation;
    }

    /** When the certificate in use expires, by listener. */
    Map<String, Instant> expiries() {
        Map<String, Instant> expiries = new HashMap<>();
        rings.forEach((listener, ring) -> ring.expiry().ifPresent(expiry -> expiries.put(listener, expiry)));
        return expiries;
    }

    /** Looks for exchanged certificates, again and again, until the thread is interrupted. */
    Thread keepUp() {
        return keepUp(List.copyOf(rings.values()));
    }

    /** The same for other keys than the listeners'. */
    static Thread keepUp(List<KeyRing<?>> all) {
        return Thread.ofVirtual().name("odradek-certificates").start(() -> {
            try {
                while (!all.isEmpty()) {
                    Thread.sleep(RENEWAL);
                    all.forEach(KeyRing::refresh);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    @Override
    public void close() {
        controllers.close();
    }
}
