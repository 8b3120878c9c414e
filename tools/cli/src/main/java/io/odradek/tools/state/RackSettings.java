package io.odradek.tools.state;

import io.odradek.common.rack.IsrRequirement;
import io.odradek.common.rack.LeaderPreference;
import java.util.Map;
import java.util.Set;

/**
 * A topic's rack rules. A topic's description has only those that it sets itself, so the others are taken from a broker's.
 *
 * @param fallback {@code min.insync.racks.fallback}
 */
public record RackSettings(IsrRequirement isr, boolean fallback, LeaderPreference leaders) {
    private static final String MIN_REPLICAS = "min.insync.replicas";
    private static final String MIN_RACKS = "min.insync.racks";
    private static final String FALLBACK = "min.insync.racks.fallback";
    private static final String LEADERS = "leaders.preference";

    /** The topic configs that {@link #of} reads. */
    public static final Set<String> KEYS = Set.of(MIN_REPLICAS, MIN_RACKS, FALLBACK, LEADERS);

    public static RackSettings of(ConfigView topic, ConfigView broker) {
        ConfigView effective = new ConfigView(
                        Map.of(
                                MIN_RACKS,
                                broker.text(MIN_RACKS),
                                FALLBACK,
                                broker.text(FALLBACK),
                                LEADERS,
                                broker.text(LEADERS)),
                        Set.of())
                .with(topic.values());
        return new RackSettings(
                new IsrRequirement((int) effective.number(MIN_REPLICAS, 1), (int) effective.number(MIN_RACKS, 1)),
                Boolean.parseBoolean(effective.text(FALLBACK)),
                LeaderPreference.parse(effective.text(LEADERS)));
    }
}
