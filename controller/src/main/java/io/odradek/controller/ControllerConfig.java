package io.odradek.controller;

import com.google.protobuf.ByteString;
import io.odradek.controller.image.AccessImage.ScramCredential;
import io.odradek.controller.image.AccessImage.ScramUser;
import io.odradek.controller.image.ScramHash;
import io.odradek.controller.image.config.NodeKeys;
import io.odradek.controller.runtime.ForwardChecks;
import io.odradek.controller.state.ControllerSettings;
import io.odradek.controller.state.BrokerSessionTimeouts;
import io.odradek.log.dir.InitialFeatures;
import io.odradek.log.dir.InitialUsers;
import io.odradek.raft.RaftConfig;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * How one controller runs.
 *
 * @param clusterId as the directories were formatted
 * @param listenHost of the controller listener; empty for every address
 * @param listenPort 0 for any that is free
 * @param quorum its place among the controllers
 * @param metadataDir holds the metadata log and nothing else
 * @param electionTimeoutMs {@code controller.quorum.election.timeout.ms}
 * @param sessionTimeouts how long brokers may be silent that have not told this controller
 * @param staticConfigs the process's own configs, by broker name; they are the defaults of topic
 *     configs ({@code min.insync.replicas}, {@code log.retention.hours} ...) and of new topics
 *     ({@code num.partitions}, {@code default.replication.factor}), and steer {@code
 *     auto.leader.rebalance.enable}, {@code leader.imbalance.check.interval.seconds} and {@code
 *     leader.imbalance.per.broker.percentage}, delegation tokens ({@code
 *     delegation.token.secret.key} ...), and the metadata log: {@code metadata.log.segment.bytes},
 *     {@code metadata.log.max.record.bytes.between.snapshots} and {@code
 *     metadata.log.max.snapshot.interval.ms}, {@code metadata.max.retention.bytes} and {@code
 *     controller.quorum.fetch.timeout.ms}; other keys are ignored
 * @param users who may authenticate by SCRAM when the cluster begins
 * @param imported a {@code MetadataBatch} that the cluster begins with; empty unless it was imported
 * @param initialFeatures the feature levels that a new cluster has instead of the defaults
 * @param checks the authorizer and the policies for forwarded requests
 */
public record ControllerConfig(
        int nodeId,
        String clusterId,
        String listenHost,
        int listenPort,
        QuorumConfig quorum,
        Path metadataDir,
        long electionTimeoutMs,
        BrokerSessionTimeouts sessionTimeouts,
        Map<String, String> staticConfigs,
        InitialUsers users,
        ByteString imported,
        InitialFeatures initialFeatures,
        ForwardChecks checks) {

    /** For followers that lag a little: this part of what lies between two snapshots. */
    private static final int RETAINED_BYTES_DIVISOR = 5;

    public ControllerConfig {
        staticConfigs = Collections.unmodifiableMap(new TreeMap<>(staticConfigs));
    }

    /** Without an authorizer or policies. */
    public ControllerConfig(
            int nodeId,
            String clusterId,
            String listenHost,
            int listenPort,
            QuorumConfig quorum,
            Path metadataDir,
            long electionTimeoutMs,
            BrokerSessionTimeouts sessionTimeouts,
            Map<String, String> staticConfigs,
            InitialUsers users,
            ByteString imported,
            InitialFeatures initialFeatures) {
        this(
                nodeId,
                clusterId,
                listenHost,
                listenPort,
                quorum,
                metadataDir,
                electionTimeoutMs,
                sessionTimeouts,
                staticConfigs,
                users,
                imported,
                initialFeatures,
                ForwardChecks.NONE);
    }

    /** With the default feature levels. */
    public ControllerConfig(
            int nodeId,
            String clusterId,
            String listenHost,
            int listenPort,
            QuorumConfig quorum,
            Path metadataDir,
            long electionTimeoutMs,
            BrokerSessionTimeouts sessionTimeouts,
            Map<String, String> staticConfigs,
            InitialUsers users,
            ByteString imported) {
        this(
                nodeId,
                clusterId,
                listenHost,
                listenPort,
                quorum,
                metadataDir,
                electionTimeoutMs,
                sessionTimeouts,
                staticConfigs,
                users,
                imported,
                InitialFeatures.NONE);
    }

    /** Of a cluster that was not imported. */
    public ControllerConfig(
            int nodeId,
            String clusterId,
            String listenHost,
            int listenPort,
            QuorumConfig quorum,
            Path metadataDir,
            long electionTimeoutMs,
            BrokerSessionTimeouts sessionTimeouts,
            Map<String, String> staticConfigs,
            InitialUsers users) {
        this(
                nodeId,
                clusterId,
                listenHost,
                listenPort,
                quorum,
                metadataDir,
                electionTimeoutMs,
                sessionTimeouts,
                staticConfigs,
                users,
                ByteString.EMPTY);
    }

    RaftConfig raft() {
        RaftConfig raft = quorum.dynamic()
                ? RaftConfig.dynamic(nodeId, quorum.directoryId(), quorum.voters(), metadataDir)
                : RaftConfig.of(nodeId, quorum.voters(), metadataDir);
        int fetchTimeoutMs = staticConfigs.containsKey(NodeKeys.FETCH_TIMEOUT_MS.name())
                ? NodeKeys.FETCH_TIMEOUT_MS.in(staticConfigs)
                : 0;
        return raft.withElectionTimeoutMs(Math.max(electionTimeoutMs, fetchTimeoutMs))
                .withLimits(
                        RaftConfig.Limits.DEFAULT.withSegmentBytes(NodeKeys.METADATA_SEGMENT_BYTES.in(staticConfigs)))
                .withSnapshots(snapshots());
    }

    private RaftConfig.Snapshots snapshots() {
        long bytes = NodeKeys.SNAPSHOT_BYTES.in(staticConfigs);
        long ageMs = NodeKeys.SNAPSHOT_MS.in(staticConfigs);
        long retained = staticConfigs.containsKey(NodeKeys.METADATA_RETENTION_BYTES.name())
                ? NodeKeys.METADATA_RETENTION_BYTES.in(staticConfigs)
                : -1;
        return new RaftConfig.Snapshots(
                bytes,
                ageMs == 0 ? RaftConfig.Snapshots.NEVER_MS : ageMs,
                retained < 0 ? bytes / RETAINED_BYTES_DIVISOR : retained);
    }

    ControllerSettings settings() {
        ControllerSettings defaults = ControllerSettings.of(clusterId, staticConfigs);
        Map<String, Integer> features = new HashMap<>(defaults.features());
        features.replaceAll(
                (name, newest) -> Math.min(newest, initialFeatures.levels().getOrDefault(name, newest)));
        if (quorum.dynamic()) {
            features.put("kraft.version", 1);
        }
        return new ControllerSettings(clusterId, staticConfigs, sessionTimeouts, features, credentials()).importing(imported);
    }

    private Map<ScramUser, ScramCredential> credentials() {
        Map<ScramUser, ScramCredential> credentials = new HashMap<>();
        for (InitialUsers.User user : users.users()) {
            credentials.put(
                    ScramHash.ofMechanism(user.mechanism()).user(user.name()),
                    new ScramCredential(
                            bytes(user.salt()), bytes(user.storedKey()), bytes(user.serverKey()), user.iterations()));
        }
        return credentials;
    }

    private static ByteString bytes(String base64) {
        return ByteString.copyFrom(Base64.getDecoder().decode(base64));
    }
}
