package io.odradek.config;

import static io.odradek.config.key.ConfigKey.ofBoolean;
import static io.odradek.config.key.ConfigKey.ofInt;
import static io.odradek.config.key.ConfigKey.ofLong;

import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigType;
import io.odradek.config.key.ValueRule;
import java.util.List;

/** The config keys of topic creation, replication and leader election. */
public final class ReplicationKeys {
    private ReplicationKeys() {}

    public static final ConfigKey<Boolean> AUTO_CREATE_TOPICS = ofBoolean(
            "auto.create.topics.enable",
            true,
            "Whether a topic is created automatically when a client first requests its metadata.");
    public static final ConfigKey<Integer> NUM_PARTITIONS =
            ofInt("num.partitions", 1, 1, "The default number of partitions of a new topic.");
    public static final ConfigKey<Integer> REPLICATION_FACTOR =
            ofInt("default.replication.factor", 1, 1, "The default replication factor of a new topic.");
    public static final ConfigKey<Integer> MIN_INSYNC = ofInt(
                    "min.insync.replicas",
                    1,
                    1,
                    "The minimum ISR size at which a partition accepts writes with acks=all.")
            .dynamic();
    public static final ConfigKey<Boolean> UNCLEAN_ELECTION = ofBoolean(
                    "unclean.leader.election.enable",
                    false,
                    "Whether a replica that may lack committed records can be elected leader as a last resort.")
            .dynamic();
    public static final ConfigKey<Boolean> AUTO_REBALANCE =
            ofBoolean("auto.leader.rebalance.enable", true, "Enables automatic preferred leader election.");
    public static final ConfigKey<Long> IMBALANCE_CHECK_SECONDS = ofLong(
            "leader.imbalance.check.interval.seconds",
            300,
            1,
            "How long a broker must be unfenced before it is elected preferred leader again; 5 s unless this is set."
                    + " There is no periodic check.");
    public static final ConfigKey<Integer> IMBALANCE_PERCENT = ofInt(
            "leader.imbalance.per.broker.percentage",
            10,
            0,
            "The percentage of a broker's preferred partitions that other brokers may lead before"
                    + " preferred leader election starts.");
    public static final ConfigKey<Integer> FENCING_BATCH_PARTITIONS = ofInt(
                    "broker.fencing.batch.partitions",
                    1_000,
                    1,
                    "How many idle partitions the controller moves off a failed broker at a time. Partitions that clients use"
                            + " move first, and all at once.")
            .with(ConfigKey.Trait.ODRADEK_ONLY);
    public static final ConfigKey<Boolean> DELETE_TOPIC =
            ofBoolean("delete.topic.enable", true, "Whether topics may be deleted.");
    public static final ConfigKey<Long> LAG_MS = ofLong(
            "replica.lag.time.max.ms", 30_000, 1, "How long a follower may lag before it is removed from the ISR.");
    public static final ConfigKey<Integer> FETCH_WAIT_MS = ofInt(
            "replica.fetch.wait.max.ms",
            500,
            0,
            "How long a leader holds a follower's fetch when there is no new data; up to 16 times as long"
                    + " while the leader is idle.");
    public static final ConfigKey<Integer> FETCH_MIN_BYTES = ofInt(
                    "replica.fetch.min.bytes", 1, 0, "a leader responds to a follower as soon as it has any data.")
            .withoutEffect();
    public static final ConfigKey<Integer> FETCH_BYTES =
            ofInt("replica.fetch.max.bytes", 1 << 20, 0, "The maximum bytes per partition in a follower's fetch.");
    public static final ConfigKey<Integer> FETCH_RESPONSE_BYTES = ofInt(
            "replica.fetch.response.max.bytes",
            10 << 20,
            0,
            "The maximum bytes in a follower's fetch, over all partitions.");
    public static final ConfigKey<Integer> FETCH_BACKOFF_MS = ofInt(
            "replica.fetch.backoff.ms",
            100,
            0,
            "Backoff of a follower after a fetch error for a partition. A leader change ends it early.");
    public static final ConfigKey<Integer> FETCHERS = ofInt(
                    "num.replica.fetchers",
                    4,
                    1,
                    "The connections over which a follower fetches from each leader, at most one per event loop. Fewer"
                            + " than event loops cost some CPU time, because records then change threads.")
            .dynamic();
    public static final ConfigKey<Integer> SOCKET_TIMEOUT_MS = ofInt(
            "replica.socket.timeout.ms",
            30_000,
            1,
            "How long a follower waits for a fetch response, beyond replica.fetch.wait.max.ms, before it"
                    + " reconnects.");
    public static final ConfigKey<Integer> RECEIVE_BUFFER = ofInt(
            "replica.socket.receive.buffer.bytes",
            -1,
            -1,
            "The socket receive buffer (SO_RCVBUF) of connections to other brokers; -1: auto-tuned by the OS.");
    public static final ConfigKey<Long> CHECKPOINT_MS = ofLong(
            "replica.high.watermark.checkpoint.interval.ms",
            5000,
            1,
            "How often a broker checkpoints the high watermarks of its partitions.");
    public static final ConfigKey<Integer> CLIENT_FETCH_BYTES =
            ofInt("fetch.max.bytes", 55 << 20, 1024, "The maximum bytes in a consumer's fetch response.");

