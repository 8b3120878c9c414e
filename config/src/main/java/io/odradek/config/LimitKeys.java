package io.odradek.config;

import io.odradek.config.key.ConfigKey;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Limits on the state that clients create. Their defaults are derived from the heap. */
public final class LimitKeys {
    /** The heap that a node needs before it holds any state. */
    private static final long BASE_HEAP_BYTES = 16 << 20;

    private LimitKeys() {}

    /** A key that defaults to the usable heap divided by {@code heapDivisor}. */
    public record Limit(ConfigKey<Long> key, int heapDivisor) {
        public long in(Map<String, String> properties, long heapBytes) {
            long usable = Math.max(heapBytes - BASE_HEAP_BYTES, heapBytes / 4);
            return key.byDefault(Long.toString(usable / heapDivisor)).in(properties);
        }
    }

    public static final Limit GROUPS = bytes("group.coordinator.state.max.bytes", 8, "groups and committed offsets");
    public static final Limit MEMBERS = bytes("group.coordinator.members.max.bytes", 12, "group members");
    public static final Limit TRANSACTIONS = bytes("transaction.coordinator.state.max.bytes", 24, "transactional ids");
    public static final Limit SHARES = bytes("share.coordinator.state.max.bytes", 32, "share partitions");
    public static final Limit PRODUCERS = bytes("producer.state.max.bytes", 8, "the producer ids of all replicas");
    public static final Limit SCHEMAS = bytes("schema.registry.state.max.bytes", 8, "the schema registry's contents");
    public static final Limit PARTITIONS = limit(
            "max.broker.partitions",
            20 << 10,
            "The maximum number of replicas that the controller assigns to one broker. If unset, one per"
                    + " 20 KiB of the controller's heap.");

    static final List<ConfigKey<?>> ALL = List.of(
            GROUPS.key(),
            MEMBERS.key(),
            TRANSACTIONS.key(),
            SHARES.key(),
            PRODUCERS.key(),
            SCHEMAS.key(),
            PARTITIONS.key());

    /** The static configs of a controller with that heap: {@code properties}, with the partition limit filled in. */
    public static Map<String, String> withPartitionLimit(Map<String, String> properties, long heapBytes) {
        Map<String, String> configs = new TreeMap<>(properties);
        configs.put(PARTITIONS.key().name(), Long.toString(PARTITIONS.in(properties, heapBytes)));
        return configs;
    }

    private static Limit bytes(String name, int heapDivisor, String state) {
        return limit(
                name,
                heapDivisor,
                "The maximum heap that a broker uses for %s. If unset, 1/%d of the heap."
                        .formatted(state, heapDivisor));
    }

    private static Limit limit(String name, int heapDivisor, String doc) {
        return new Limit(ConfigKey.ofOptionalLong(name, 1, doc).with(ConfigKey.Trait.ODRADEK_ONLY), heapDivisor);
    }
}
