package io.odradek.broker.app;

import io.odradek.broker.config.BrokerConfig;
import io.odradek.broker.config.NodePlan;
import io.odradek.broker.config.TlsPlan;
import io.odradek.broker.tls.ControlTls;
import io.odradek.broker.tls.KeyRing;
import io.odradek.broker.tls.Tls;
import io.odradek.broker.tls.TlsException;
import io.odradek.broker.tls.TlsSettings;
import io.odradek.controller.image.config.Listener;
import io.odradek.controller.server.ControlAccess;
import io.odradek.log.io.Disk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The keys of the listeners that encrypt, as they are on the disk. Immutable. */
final class Encryption {
    private static final Logger LOG = LoggerFactory.getLogger(Encryption.class);
    private static final Duration RENEWAL = Duration.ofSeconds(10);

    private final Map<String, Tls> byListener;
    private final ControlAccess controllers;
    private final List<KeyRing<?>> all;

    private Encryption(Map<String, Tls> byListener, ControlAccess controllers, List<KeyRing<?>> all) {
        this.byListener = Map.copyOf(byListener);
        this.controllers = controllers;
        this.all = List.copyOf(all);
    }

    /**
     * @throws StartupException when a listener's keys cannot be used
     */
    static Encryption open(BrokerConfig config, NodePlan plan, Disk disk) throws StartupException {
        TlsPlan encryption = new TlsPlan(config, plan);
        Map<String, Tls> byListener = new HashMap<>();
        for (Listener listener : plan.listeners()) {
            Optional<TlsSettings> settings = encryption.settings(listener.name());
            if (settings.isPresent()) {
                byListener.put(listener.name(), open(listener.name(), settings.get(), disk));
            }
        }
        List<KeyRing<?>> all = new ArrayList<>();
        byListener.values().forEach(tls -> all.add(tls.keys()));
        Optional<TlsPlan.ControlPlane> between = encryption.controllers();
        if (between.isEmpty()) {
            return new Encryption(byListener, ControlAccess.OPEN, all);
        }
        try {
            ControlTls tls = ControlTls.open(between.get().settings(), disk);
            all.add(tls.keys());
            return new Encryption(byListener, access(config, plan, between.get(), tls), all);
        } catch (TlsException e) {
            throw unusable(plan.controllers(), e);
        }
    }

    private static Tls open(String listener, TlsSettings settings, Disk disk) throws StartupException {
        try {
            Tls tls = Tls.open(settings, disk);
            if (!tls.isNative()) {
                LOG.info(
                        "The listener {} encrypts with the JDK's TLS, which takes more CPU time: BoringSSL does not load here, or cannot keep to ssl.cipher.suites.",
                        listener);
            }
            return tls;
        } catch (TlsException e) {
            throw unusable(listener, e);
        }
    }

    private static ControlAccess access(
            BrokerConfig config, NodePlan plan, TlsPlan.ControlPlane wanted, ControlTls tls) {
        if (wanted.alsoPlain() && plan.controller()) {
            LOG.warn(
                    "The listener {} lets in those, too, who do not encrypt and show no certificate. Once every node does, have it speak SSL, without ssl.client.auth=requested.",
                    plan.controllers());
        }
        return new ControlAccess(
                tls.accepting(wanted.alsoPlain()),
                wanted.connects() ? tls::connecting : ControlAccess.OPEN.connecting(),
                // Who may come unknown cannot be told from others by his certificate.
                wanted.alsoPlain() ? ControlAccess.OPEN.peers() : KnownNodes.of(config, tls.keys()));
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
        return controllers;
    }

    /** Looks for exchanged certificates, again and again, until the thread is interrupted. */
    Thread keepUp() {
        return keepUp(all);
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
}