    /** The rack-aware selector is the only one supported; empty means fetching from the leader. */
    public static final ConfigKey<String> SELECTOR = ConfigKey.key(
            "replica.selector.class",
            ConfigType.STRING,
            "",
            ValueRule.oneOf("", "org.apache.kafka.common.replica.RackAwareReplicaSelector"),
            "Whether consumers fetch from a replica in their own rack, or (if empty) from the leader.");

    public static final ConfigKey<Integer> FETCH_SESSIONS = ofInt(
            "max.incremental.fetch.session.cache.slots",
            1000,
            0,
            "The maximum number of incremental fetch sessions (KIP-227) that a broker keeps for" + " consumers.");
    public static final ConfigKey<Integer> DESCRIBED_PARTITIONS = ofInt(
            "max.request.partition.size.limit",
            2000,
            1,
            "The maximum number of partitions in a DescribeTopicPartitions response.");
    public static final ConfigKey<Integer> PRODUCER_EXPIRATION_MS = ofInt(
                    "producer.id.expiration.ms",
                    86_400_000,
                    1,
                    "How long the sequence numbers of an idle producer are retained.")
            .dynamic();

    public static final ConfigKey<Integer> PRODUCER_EXPIRATION_CHECK_MS = ofInt(
            "producer.id.expiration.check.interval.ms",
            600_000,
            1,
            "How often idle producers are expired. Every retention check expires them, too.");

    public static final ConfigKey<Long> LEADER_THROTTLED_RATE = ofLong(
                    "leader.replication.throttled.rate",
                    Long.MAX_VALUE,
                    0,
                    "Bytes per second that the broker sends, as a leader, to throttled replicas that"
                            + " are not in sync.")
            .dynamic()
            .with(ConfigKey.Trait.LISTED_WHEN_SET);
    public static final ConfigKey<Long> FOLLOWER_THROTTLED_RATE = ofLong(
                    "follower.replication.throttled.rate",
                    Long.MAX_VALUE,
                    0,
                    "Bytes per second that the broker fetches for its throttled replicas that are" + " not in sync.")
            .dynamic()
            .with(ConfigKey.Trait.LISTED_WHEN_SET);
    public static final ConfigKey<Integer> QUOTA_WINDOWS =
            ofInt("replication.quota.window.num", 11, 1, "The number of sample windows for the replication throttle.");
    public static final ConfigKey<Integer> QUOTA_WINDOW_SECONDS = ofInt(
            "replication.quota.window.size.seconds",
            1,
            1,
            "The length of each window of replication.quota.window.num. After an idle period, one"
                    + " window's quota can be used in a burst.");
    public static final ConfigKey<Long> MOVE_RATE = ofLong(
                    "replica.alter.log.dirs.io.max.bytes.per.second",
                    Long.MAX_VALUE,
                    0,
                    "Bytes per second that the broker copies between its log directories.")
            .dynamic()
            .with(ConfigKey.Trait.LISTED_WHEN_SET);
    public static final ConfigKey<Integer> MOVE_WINDOWS = ofInt(
            "alter.log.dirs.replication.quota.window.num",
            11,
            1,
            "The number of sample windows for the throttle on moves between log directories.");
    public static final ConfigKey<Integer> MOVE_WINDOW_SECONDS = ofInt(
            "alter.log.dirs.replication.quota.window.size.seconds",
            1,
            1,
            "The length of each window of alter.log.dirs.replication.quota.window.num.");

    static final List<ConfigKey<?>> ALL = List.of(
            AUTO_CREATE_TOPICS,
            NUM_PARTITIONS,
            REPLICATION_FACTOR,
            MIN_INSYNC,
            UNCLEAN_ELECTION,
            AUTO_REBALANCE,
            IMBALANCE_CHECK_SECONDS,
            IMBALANCE_PERCENT,
            FENCING_BATCH_PARTITIONS,
            DELETE_TOPIC,
            LAG_MS,
            FETCH_WAIT_MS,
            FETCH_MIN_BYTES,
            FETCH_BYTES,
            FETCH_RESPONSE_BYTES,
            FETCH_BACKOFF_MS,
            FETCHERS,
            SOCKET_TIMEOUT_MS,
            RECEIVE_BUFFER,
            CHECKPOINT_MS,
            CLIENT_FETCH_BYTES,
            SELECTOR,
            FETCH_SESSIONS,
            DESCRIBED_PARTITIONS,
            PRODUCER_EXPIRATION_MS,
            PRODUCER_EXPIRATION_CHECK_MS,
            LEADER_THROTTLED_RATE,
            FOLLOWER_THROTTLED_RATE,
            QUOTA_WINDOWS,
            QUOTA_WINDOW_SECONDS,
            MOVE_RATE,
            MOVE_WINDOWS,
            MOVE_WINDOW_SECONDS);
}
