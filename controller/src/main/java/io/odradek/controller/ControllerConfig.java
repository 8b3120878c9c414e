package io.odradek.controller;

import com.google.protobuf.ByteString;
import io.odradek.config.NodeKeys;
import io.odradek.controller.image.AccessImage.ScramCredential;
import io.odradek.controller.image.AccessImage.ScramUser;
import io.odradek.controller.image.ScramHash;
import io.odradek.controller.runtime.ForwardChecks;
import io.odradek.controller.state.context.BrokerSessionTimeouts;
import io.odradek.controller.state.context.ControllerSettings;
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
 * The configuration of one controller.
 *
 * @param clusterId the id that the directories were formatted with
 * @param listenHost bind address of the controller listener; empty for all interfaces
 * @param listenPort 0 for an ephemeral port
 * @param quorum the voters and this controller's identity in the quorum
 * @param metadataDir holds the metadata log and its space reserve, and nothing else
 * @param electionTimeoutMs {@code controller.quorum.election.timeout.ms}
 * @param sessionTimeouts session timeouts for brokers that have not reported their own to this controller
 * @param staticConfigs the node's static configs, by broker config name. They supply the defaults of topic
 *     configs ({@code min.insync.replicas}, {@code log.retention.hours} ...) and of new topics
 *     ({@code num.partitions}, {@code default.replication.factor}), and configure preferred leader election
 *     ({@code auto.leader.rebalance.enable}, {@code leader.imbalance.check.interval.seconds},
 *     {@code leader.imbalance.per.broker.percentage}), delegation tokens ({@code delegation.token.secret.key} ...)
 *     and the metadata log ({@code metadata.log.segment.bytes},
 *     {@code metadata.log.max.record.bytes.between.snapshots}, {@code metadata.log.max.snapshot.interval.ms},
 *     {@code metadata.max.retention.bytes}, {@code controller.quorum.fetch.timeout.ms}). Other keys are ignored.
 * @param users the SCRAM users that a new cluster starts with
 * @param imported a {@code MetadataBatch} to bootstrap the cluster from; empty unless it was imported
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

    /** By default, 1/5 of the bytes between two snapshots is retained for slightly lagging followers. */
    private static final int RETAINED_BYTES_DIVISOR = 5;

    public ControllerConfig {
        staticConfigs = Collections.unmodifiableMap(new TreeMap<>(staticConfigs));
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
        return new ControllerSettings(clusterId, staticConfigs, sessionTimeouts, features, credentials())
                .importing(imported);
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
