package io.odradek.config;

import io.odradek.config.key.ConfigKey;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The keys that control how long deleted topics can be restored. */
public final class DeletedTopicKeys {
    public static final ConfigKey<Long> RETENTION_MS = ConfigKey.ofOptionalLong(
                    "deleted.topic.retention.ms",
                    0,
                    "How long a deleted topic can be restored; 0 removes its data immediately. Set it on the"
                            + " controllers, or cluster-wide with kafka-configs.sh. If unset,"
                            + " deleted.topic.initial.retention.ms applies.")
            .dynamic()
            .with(ConfigKey.Trait.ODRADEK_ONLY);
    public static final ConfigKey<Long> INITIAL_RETENTION_MS = ConfigKey.ofLong(
                    "deleted.topic.initial.retention.ms",
                    24 * 60 * 60 * 1000,
                    0,
                    "The default of deleted.topic.retention.ms for a new cluster. The first active controller stores"
                            + " it in the metadata; it has no effect on an existing or imported cluster.")
            .with(ConfigKey.Trait.ODRADEK_ONLY);
    public static final ConfigKey<Long> MIN_FREE_BYTES = ConfigKey.ofOptionalLong(
                    "deleted.topic.min.free.bytes",
                    0,
                    "While a log directory has less free space, the broker purges the replicas of deleted topics in"
                            + " it, oldest first. If unset, 10 % of the file system, and at most 10 GiB.")
            .dynamic()
            .with(ConfigKey.Trait.ODRADEK_ONLY);
    public static final ConfigKey<Long> MAX_PARTITIONS = ConfigKey.ofLong(
                    "deleted.topic.max.partitions",
                    50_000,
                    1,
                    "The maximum number of partitions of all deleted topics. Above it, the controller purges the"
                            + " topics that were deleted first.")
            .with(ConfigKey.Trait.ODRADEK_ONLY);

    static final List<ConfigKey<?>> ALL = List.of(RETENTION_MS, INITIAL_RETENTION_MS, MIN_FREE_BYTES, MAX_PARTITIONS);

    private DeletedTopicKeys() {}

    /** The value of {@link #RETENTION_MS} in {@code configs}, if they have a valid one. */
    public static OptionalLong retentionMsIn(Map<String, String> configs) {
        @Nullable String text = configs.get(RETENTION_MS.name());
        return text == null || RETENTION_MS.problem(text).isPresent()
                ? OptionalLong.empty()
                : OptionalLong.of(RETENTION_MS.parse(text));
    }
}
