package io.odradek.sim.tier;

import io.odradek.log.io.SimObjectStore.Fault;
import io.odradek.sim.client.TierSwitch;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * How a run uses tiered storage. It is drawn from a random stream of its own, so it does not affect untiered seeds.
 *
 * @param properties the nodes' configs; empty if the run has no object store
 * @param latencyMsMax of a request to the store
 * @param faultRates the fraction of all requests that each fault hits
 * @param outages the weight of store outages among the other faults
 * @param damage whether the run has {@link FragileTopics}
 * @param switches what administrators choose from, with repetitions
 * @param switchEveryMsMax the longest time between two changes by the {@link TierAdmin}
 */
public record TierPlan(
        Map<String, String> properties,
        int latencyMsMax,
        Map<Fault, Double> faultRates,
        double outages,
        boolean damage,
        List<TierSwitch> switches,
        int switchEveryMsMax) {
    public static final TierPlan NONE = new TierPlan(Map.of(), 0, Map.of(), 0, false, List.of(), 0);

    static final String GRACE = "remote.log.delete.grace.ms";
    static final String LOCAL_RETENTION = "log.local.retention.ms";
    static final String OBJECT_BYTES = "remote.log.object.bytes";
    static final String CACHE_BYTES = "remote.log.cache.bytes";
    static final String READ_AHEAD = "remote.log.read.ahead.bytes";
    static final String COPY_RATE = "remote.log.manager.copy.max.bytes.per.second";
    static final String FETCH_RATE = "remote.log.manager.fetch.max.bytes.per.second";

    /** The values of the configs that also change during a run. */
    static final Map<String, List<Long>> DYNAMIC = new TreeMap<>(Map.of(
            OBJECT_BYTES, List.of(600L, 2_000L, 2_000L, 8_000L),
            CACHE_BYTES, List.of(4_000L, 40_000L, 150_000L),
            READ_AHEAD, List.of(0L, 2_000L, 50_000L)));

    /** A third of the seeds are tiered: half of those with the mixed workload, and a quarter of the others. */
    public static TierPlan of(long seed) {
        int oneIn = seed % 3 == 0 ? 2 : 4;
        return new SplittableRandom(seed ^ 0x3c6ef372fe94f82bL).nextInt(oneIn) == 0 ? draw(seed) : NONE;
    }

    /** The plan that the seed has if it is tiered. */
    public static TierPlan draw(long seed) {
        SplittableRandom random = new SplittableRandom(seed ^ 0x510e527fade682d1L);
        Map<Fault, Double> faultRates = new EnumMap<>(Fault.class);
        for (Fault fault : Fault.values()) {
            // These cost a timeout, or are rare because few requests are deletions or listings.
            double scale = switch (fault) {
                case STALL, LATE -> 0.5;
                case PARTIAL_DELETE, SHORT_PAGE -> 10;
                case THROTTLED, DENIED, LOST_RESPONSE, CUT_BODY, FLIPPED_BIT -> 1;
            };
            faultRates.put(fault, scale * pick(random, List.of(0.0, 0.0, 0.005, 0.04)));
        }
        return new TierPlan(
                properties(random),
                pick(random, List.of(2, 20, 20, 120)),
                faultRates,
                pick(random, List.of(0, 1, 3)),
                new SplittableRandom(seed ^ 0x5be0cd19137e2179L).nextBoolean(),
                switches(random),
                pick(random, List.of(3_000, 8_000, 30_000)));
    }

    private static Map<String, String> properties(SplittableRandom random) {
        Map<String, Object> values = new TreeMap<>();
        DYNAMIC.forEach((key, choices) -> values.put(key, pick(random, choices)));
        values.put("remote.log.storage.system.enable", true);
        // Otherwise a topic has an untiered history when it is switched on.
        values.put("remote.log.storage.default.enable", random.nextInt(4) > 0);
        values.put(LOCAL_RETENTION, pick(random, List.of(0, 0, 300, 1_500)));
        values.put("log.local.retention.bytes", pick(random, List.of(-2, -2, 0, 1_000)));
        values.put("log.remote.copy.max.age.ms", pick(random, List.of(300, 1_000, 2_000)));
        values.put("log.retention.check.interval.ms", 700);
        values.put("remote.log.upload.concurrency", pick(random, List.of(1, 4)));
        values.put(COPY_RATE, pick(random, List.of(Long.MAX_VALUE, Long.MAX_VALUE, 3_000L)));
        values.put(FETCH_RATE, pick(random, List.of(Long.MAX_VALUE, Long.MAX_VALUE, 8_000L)));
        values.put("remote.fetch.max.wait.ms", pick(random, List.of(50, 500)));
        values.put("remote.list.offsets.request.timeout.ms", 2_000);
        values.put(GRACE, pick(random, List.of(200, 2_500, 2_500)));
        values.put("remote.log.backup.interval.ms", pick(random, List.of(-1, -1, 2_500)));
        values.put("remote.log.manager.task.interval.ms", pick(random, List.of(200, 700)));
        values.put("remote.log.audit.interval.ms", 20_000);
        values.put("remote.log.manager.task.retry.backoff.ms", 100);
        values.put("remote.log.manager.task.retry.backoff.max.ms", 1_000);
        values.put("deleted.topic.retention.ms", pick(random, List.of(0, 3_000)));
        Map<String, String> properties = new TreeMap<>();
        values.forEach((key, value) -> properties.put(key, value.toString()));
        return properties;
    }

    private static List<TierSwitch> switches(SplittableRandom random) {
        List<TierSwitch> switches = new ArrayList<>(List.of(TierSwitch.ON, TierSwitch.ON, TierSwitch.ON));
        for (TierSwitch other : List.of(TierSwitch.LAGGING, TierSwitch.KEEP_LOCAL, TierSwitch.COPY_DISABLED)) {
            if (random.nextBoolean()) {
                switches.add(other);
            }
        }
        if (random.nextInt(4) > 0) {
            switches.addAll(List.of(TierSwitch.OFF, TierSwitch.OFF));
        }
        // It excuses lost records, so most runs do without it.
        if (random.nextInt(4) == 0) {
            switches.add(TierSwitch.DISCARD);
        }
        return switches;
    }

    static <T> T pick(SplittableRandom random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    public boolean isEnabled() {
        return !properties.isEmpty();
    }

    long number(String property) {
        return Long.parseLong(properties.getOrDefault(property, "0"));
    }
}
