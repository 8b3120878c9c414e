package io.odradek.sim.check;

import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.ShareEvent;
import io.odradek.sim.client.ShareEvent.AckType;
import io.odradek.sim.client.ShareEvent.RecordPosition;
import io.odradek.sim.client.ShareGroupPlan;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.SimHost;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks that, by the end of a run, each record of the share group was accepted by a member or written to the
 * dead-letter topic.
 */
public final class NoShareRecordLost implements ClusterChecker {
    private final DeliveryHistories histories = new DeliveryHistories();
    private final Set<RecordPosition> records = new LinkedHashSet<>();

    @Override
    public void read(SimPartition at, long offset, RecordId record) {
        if (at.topic().equals(ShareGroupPlan.TOPIC)) {
            records.add(new RecordPosition(at, offset));
        }
    }

    @Override
    public void onShareEvent(ShareEvent event) {
        histories.add(event);
    }

    @Override
    public void finished(List<SimHost> hosts) {
        for (RecordPosition position : records) {
            DeliveryHistories.RecordHistory recordHistory = histories.of(position);
            if (!recordHistory.wasSent(AckType.ACCEPT)
                    && recordHistory.deadLetters().isEmpty()) {
                throw new Violation(
                        NoShareRecordLost.class,
                        "%s was neither accepted nor dead-lettered: %s".formatted(position, recordHistory));
            }
        }
    }
}
