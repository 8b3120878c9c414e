package io.odradek.broker.schemas.security;

import com.github.benmanes.caffeine.cache.Cache;
import io.odradek.broker.tls.ListenerTls;
import io.odradek.common.http.Caller;
import io.odradek.common.http.ClientIdentities;
import io.odradek.common.http.ClientIdentity;
import io.odradek.common.http.Credentials;
import io.odradek.common.runtime.Caches;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Passes a caller's SASL credentials on to the brokers. A certificate cannot be passed on, so its callers share the
 * proxy's own identity. Thread-safe.
 */
final class ProxyIdentities implements ClientIdentities {
    private static final int MAX_BEARER_IDENTITIES = 10_000;

    /**
     * The listeners to which the clients connect.
     *
     * @param users the one that authenticated the callers
     * @param interBroker is preferred where it gives the same principal, because the other's advertised address may be
     *     reachable only from outside
     * @param sharesScramUsers whether both take their SCRAM users from the metadata, and no plug-in is involved
     */
    record Targets(KafkaListener users, KafkaListener interBroker, boolean sharesScramUsers) {
        KafkaListener of(String mechanism) {
            return sharesScramUsers
                            && mechanism.startsWith("SCRAM")
                            && interBroker.mechanism(mechanism).isPresent()
                            && !interBroker.requiresCertificate()
                    ? interBroker
                    : users;
        }

        KafkaListener ofService() {
            return !users.usesSasl() && !interBroker.usesSasl() && interBroker.requiresCertificate()
                    ? interBroker
                    : users;
        }
    }

    private final Targets targets;
    private final ProxyClientSettings settings;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final Fingerprints fingerprints;
    private final Cache<String, BearerIdentity> bearers = Caches.ofSize(MAX_BEARER_IDENTITIES);

    ProxyIdentities(Targets targets, ProxyClientSettings settings, InstantSource clock, RandomGenerator random) {
        this.targets = targets;
        this.settings = settings;
        this.clock = clock;
        this.random = random;
        this.fingerprints = new Fingerprints(random);
    }

    /** Whether the brokers see each caller's own principal, and so charge its quotas. */
    boolean actsAsCaller() {
        return targets.users.usesSasl() ? !settings.hasServiceIdentity() : !targets.users.authenticates();
    }

    @Override
    public ClientIdentity of(Caller authenticated) {
        HttpCaller caller = (HttpCaller) authenticated;
        return switch (caller.credentials()) {
            case Credentials.None _ -> service(caller::isValid);
            case Credentials.Basic basic -> actsAsCaller() ? password(caller, basic) : service(caller::isValid);
            case Credentials.Bearer _ -> bearer(caller);
        };
    }

    private ClientIdentity service(BooleanSupplier valid) {
        KafkaListener listener = targets.ofService();
        return new Fixed("service" + certificateVersion(listener), () -> settings.of(listener), valid);
    }

    private ClientIdentity password(HttpCaller caller, Credentials.Basic basic) {
        String mechanism = caller.login().mechanism();
        KafkaListener listener = targets.of(mechanism);
        String digest =
                HexFormat.of().formatHex(fingerprints.of(basic, null, null).toByteArray());
        return new Fixed(
                mechanism + "-" + digest + certificateVersion(listener),
                () -> settings.withPassword(listener, basic, caller.login()),
                caller::isValid);
    }

    private synchronized ClientIdentity bearer(HttpCaller caller) {
        @Nullable BearerIdentity identity = bearers.getIfPresent(caller.principal());
        if (identity == null || !identity.refresh(caller, clock.millis())) {
            String key = "bearer-" + new UUID(random.nextLong(), random.nextLong());
            identity = new BearerIdentity(key, () -> settings.withBearerToken(targets.users, key), caller);
            bearers.put(caller.principal(), identity);
        }
        // With the proxy's own identity, a consumer instance still lasts as long as its owner refreshes the token.
        return actsAsCaller() ? identity : service(identity::isValid);
    }

    /** Apache's client reads its keystore once, so a rotated certificate needs new clients. */
    private static String certificateVersion(KafkaListener listener) {
        @Nullable ListenerTls tls = listener.tls();
        return tls == null ? "" : "-" + tls.keys().generation();
    }

    private record Fixed(String key, Supplier<Map<String, String>> lazySettings, BooleanSupplier valid)
            implements ClientIdentity {
        @Override
        public Map<String, String> settings() {
            return lazySettings.get();
        }

        @Override
        public Optional<String> bearerToken() {
            return Optional.empty();
        }

        @Override
        public boolean isValid() {
            return valid.getAsBoolean();
        }
    }
}
