package io.odradek.log.batch;

import java.nio.ByteBuffer;

/**
 * The control record after which a log knows no producer. It separates the batches of one cluster's producers from those of
 * another's, whose ids may be the same. Most clients skip it like any control record. Those of Fetch version 4 are not sent it:
 * kafka-python 2.0 returns every control record to the application, and Sarama 1.22 fails on a value that is not a transaction
 * marker's.
 */
public final class ProducerReset {
    /** Far above Apache Kafka's control record types. */
    public static final short TYPE = 10_000;

    private ProducerReset() {}

    public static ByteBuffer batch(long offset, long timestampMs) {
        ByteBuffer key = ByteBuffer.allocate(4).putShort((short) 0).putShort(TYPE);
        return new BatchBuilder()
                .baseOffset(offset)
                .control()
                .add(timestampMs, key.flip(), ByteBuffer.allocate(2))
                .build();
    }

    /** Needs only the header: every other control batch of a partition has a producer id. */
    public static boolean is(RecordBatchView batch) {
        return batch.isControl() && !batch.hasProducerId();
    }
}
