package io.odradek.log.remote;

import io.odradek.log.batch.RecordBatchView;

/** Which batches a read may begin with. Earlier ones are skipped. */
public enum ReadMode {
    /** Any batch, as in {@code PartitionLog.read}. */
    BATCHES,
    /** One that compaction has not emptied, if any follows, as in {@code PartitionLog.readRecords}. */
    RECORDS,
    /** One with records that is no transaction marker, as in {@code PartitionLog.readMessages}. */
    MESSAGES;

    boolean accepts(RecordBatchView batch) {
        return switch (this) {
            case BATCHES -> true;
            case RECORDS -> batch.recordCount() > 0;
            case MESSAGES -> batch.recordCount() > 0 && !batch.isControl();
        };
    }

    boolean accepts(BlockInfo block) {
        return switch (this) {
            case BATCHES -> true;
            case RECORDS -> block.hasRecords();
            case MESSAGES -> block.hasMessages();
        };
    }
}
