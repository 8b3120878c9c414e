package io.odradek.config;

import io.odradek.common.rack.LeaderPreference;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigType;
import io.odradek.config.key.ValueRule;
import java.util.List;
import java.util.Map;

/** The rules for racks. Each is a topic config, and a cluster-wide default of the same name. */
public final class RackKeys {
    private RackKeys() {}

    public static final ConfigKey<Integer> MIN_INSYNC = own(ConfigKey.ofInt(
            "min.insync.racks",
            1,
            1,
            "The minimum number of racks with an in-sync replica at which a partition accepts writes with acks=all."));

    public static final ConfigKey<Boolean> FALLBACK = own(
            ConfigKey.ofBoolean(
                    "min.insync.racks.fallback",
                    false,
                    "Whether writes continue with fewer racks than min.insync.racks while the controller has found a whole rack down or cut off."));

    public static final ConfigKey<LeaderPreference> LEADERS = own(
            ConfigKey.key(
                    "leaders.preference",
                    ConfigType.STRING,
                    "none",
                    new ValueRule<>(LeaderPreference.FORMAT, LeaderPreference::parse, LeaderPreference::toString),
                    "The racks in which leaders should be: spread over racks, or in the first of ordered_racks that has an in-sync replica."));

    public static final List<ConfigKey<?>> ALL = List.of(MIN_INSYNC, FALLBACK, LEADERS);

    /** Whether one of these keys has another value than its default. */
    public static boolean anyIn(Map<String, String> configs) {
        return ALL.stream()
                .anyMatch(key ->
                        configs.containsKey(key.name()) && !key.in(configs).equals(key.byDefault()));
    }

    private static <T> ConfigKey<T> own(ConfigKey<T> key) {
        return key.dynamic().critical().with(ConfigKey.Trait.ODRADEK_ONLY);
    }
}
