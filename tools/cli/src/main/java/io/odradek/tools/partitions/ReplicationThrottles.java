package io.odradek.tools.partitions;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** Sets and removes the replication throttle configs of a reassignment (KIP-73). */
public final class ReplicationThrottles {
    public static final List<String> RATES =
            List.of("leader.replication.throttled.rate", "follower.replication.throttled.rate");
    public static final String LEADERS = "leader.replication.throttled.replicas";
    public static final String FOLLOWERS = "follower.replication.throttled.replicas";

    private static final String LOG_DIR_RATE = "replica.alter.log.dirs.io.max.bytes.per.second";

    private final Admin admin;

    public ReplicationThrottles(Admin admin) {
        this.admin = admin;
    }

    /** Whether this is one of the four replication throttle configs. */
    public static boolean isKey(String name) {
        return RATES.contains(name) || name.equals(LEADERS) || name.equals(FOLLOWERS);
    }

    /** Call it before starting the reassignment, so that the throttle applies from the first byte. */
    public void set(ThrottlePlan plan, long bytesPerSecond) throws ExecutionException, InterruptedException {
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        plan.leaders().forEach((topic, pairs) -> add(changes, topic, LEADERS, pairs));
        plan.followers().forEach((topic, pairs) -> add(changes, topic, FOLLOWERS, pairs));
        for (int broker : plan.brokers()) {
            changes.put(broker(broker), ops(RATES, _ -> Long.toString(bytesPerSecond), AlterConfigOp.OpType.SET));
        }
        if (!changes.isEmpty()) {
            admin.incrementalAlterConfigs(changes).all().get();
        }
    }

    /** Throttles the moves between each broker's log directories. */
    void setForLogDirs(Collection<Integer> brokers, long bytesPerSecond)
            throws ExecutionException, InterruptedException {
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        for (int broker : brokers) {
            changes.put(
                    broker(broker),
                    ops(List.of(LOG_DIR_RATE), _ -> Long.toString(bytesPerSecond), AlterConfigOp.OpType.SET));
        }
        admin.incrementalAlterConfigs(changes).all().get();
    }

    public void clear(Collection<Integer> brokers, Collection<String> topics)
            throws ExecutionException, InterruptedException {
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        List<String> rates =
                Stream.concat(RATES.stream(), Stream.of(LOG_DIR_RATE)).toList();
        for (int broker : brokers) {
            changes.put(broker(broker), ops(rates, _ -> null, AlterConfigOp.OpType.DELETE));
        }
        for (String topic : topics) {
            changes.put(
                    new ConfigResource(ConfigResource.Type.TOPIC, topic),
                    ops(List.of(LEADERS, FOLLOWERS), _ -> null, AlterConfigOp.OpType.DELETE));
        }
        admin.incrementalAlterConfigs(changes).all().get();
    }

    private static void add(
            Map<ConfigResource, Collection<AlterConfigOp>> changes, String topic, String key, Set<String> pairs) {
        changes.merge(
                new ConfigResource(ConfigResource.Type.TOPIC, topic),
                ops(List.of(key), _ -> String.join(",", pairs), AlterConfigOp.OpType.SET),
                (a, b) -> Stream.concat(a.stream(), b.stream()).toList());
    }

    public static ConfigResource broker(int id) {
        return new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(id));
    }

    private static Collection<AlterConfigOp> ops(
            List<String> keys, Function<String, @Nullable String> value, AlterConfigOp.OpType type) {
        return keys.stream()
                .map(key -> new AlterConfigOp(new ConfigEntry(key, value.apply(key)), type))
                .toList();
    }
}
