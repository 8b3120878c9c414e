package io.odradek.config;

import static io.odradek.config.key.ConfigKey.key;
import static io.odradek.config.key.ConfigKey.ofBoolean;
import static io.odradek.config.key.ConfigKey.ofInt;
import static io.odradek.config.key.ConfigKey.ofLong;
import static io.odradek.config.key.ConfigKey.ofString;

import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigType;
import io.odradek.config.key.ValueRule;
import java.util.List;

/** The config keys of a node's identity and roles, the controller quorum, broker sessions and the metadata log. */
public final class NodeKeys {
    private NodeKeys() {}

    public static final ConfigKey<List<String>> ROLES = key(
            "process.roles",
            ConfigType.LIST,
            null,
            ValueRule.someOf("broker", "controller"),
            "broker, controller, or both.");
    public static final ConfigKey<Integer> NODE_ID = key(
            "node.id",
            ConfigType.INT,
            null,
            ValueRule.integer(0, Integer.MAX_VALUE),
            "The node id, unique in the cluster.");
    public static final ConfigKey<Integer> BROKER_ID =
            ofInt("broker.id", -1, -1, "The old name of node.id; the two must be equal if both are set.");
    public static final ConfigKey<Boolean> FORMAT_NEW_NODE = ofBoolean(
            "format.new.node",
            false,
            "Odradek's own: kafka-server-start.sh formats a new single-node cluster if log.dirs is /tmp/odradek-combined-logs, as in the shipped"
                    + " file, and that directory is empty. It formats no other directory, because that may be a disk that is not mounted.");
    public static final ConfigKey<List<String>> CONFIG_PROVIDERS = key(
            "config.providers",
            ConfigType.LIST,
            "",
            ValueRule.list(),
            "Names of the providers that resolve ${NAME:...} in server.properties. config.providers.NAME.class is Apache Kafka's EnvVarConfigProvider, FileConfigProvider or DirectoryConfigProvider.");
    public static final ConfigKey<String> RACK =
            ofString("broker.rack", null, "The broker's rack; the replicas of a partition are spread across racks.");
    public static final ConfigKey<List<QuorumVoter>> QUORUM_VOTERS = key(
            "controller.quorum.voters",
            ConfigType.LIST,
            "",
            ValueRule.list("a list of id@host:port", QuorumVoter::parse),
            "The voters of a static quorum, as id@host:port of their controller listeners.");
    public static final ConfigKey<List<HostPort>> QUORUM_BOOTSTRAP = key(
            "controller.quorum.bootstrap.servers",
            ConfigType.LIST,
            "",
            ValueRule.list("a list of host:port", HostPort::parse),
            "The controllers that a node contacts first to discover a dynamic quorum, as host:port.");
    public static final ConfigKey<Boolean> QUORUM_AUTO_JOIN = ofBoolean(
            "controller.quorum.auto.join.enable",
            false,
            "Whether a controller that is an observer automatically becomes a voter.");
    public static final ConfigKey<List<String>> CONTROLLER_LISTENERS = key(
            "controller.listener.names",
            ConfigType.LIST,
            null,
            ValueRule.list(),
            "The names of the controller listeners.");
    public static final ConfigKey<Integer> ELECTION_TIMEOUT_MS = ofInt(
            "controller.quorum.election.timeout.ms",
            1000,
            50,
            "How long followers wait without hearing from the active controller before they start an election.");
    public static final ConfigKey<Integer> FETCH_TIMEOUT_MS = ofInt(
            "controller.quorum.fetch.timeout.ms",
            1000,
            0,
            "Replaces controller.quorum.election.timeout.ms if set to a larger value: elections use a"
                    + " single timer.");
    public static final ConfigKey<Integer> QUORUM_REQUEST_TIMEOUT_MS = ofInt(
            "controller.quorum.request.timeout.ms",
            2000,
            1,
            "The timeout for a request to a controller, after which another controller is tried.");
    public static final ConfigKey<Integer> QUORUM_BACKOFF_MS = ofInt(
                    "controller.quorum.retry.backoff.ms",
                    20,
                    1,
                    "The backoff before a request to a controller is retried.")
            .roundedUp(0, 1);
    public static final ConfigKey<Integer> SESSION_TIMEOUT_MS = ofInt(
            "broker.session.timeout.ms",
            9000,
            100,
            "How long a broker may miss heartbeats before it is fenced. A broker whose process dies is"
                    + " fenced immediately.");
    public static final ConfigKey<Integer> HEARTBEAT_MS = ofInt(
            "broker.heartbeat.interval.ms",
            300,
            10,
            "How often a broker sends a heartbeat to the active controller (2000 in" + " Apache Kafka).");
    public static final ConfigKey<Integer> SUSPECT_TIMEOUT_MS = ofInt(
            "broker.suspect.timeout.ms",
            1500,
            100,
            "Odradek's own: how long a broker may miss heartbeats before it is fenced, if another broker cannot reach it either, or most"
                    + " other brokers' heartbeats arrive on time; at least 4 times broker.heartbeat.interval.ms. It"
                    + " detects a frozen host sooner than broker.session.timeout.ms.");

