package io.odradek.sim.check;

import io.odradek.sim.client.ShareEvent;
import io.odradek.sim.client.ShareEvent.AckType;
import io.odradek.sim.client.ShareEvent.RecordPosition;
import io.odradek.sim.client.ShareEvent.StartOffsetSeen;
import io.odradek.sim.client.ShareGroupPlan;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.SimHost;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that the share-partition start offset passes a record only after it was accepted or written to the dead-letter
 * topic.
 */
public final class StartPassesOnlyFinished implements ClusterChecker {
    private final DeliveryHistories histories = new DeliveryHistories();
    private final Map<SimPartition, Long> starts = new HashMap<>();

    /** When the start offset was first seen beyond each record. */
    private final Map<RecordPosition, Long> passedNanos = new LinkedHashMap<>();

    private final double clockDrift;

    /**
     * @param clockDrift the fraction by which a broker's clock may run fast or slow
     */
    public StartPassesOnlyFinished(double clockDrift) {
        this.clockDrift = clockDrift;
    }

    @Override
    public void onShareEvent(ShareEvent event) {
        if (event instanceof StartOffsetSeen(RecordPosition(SimPartition at, long start), long atNanos)) {
            for (long offset = starts.getOrDefault(at, 0L); offset < start; offset++) {
                passedNanos.put(new RecordPosition(at, offset), atNanos);
            }
            starts.merge(at, start, Math::max);
        }
        histories.add(event);
    }

    @Override
    public void finished(List<SimHost> hosts) {
        passedNanos.forEach((place, nanos) -> {
            DeliveryHistories.RecordHistory recordHistory = histories.of(place);
            double latestMs = ShareGroupPlan.BEGIN_MS + nanos * (1 + clockDrift) / 1e6;
            if (recordHistory.sent().stream()
                            .noneMatch(ack -> ack.ackType() == AckType.ACCEPT && ack.atNanos() <= nanos)
                    && recordHistory.deadLetters().stream().noneMatch(letter -> letter.writtenMs() <= latestMs)) {
                throw new Violation(
                        StartPassesOnlyFinished.class,
                        "the start offset passed the unfinished record %s at %d ns: %s"
                                .formatted(place, nanos, recordHistory));
            }
        });
    }
}
