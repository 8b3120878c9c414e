package io.odradek.sim;

import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * The rack rules of a simulated cluster.
 *
 * @param leaders a value of {@code leaders.preference}
 */
record ZoneRules(int minRacks, boolean fallback, String leaders) {
    static final ZoneRules NONE = new ZoneRules(1, false, "none");

    static ZoneRules draw(RandomGenerator random) {
        int minRacks = 1 + random.nextInt(2);
        String[] preferences = {"none", "none", "racks:b", "racks:a,b", "ordered_racks:b,a"};
        return new ZoneRules(
                minRacks, minRacks > 1 && random.nextBoolean(), preferences[random.nextInt(preferences.length)]);
    }

    /** Whether an acknowledged record survives the loss of any one rack at any time. */
    boolean survivesLossOfRack() {
        return minRacks > 1 && !fallback;
    }

    Map<String, String> properties() {
        return Map.of(
                "min.insync.racks",
                String.valueOf(minRacks),
                "min.insync.racks.fallback",
                String.valueOf(fallback),
                "leaders.preference",
                leaders);
    }
}
