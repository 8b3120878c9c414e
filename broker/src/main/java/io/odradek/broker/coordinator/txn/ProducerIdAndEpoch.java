package io.odradek.broker.coordinator.txn;

/** Who writes: an id, and which incarnation of it. */
public record ProducerIdAndEpoch(long id, short epoch) {
    public static final ProducerIdAndEpoch NONE = new ProducerIdAndEpoch(-1, (short) -1);

    /** The last epoch is for markers alone: they fence whoever had the one before. */
    private static final short MAX_CLIENT_EPOCH = Short.MAX_VALUE - 1;

    /** Whether the next incarnation needs another id. */
    boolean isExhausted() {
        return epoch >= MAX_CLIENT_EPOCH;
    }

    ProducerIdAndEpoch next() {
        return new ProducerIdAndEpoch(id, (short) (epoch + 1));
    }
}
