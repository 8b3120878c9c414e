package io.odradek.sim.client;

import io.odradek.sim.client.ShareEvent.AckSent;
import io.odradek.sim.client.ShareEvent.AckType;
import io.odradek.sim.client.ShareEvent.Acquired;
import io.odradek.sim.client.ShareEvent.RecordPosition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * The records that a share consumer has acquired from one broker, and the acknowledgement that it plans for each. It
 * holds some past the lock timeout, occasionally acknowledges twice, and never accepts one offset in 16.
 */
final class PendingAcknowledgements {
    private static final long MS = SimClient.MS;

    private record PendingRecord(Acquired record, long lockNanos, AckType ackType, long dueNanos) {}

    private final SimClient client;
    private final Map<RecordPosition, PendingRecord> chores =
            new TreeMap<>(Comparator.comparing(RecordPosition::at).thenComparingLong(RecordPosition::offset));

    PendingAcknowledgements(SimClient client) {
        this.client = client;
    }

    void add(Acquired record, long lockNanos) {
        SplittableRandom random = client.random();
        AckType ackType = switch (random.nextInt(16)) {
            case 0 -> AckType.REJECT;
            case 1, 2 -> AckType.RELEASE;
            case 3, 4 -> AckType.RENEW;
            default -> record.position().offset() % 16 == 5 ? AckType.RELEASE : AckType.ACCEPT;
        };
        boolean stalls = ackType == AckType.RENEW || random.nextInt(10) == 0;
        long takesNanos = stalls ? random.nextLong(lockNanos * 3 / 2) : random.nextLong(3) * 20 * MS;
        chores.put(record.position(), new PendingRecord(record, lockNanos, ackType, client.nowNanos() + takesNanos));
    }

    boolean isEmpty() {
        return chores.isEmpty();
    }

    /** Returns the acknowledgements that are due now, in offset order. */
    List<AckSent> takeDue() {
        long now = client.nowNanos();
        List<AckSent> due = new ArrayList<>();
        for (PendingRecord entry : List.copyOf(chores.values())) {
            Acquired record = entry.record;
            if (entry.dueNanos <= now) {
                due.add(new AckSent(record.position(), record.member(), entry.ackType, record.count(), now));
                if (entry.ackType == AckType.RENEW) {
                    add(record, entry.lockNanos);
                } else if (client.random().nextInt(25) > 0) {
                    chores.remove(record.position());
                }
            }
        }
        return due;
    }
}