    public static final ConfigKey<Integer> SLOW_FSYNC_MS = ofInt(
            "broker.slow.fsync.ms",
            500,
            0,
            "Odradek's own: a broker is demoted if its fsync latency stays at or above this for 3 s and"
                    + " is 4 times that of most other brokers. A demoted broker gives up leadership and leaves ISRs"
                    + " where other replicas suffice. A full disk or broken links to other brokers also cause"
                    + " demotion. 0 exempts this broker from all demotion.");
    public static final ConfigKey<Integer> REGISTRATION_TIMEOUT_MS = ofInt(
            "initial.broker.registration.timeout.ms",
            60_000,
            1,
            "How long a starting broker tries to register with a controller before it exits.");
    public static final ConfigKey<Long> STARTUP_MS = ofLong(
            "server.max.startup.time.ms",
            Long.MAX_VALUE,
            0,
            "How long a broker may wait to be unfenced after it has recovered its logs, before it exits.");
    public static final ConfigKey<Boolean> CONTROLLED_SHUTDOWN = ofBoolean(
            "controlled.shutdown.enable",
            true,
            "Whether a broker moves leadership to other replicas before it shuts down.");
    public static final ConfigKey<String> METADATA_DIR = ofString(
            "metadata.log.dir",
            null,
            "The directory of a controller's metadata log; by default the first log directory.");
    public static final ConfigKey<Long> SNAPSHOT_BYTES = ofLong(
            "metadata.log.max.record.bytes.between.snapshots",
            20 << 20,
            1,
            "The number of metadata log bytes after which a controller writes a snapshot.");
    public static final ConfigKey<Long> SNAPSHOT_MS = ofLong(
            "metadata.log.max.snapshot.interval.ms",
            3_600_000,
            0,
            "The time after which a controller writes a metadata snapshot; 0: by size only.");
    public static final ConfigKey<Integer> METADATA_SEGMENT_BYTES = ofInt(
            "metadata.log.segment.bytes", 16 << 20, 1024, "The size at which a segment of the metadata log is rolled.");
    public static final ConfigKey<Long> METADATA_RETENTION_BYTES = ConfigKey.ofOptionalLong(
                    "metadata.max.retention.bytes",
                    -1,
                    "Size to which the metadata log is trimmed after a snapshot, in whole segments and"
                            + " never past the previous snapshot. Unset or -1: 20 % of"
                            + " metadata.log.max.record.bytes.between.snapshots.")
            .roundedUpTo(-1);
    public static final ConfigKey<Boolean> CONTROLLER_ALLOWS_PLAINTEXT = ofBoolean(
            "controller.listener.allow.plaintext",
            false,
            "Odradek's own, for migrating a running cluster to TLS: an SSL controller listener also"
                    + " accepts plaintext connections, and gives every peer full permissions.");

    static final List<ConfigKey<?>> ALL = List.of(
            ROLES,
            NODE_ID,
            BROKER_ID,
            FORMAT_NEW_NODE,
            CONFIG_PROVIDERS,
            RACK,
            QUORUM_VOTERS,
            QUORUM_BOOTSTRAP,
            QUORUM_AUTO_JOIN,
            CONTROLLER_LISTENERS,
            CONTROLLER_ALLOWS_PLAINTEXT,
            ELECTION_TIMEOUT_MS,
            FETCH_TIMEOUT_MS,
            QUORUM_REQUEST_TIMEOUT_MS,
            QUORUM_BACKOFF_MS,
            SESSION_TIMEOUT_MS,
            SUSPECT_TIMEOUT_MS,
            SLOW_FSYNC_MS,
            HEARTBEAT_MS,
            REGISTRATION_TIMEOUT_MS,
            STARTUP_MS,
            CONTROLLED_SHUTDOWN,
            METADATA_DIR,
            SNAPSHOT_BYTES,
            SNAPSHOT_MS,
            METADATA_SEGMENT_BYTES,
            METADATA_RETENTION_BYTES);
}
