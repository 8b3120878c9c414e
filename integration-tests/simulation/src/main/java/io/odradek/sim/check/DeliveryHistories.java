package io.odradek.sim.check;

import io.odradek.sim.client.ShareEvent;
import io.odradek.sim.client.ShareEvent.AckConfirmed;
import io.odradek.sim.client.ShareEvent.AckSent;
import io.odradek.sim.client.ShareEvent.AckType;
import io.odradek.sim.client.ShareEvent.Acquired;
import io.odradek.sim.client.ShareEvent.DeadLetter;
import io.odradek.sim.client.ShareEvent.RecordPosition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Collects the acquisitions, acknowledgements and dead-letter records of each record of a share group. */
final class DeliveryHistories {
    /**
     * @param sent the acknowledgements sent, except those that the broker rejected
     */
    record RecordHistory(
            List<Acquired> acquired,
            List<AckSent> sent,
            List<AckConfirmed> ackConfirmed,
            List<DeadLetter> deadLetters) {
        /** Whether such an acknowledgement may have taken effect. */
        boolean wasSent(AckType ackType) {
            return sent.stream().anyMatch(one -> one.ackType() == ackType);
        }

        Stream<AckConfirmed> confirmations(AckType ackType) {
            return ackConfirmed.stream().filter(one -> one.sent().ackType() == ackType);
        }
    }

    private final Map<RecordPosition, RecordHistory> fates = new LinkedHashMap<>();

    RecordHistory of(RecordPosition position) {
        return fates.computeIfAbsent(
                position,
                _ -> new RecordHistory(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>()));
    }

    void each(BiConsumer<RecordPosition, RecordHistory> action) {
        fates.forEach(action);
    }

    void add(ShareEvent event) {
        switch (event) {
            case Acquired one -> of(one.position()).acquired.add(one);
            case AckSent one -> of(one.position()).sent.add(one);
            case AckConfirmed one -> of(one.sent().position()).ackConfirmed.add(one);
            case ShareEvent.AckRejected(AckSent one) -> of(one.position()).sent.remove(one);
            case DeadLetter one -> of(one.position()).deadLetters.add(one);
            case ShareEvent.Delivered _, ShareEvent.StartOffsetSeen _ -> {}
        }
    }
}
