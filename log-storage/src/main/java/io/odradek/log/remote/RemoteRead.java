package io.odradek.log.remote;

import io.odradek.log.partition.LogSlice;
import io.odradek.log.segment.AbortedTransaction;
import java.util.List;

/** The result of {@link RemoteLog#read}. */
public sealed interface RemoteRead {

    /** Batches of one block. The receiver must close the slice. */
    record Batches(LogSlice slice, Footer footer) implements RemoteRead {

        /** The aborted transactions for a {@code read_committed} response with this slice. */
        public List<AbortedTransaction> aborted() {
            return footer.aborted(slice.firstOffset(), slice.nextOffset());
        }
    }

    /** Nothing can be read within the limits; as {@code ReadOutcome.Empty}. */
    record Empty(long offset) implements RemoteRead {}

    /** The remote log has nothing more for this read, which continues in the local log at {@code offset}. */
    record Local(long offset) implements RemoteRead {}

    /** The offset is below the log start offset. */
    record Deleted(long logStartOffset) implements RemoteRead {}
}
