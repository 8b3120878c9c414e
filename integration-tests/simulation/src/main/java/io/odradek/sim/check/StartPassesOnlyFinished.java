package io.odradek.sim.check;

import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.ShareEvent;
import io.odradek.sim.client.ShareEvent.RecordPosition;
import io.odradek.sim.client.ShareEvent.StartOffsetSeen;
import io.odradek.sim.client.ShareEvent.AckType;
import io.odradek.sim.client.ShareGroupPlan;
import io.odradek.sim.node.SimHost;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** When the start offset of a share group is beyond a record, that was accepted or its dead letter is written. */
public final class StartPassesOnlyFinished implements ClusterChecker {
    private final DeliveryHistories histories = new DeliveryHistories();
    private final Map<SimPartition, Long> starts = new HashMap<>();

    /** When it was first heard that a record is passed. */
    private final Map<RecordPosition, Long> passedNanos = new LinkedHashMap<>();

    private final double clockDrift;

    /** @param clockDrift by how much of the time a broker's clock may be wrong */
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
            if (recordHistory.sent().stream().noneMatch(said -> said.ackType() == AckType.ACCEPT && said.atNanos() <= nanos)
                    && recordHistory.deadLetters().stream().noneMatch(letter -> letter.writtenMs() <= latestMs)) {
                throw new Violation(
                        StartPassesOnlyFinished.class, "%s was passed at %d ns: %s".formatted(place, nanos, recordHistory));
            }
        });
    }
}
