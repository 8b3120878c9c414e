package io.odradek.broker.coordinator.txn;

/** A producer id and its epoch. */
public record ProducerIdAndEpoch(long id, short epoch) {
    public static final ProducerIdAndEpoch NONE = new ProducerIdAndEpoch(-1, (short) -1);

    /** The highest epoch is reserved for markers, which fence the producer with the epoch below. */
    private static final short MAX_CLIENT_EPOCH = Short.MAX_VALUE - 1;

    /** Whether the next epoch bump needs a new producer id. */
    boolean isExhausted() {
        return epoch >= MAX_CLIENT_EPOCH;
    }

    ProducerIdAndEpoch next() {
        return new ProducerIdAndEpoch(id, (short) (epoch + 1));
    }
}
