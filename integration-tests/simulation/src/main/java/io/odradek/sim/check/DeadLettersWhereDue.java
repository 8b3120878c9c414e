package io.odradek.sim.check;

import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.ShareEvent;
import io.odradek.sim.client.ShareEvent.AckType;
import io.odradek.sim.client.ShareEvent.DeadLetter;
import io.odradek.sim.client.ShareEvent.RecordPosition;
import io.odradek.sim.client.ShareGroupPlan;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.SimHost;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Checks that a record reaches the dead-letter topic exactly if it was rejected or exhausted its delivery limit. The
 * dead-letter record carries the value if the group is configured to copy it. Without faults or reassignments there are
 * no duplicates.
 */
public final class DeadLettersWhereDue implements ClusterChecker {
    private final DeliveryHistories histories = new DeliveryHistories();
    private final Map<RecordPosition, RecordId> records = new HashMap<>();
    private final ShareGroupPlan plan;
    private final boolean disturbed;

    public DeadLettersWhereDue(ShareGroupPlan plan, boolean disturbed) {
        this.plan = plan;
        this.disturbed = disturbed;
    }

    @Override
    public void read(SimPartition at, long offset, RecordId record) {
        if (at.topic().equals(ShareGroupPlan.TOPIC)) {
            records.put(new RecordPosition(at, offset), record);
        }
    }

    @Override
    public void onShareEvent(ShareEvent event) {
        histories.add(event);
    }

    @Override
    public void finished(List<SimHost> hosts) {
        histories.each((place, recordHistory) -> {
            boolean required =
                    recordHistory.confirmations(AckType.REJECT).findAny().isPresent()
                            || recordHistory
                                    .confirmations(AckType.RELEASE)
                                    .anyMatch(one -> one.sent().count() == plan.deliveries());
            boolean accepted =
                    recordHistory.confirmations(AckType.ACCEPT).findAny().isPresent();
            require(!required || !recordHistory.deadLetters().isEmpty(), "has no dead-letter record", place);
            require(disturbed || recordHistory.deadLetters().size() <= 1, "has several dead-letter records", place);
            for (DeadLetter deadLetter : recordHistory.deadLetters()) {
                boolean due = recordHistory.wasSent(AckType.REJECT) || deadLetter.count() == plan.deliveries();
                require(due && !accepted, "has an unjustified dead-letter record", place);
                RecordId copy = plan.copies() ? records.get(place) : null;
                require(
                        Objects.equals(copy, deadLetter.copy()),
                        "has a dead-letter record with a different value",
                        place);
            }
        });
    }

    private void require(boolean holds, String problem, RecordPosition position) {
        if (!holds) {
            throw new Violation(
                    DeadLettersWhereDue.class, "%s %s: %s".formatted(position, problem, histories.of(position)));
        }
    }
}
