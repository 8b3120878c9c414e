package io.odradek.broker.sasl.config;

import io.odradek.broker.sasl.PlainLogin;
import io.odradek.broker.sasl.PlainMechanism;
import io.odradek.broker.sasl.SaslLogin;
import io.odradek.broker.sasl.ScramLogin;
import io.odradek.config.MirrorKeys;
import io.odradek.config.key.ConfigException;
import io.odradek.config.node.BrokerConfig;
import io.odradek.controller.image.ScramHash;
import io.odradek.log.io.Disk;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A broker's logins at other clusters, built from the SASL configs of a Kafka client. All connections with the same configs share
 * one token, ticket or plug-in. Thread-safe.
 */
public final class ClientLogins {
    /** Twice the mirrors that a cluster can have. Beyond it, the login that was requested longest ago is built again. */
    static final int LOGINS_MAX = 200;

    /** A login that was not requested for this long is closed with the next request, as its mirror may be gone. */
    private static final long IDLE_NANOS = TimeUnit.HOURS.toNanos(1);

    private record Entry(CompletableFuture<ClientLogin> login, long requestedNanos) {}

    private final ClientLoginConfigurer.Host host;
    private final LongSupplier clock;
    private final SequencedMap<Map<String, String>, Entry> logins = new LinkedHashMap<>();

    /**
     * @param config says what a login may use on this broker
     * @param random thread-safe
     * @param blocking runs calls to KDCs, token endpoints and plug-ins; one that hangs must not delay the others
     * @param clock in nanoseconds; any thread calls it
     */
    public ClientLogins(BrokerConfig config, RandomGenerator random, Disk disk, Executor blocking, LongSupplier clock) {
        this.host = new ClientLoginConfigurer.Host(config, random, disk, blocking);
        this.clock = clock;
    }

    /**
     * Does not block, and completes on any thread once the login has its first token or ticket. Fails with a {@link
     * ConfigException} that quotes no secret.
     */
    public synchronized CompletableFuture<ClientLogin> of(Map<String, String> clientConfigs) {
        Map<String, String> configs = new HashMap<>(clientConfigs);
        // A plug-in may derive its token's audience from the address.
        configs.keySet().removeIf(key -> !key.startsWith("sasl.") && !key.equals(MirrorKeys.SERVERS.name()));
        long nowNanos = clock.getAsLong();
        @Nullable Entry known = logins.remove(configs);
        while (!logins.isEmpty()
                && (logins.size() >= LOGINS_MAX
                        || nowNanos - logins.firstEntry().getValue().requestedNanos > IDLE_NANOS)) {
            var _ = logins.pollFirstEntry().getValue().login.thenAccept(ClientLogin::close);
        }
        CompletableFuture<ClientLogin> login = known == null || known.login.isCompletedExceptionally()
                ? CompletableFuture.supplyAsync(() -> new ClientLoginConfigurer(host, configs).login(), host.blocking())
                : known.login;
        logins.put(configs, new Entry(login, nowNanos));
        return login.copy();
    }

    /** @param mechanism PLAIN, or one of SCRAM */
    static SaslLogin withPassword(String mechanism, String user, String password, RandomGenerator random) {
        return mechanism.equals(PlainMechanism.NAME)
                ? new PlainLogin(user, password)
                : new ScramLogin(ScramHash.ofMechanism(mechanism), user, password, random);
    }
}
