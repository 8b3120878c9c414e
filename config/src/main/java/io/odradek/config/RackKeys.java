package io.odradek.config;

import io.odradek.common.rack.LeaderPreference;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigType;
import io.odradek.config.key.ValueRule;
import io.odradek.wire.api.CidrBlock;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The configs of a cluster in racks. */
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

    /** The clients of a subnet are in a rack. */
    public record Subnet(String range, CidrBlock block, String rack) {
        private static final String FORMAT = "a list of SUBNET=RACK, such as 10.0.0.0/20=a,10.0.16.0/20=b";

        private static List<Subnet> parseAll(String text) {
            return Stream.of(text.split(",", -1))
                    .filter(entry -> !entry.isBlank())
                    .map(Subnet::parse)
                    .toList();
        }

        private static Subnet parse(String entry) {
            String[] parts = entry.split("=", 2);
            String range = parts[0].strip();
            if (parts.length < 2 || parts[1].isBlank() || !CidrBlock.isRange(range)) {
                throw new IllegalArgumentException("It must be " + FORMAT + ".");
            }
            return new Subnet(range, CidrBlock.parse(range), parts[1].strip());
        }

        @Override
        public String toString() {
            return range + "=" + rack;
        }
    }

    public static final ConfigKey<List<Subnet>> CLIENT_SUBNETS = ConfigKey.key(
                    "client.rack.subnets",
                    ConfigType.LIST,
                    "",
                    new ValueRule<List<Subnet>>(
                            Subnet.FORMAT,
                            Subnet::parseAll,
                            subnets -> subnets.stream().map(Subnet::toString).collect(Collectors.joining(","))),
                    "The racks of clients that name none, by which odradek_rack_bytes_total counts their traffic. The first match applies.")
            .with(ConfigKey.Trait.ODRADEK_ONLY);

    /** Each is a topic config, and a cluster-wide default of the same name. */
    public static final List<ConfigKey<?>> RULES = List.of(MIN_INSYNC, FALLBACK, LEADERS);

    static final List<ConfigKey<?>> ALL = List.of(MIN_INSYNC, FALLBACK, LEADERS, CLIENT_SUBNETS);

    private static final List<String> RULE_NAMES =
            RULES.stream().map(ConfigKey::name).toList();

    public static boolean isRule(String name) {
        return RULE_NAMES.contains(name);
    }

    /** Whether one of the {@link #RULES} has another value than its default. */
    public static boolean anyIn(Map<String, String> configs) {
        return !rulesIn(configs).isEmpty();
    }

    /** The {@link #RULES} that have a valid value other than their default, normalized. */
    public static SortedMap<String, String> rulesIn(Map<String, String> configs) {
        SortedMap<String, String> rules = new TreeMap<>();
        for (ConfigKey<?> key : RULES) {
            String text = configs.get(key.name());
            if (text != null && key.problem(text).isEmpty() && !key.parse(text).equals(key.byDefault())) {
                rules.put(key.name(), key.normalize(text));
            }
        }
        return rules;
    }

    private static <T> ConfigKey<T> own(ConfigKey<T> key) {
        return key.dynamic().with(ConfigKey.Trait.ODRADEK_ONLY);
    }
}
