package io.odradek.controller.state.context;

import com.google.protobuf.ByteString;
import io.odradek.config.LimitKeys;
import io.odradek.config.NodeKeys;
import io.odradek.config.ReplicationKeys;
import io.odradek.config.security.SecurityKeys;
import io.odradek.controller.image.AccessImage.ScramCredential;
import io.odradek.controller.image.AccessImage.ScramUser;
import io.odradek.controller.image.secret.TokenSecret;
import io.odradek.wire.api.ClusterLevel;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The static settings that the controller's decisions depend on.
 *
 * @param staticConfigs the node's static configs by broker config name ({@code min.insync.replicas},
 *     {@code num.partitions}, {@code log.retention.hours} ...); absent keys have Apache Kafka's defaults
 * @param sessionTimeouts session timeouts for a broker that has not reported its own
 * @param features the feature levels of a new cluster
 * @param users the SCRAM credentials of a new cluster
 * @param batchBytes the size at which a multi-batch command starts its next batch; far below the Raft entry limit
 * @param imported a {@code MetadataBatch} to bootstrap the cluster from; empty unless it was imported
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

    /** A request for more partitions is rejected. */
    public static final int PARTITIONS_PER_REQUEST_MAX = 10_000;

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
                        "metadata.version",
                        33,
                        "eligible.leader.replicas.version",
                        1,
                        "group.version",
                        1,
                        "share.version",
                        2,
                        ClusterLevel.FEATURE,
                        ClusterLevel.LATEST,
                        "streams.version",
                        1,
                        "transaction.version",
                        2),
                Map.of());
    }

    public int numPartitions() {
        return ReplicationKeys.NUM_PARTITIONS.in(staticConfigs);
    }

    /** Unlimited unless set: the process fills in the default, because only it knows its heap. */
    public long brokerPartitionsMax() {
        return LimitKeys.PARTITIONS.in(staticConfigs, Long.MAX_VALUE);
    }

    public int replicationFactor() {
        return ReplicationKeys.REPLICATION_FACTOR.in(staticConfigs);
    }

    /** This node's {@code broker.rack}; empty if it has none. */
    public String rack() {
        return staticConfigs.getOrDefault(NodeKeys.RACK.name(), "");
    }

    public int fencingBatchPartitions() {
        return ReplicationKeys.FENCING_BATCH_PARTITIONS.in(staticConfigs);
    }

    public boolean autoLeaderRebalance() {
        return ReplicationKeys.AUTO_REBALANCE.in(staticConfigs);
    }

    /**
     * How long a broker must be unfenced before preferred leader election considers it: 5 s, or
     * {@code leader.imbalance.check.interval.seconds} if that is set. There is no periodic check.
     */
    public long preferredElectionDelayMs() {
        return staticConfigs.containsKey(ReplicationKeys.IMBALANCE_CHECK_SECONDS.name())
                ? TimeUnit.SECONDS.toMillis(ReplicationKeys.IMBALANCE_CHECK_SECONDS.in(staticConfigs))
                : PREFERRED_ELECTION_DELAY_MS;
    }

    public int leaderImbalancePercent() {
        return ReplicationKeys.IMBALANCE_PERCENT.in(staticConfigs);
    }

    /** Empty if delegation tokens are disabled. */
    public Optional<TokenSecret> tokenSecret() {
        return TokenSecret.of(SecurityKeys.TOKEN_SECRET.in(staticConfigs));
    }

    public long tokenLifetimeMs() {
        return SecurityKeys.TOKEN_LIFETIME_MS.in(staticConfigs);
    }

    public long tokenExpiryMs() {
        return SecurityKeys.TOKEN_EXPIRY_MS.in(staticConfigs);
    }

    /** The interval between checks for expired tokens. */
    public long tokenCheckMs() {
        return SecurityKeys.TOKEN_CHECK_MS.in(staticConfigs);
    }
}
