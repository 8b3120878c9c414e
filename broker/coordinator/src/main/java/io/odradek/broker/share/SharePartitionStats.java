package io.odradek.broker.share;

import io.odradek.broker.share.rules.Acknowledgement;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** The counters and gauges of a broker's share partitions. Thread-safe. */
public final class SharePartitionStats {
    public final LongAdder acquired = new LongAdder();
    public final LongAdder expired = new LongAdder();
    public final LongAdder deadLetters = new LongAdder();
    public final AtomicInteger sessions = new AtomicInteger();
    public final AtomicInteger partitions = new AtomicInteger();
    public final AtomicInteger delayed = new AtomicInteger();
    public final AtomicInteger standbyDelayed = new AtomicInteger();
    public final AtomicLong locked = new AtomicLong();
    public final AtomicLong pendingDeadLetters = new AtomicLong();
    private final Map<Acknowledgement.Type, LongAdder> acknowledged = new EnumMap<>(Acknowledgement.Type.class);

    SharePartitionStats() {
        for (Acknowledgement.Type type : Acknowledgement.Type.values()) {
            acknowledged.put(type, new LongAdder());
        }
    }

    /** The number of records acknowledged with this type. */
    public LongAdder acknowledged(Acknowledgement.Type type) {
        return Objects.requireNonNull(acknowledged.get(type));
    }
}
