package io.odradek.controller.state;

import com.google.protobuf.ByteString;
import io.odradek.controller.image.AccessImage.ScramCredential;
import io.odradek.controller.image.AccessImage.ScramUser;
import io.odradek.controller.image.TokenSecret;
import io.odradek.controller.image.config.LimitKeys;
import io.odradek.controller.image.config.ReplicationKeys;
import io.odradek.controller.image.config.SecurityKeys;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * What the operator set for the controllers.
 *
 * @param staticConfigs the process's own configs under their broker names ({@code
 *     min.insync.replicas}, {@code num.partitions}, {@code log.retention.hours} ...); what is
 *     absent has Apache's default
 * @param sessionTimeouts with a broker that has not told its own
 * @param features feature levels of a new cluster
 * @param users its first credentials
 * @param batchBytes where a command that may be several batches begins another; far below what an
 *     entry of the log may hold
 * @param imported a {@code MetadataBatch} that the cluster begins with; empty unless it was imported
 */
public record ControllerSettings(
        String clusterId,
        Map<String, String> staticConfigs,
        BrokerSessionTimeouts sessionTimeouts,
        Map<String, Integer> features,
        Map<ScramUser, ScramCredential> users,
        int batchBytes,
        ByteString imported) {
    private static final int BATCH_BYTES = 1 << 20;
    private static final long PREFERRED_ELECTION_DELAY_MS = 5_000;

    /** More partitions than this in one request are refused. */
    static final int PARTITIONS_PER_REQUEST_MAX = 10_000;

    public ControllerSettings {
        staticConfigs = Collections.unmodifiableMap(new TreeMap<>(staticConfigs));
        features = Collections.unmodifiableMap(new TreeMap<>(features));
        users = Map.copyOf(users);
    }

    public ControllerSettings(
            String clusterId,
            Map<String, String> staticConfigs,
            BrokerSessionTimeouts sessionTimeouts,
            Map<String, Integer> features,
            Map<ScramUser, ScramCredential> users) {
        this(clusterId, staticConfigs, sessionTimeouts, features, users, BATCH_BYTES, ByteString.EMPTY);
    }

    public ControllerSettings importing(ByteString batch) {
        return new ControllerSettings(clusterId, staticConfigs, sessionTimeouts, features, users, batchBytes, batch);
    }

    public static ControllerSettings of(String clusterId, Map<String, String> staticConfigs) {
        return new ControllerSettings(
                clusterId,
                staticConfigs,
                new BrokerSessionTimeouts(9_000, 1_500),
                Map.of(
                        "metadata.version", 33,
                        "eligible.leader.replicas.version", 1,
                        "group.version", 1,
                        "share.version", 2,
                        "streams.version", 1,
                        "transaction.version", 2),
                Map.of());
    }

    public int numPartitions() {
        return ReplicationKeys.NUM_PARTITIONS.in(staticConfigs);
    }

    /** Unlimited unless set: the process fills in the default, because only it knows its heap. */
    long brokerPartitionsMax() {
        return LimitKeys.PARTITIONS.in(staticConfigs, Long.MAX_VALUE);
    }

    int replicationFactor() {
        return ReplicationKeys.REPLICATION_FACTOR.in(staticConfigs);
    }

    public boolean autoLeaderRebalance() {
        return ReplicationKeys.AUTO_REBALANCE.in(staticConfigs);
    }

    /**
     * How long a broker must be in service before leaderships return to it. There is no periodic
     * check; where {@code leader.imbalance.check.interval.seconds} is shorter it counts instead.
     */
    long preferredElectionDelayMs() {
        return Math.min(PREFERRED_ELECTION_DELAY_MS, leaderImbalanceCheckMs());
    }

    private long leaderImbalanceCheckMs() {
        return TimeUnit.SECONDS.toMillis(ReplicationKeys.IMBALANCE_CHECK_SECONDS.in(staticConfigs));
    }

    int leaderImbalancePercent() {
        return ReplicationKeys.IMBALANCE_PERCENT.in(staticConfigs);
    }

    /** Nothing where the operator wants no delegation tokens. */
    public Optional<TokenSecret> tokenSecret() {
        return TokenSecret.of(SecurityKeys.TOKEN_SECRET.in(staticConfigs));
    }

    long tokenLifetimeMs() {
        return SecurityKeys.TOKEN_LIFETIME_MS.in(staticConfigs);
    }

    long tokenExpiryMs() {
        return SecurityKeys.TOKEN_EXPIRY_MS.in(staticConfigs);
    }

    /** How often expired tokens are looked for. */
    public long tokenCheckMs() {
        return SecurityKeys.TOKEN_CHECK_MS.in(staticConfigs);
    }
}
