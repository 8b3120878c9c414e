package io.odradek.sim.check;

import io.odradek.sim.client.ShareEvent;
import io.odradek.sim.client.ShareEvent.AckConfirmed;
import io.odradek.sim.client.ShareEvent.AckType;
import io.odradek.sim.client.ShareEvent.Acquired;
import java.util.function.Predicate;

/**
 * Checks that a record is successfully accepted or rejected only once, and that only a deposed leader delivers it
 * afterwards.
 */
public final class DoneStaysDone implements ClusterChecker {
    private final DeliveryHistories histories = new DeliveryHistories();

    @Override
    public void onShareEvent(ShareEvent event) {
        if (event instanceof Acquired next) {
            failIfFinished(next.position(), next, end -> next.when().follows(end.when()));
        } else if (event instanceof AckConfirmed next && isTerminal(next)) {
            failIfFinished(next.sent().position(), next, _ -> true);
        }
        histories.add(event);
    }

    private void failIfFinished(ShareEvent.RecordPosition position, ShareEvent next, Predicate<AckConfirmed> after) {
        for (AckConfirmed before : histories.of(position).ackConfirmed()) {
            if (isTerminal(before) && after.test(before)) {
                throw new Violation(
                        DoneStaysDone.class,
                        "a finished record was delivered or acknowledged again: %s, after %s".formatted(next, before));
            }
        }
    }

    private static boolean isTerminal(AckConfirmed one) {
        return one.sent().ackType() == AckType.ACCEPT || one.sent().ackType() == AckType.REJECT;
    }
}
