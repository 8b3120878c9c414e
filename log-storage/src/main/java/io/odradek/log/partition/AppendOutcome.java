package io.odradek.log.partition;

import io.odradek.log.batch.BatchProblem;
import io.odradek.log.batch.RejectReason;
import java.util.List;

/** The result of an append. */
public sealed interface AppendOutcome {

    /**
     * The batches are in the log, but not necessarily flushed.
     *
     * @param logAppendTimeMs the timestamp that the broker assigned, or -1 if they kept their own
     */
    record Appended(long firstOffset, long lastOffset, long maxTimestamp, long logAppendTimeMs)
            implements AppendOutcome {}

    /**
     * The batch is a producer's retry. It was already appended at these offsets, at this time (or -1).
     *
     * @param firstOffset -1 if no longer known; the batch is then at or before {@code lastOffset}
     */
    record Duplicate(long firstOffset, long lastOffset, long appendTimeMs) implements AppendOutcome {}

    /**
     * Nothing was appended.
     *
     * @param records see {@link BatchProblem}
     */
    record Rejected(RejectReason reason, String message, List<Integer> records) implements AppendOutcome {
        public Rejected(RejectReason reason, String message) {
            this(reason, message, List.of());
        }
    }
}
