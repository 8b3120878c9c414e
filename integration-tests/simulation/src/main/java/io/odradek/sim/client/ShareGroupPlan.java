package io.odradek.sim.client;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * The configuration of a run's share group and its topics.
 *
 * @param partitions 0 if the run has no share group
 * @param deliveries the delivery count limit
 * @param locks the record lock limit per partition
 * @param delayMs {@code delivery.delay.ms} of the topic
 * @param delayedMax how many records with a future {@code delivery.time} a broker may skip at a time
 * @param copies whether dead-letter records carry the original value
 */
public record ShareGroupPlan(
        int partitions,
        int consumers,
        int lockMs,
        int deliveries,
        int locks,
        int delayMs,
        int delayedMax,
        boolean copies) {
    public static final String GROUP = "workers";
    public static final String TOPIC = "queue";
    public static final String DEAD_LETTERS = "dlq.queue";

    /** The wall-clock time at the start of every run. */
    public static final long BEGIN_MS = 1_750_000_000_000L;

    /** No share group. */
    public static final ShareGroupPlan NONE = new ShareGroupPlan(0, 0, 1_000, 2, 10, 0, 50, false);

    /** One run in five has a share group. */
    public static ShareGroupPlan of(long seed) {
        SplittableRandom random = new SplittableRandom(seed ^ 0x2545f4914f6cdd1dL);
        return new ShareGroupPlan(
                random.nextInt(5) == 0 ? 1 + random.nextInt(2) : 0,
                2 + random.nextInt(3),
                random.nextBoolean() ? 1_000 : 2_000,
                2 + random.nextInt(3),
                random.nextBoolean() ? 10 : 200,
                random.nextInt(3) == 0 ? 1_500 : 0,
                random.nextBoolean() ? 3 : 50,
                random.nextBoolean());
    }

    public List<SimPartition> addresses() {
        return IntStream.range(0, partitions)
                .mapToObj(i -> new SimPartition(TOPIC, i))
                .toList();
    }

    public Map<String, String> groupConfigs() {
        return Map.of(
                "share.auto.offset.reset", "earliest",
                "share.record.lock.duration.ms", String.valueOf(lockMs),
                "share.delivery.count.limit", String.valueOf(deliveries),
                "share.partition.max.record.locks", String.valueOf(locks),
                "errors.deadletterqueue.topic.name", DEAD_LETTERS,
                "errors.deadletterqueue.copy.record.enable", String.valueOf(copies));
    }
}
