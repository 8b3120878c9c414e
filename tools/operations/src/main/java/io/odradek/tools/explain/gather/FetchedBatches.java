package io.odradek.tools.explain.gather;

import io.odradek.client.ClientLibrary;
import io.odradek.log.batch.AbortedBatches;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.Compression;
import io.odradek.log.batch.MalformedRecordException;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordIterator;
import io.odradek.log.batch.RejectReason;
import io.odradek.tools.explain.facts.NextRecord;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.FetchResponse.AbortedTransaction;
import java.util.Optional;

/** Walks the batches of one fetch response as a {@code read_committed} consumer does. Confined to one thread. */
final class FetchedBatches {
    /** The console runs this in a node. Of a larger batch, only the checksum is verified. */
    private static final int DECOMPRESSED_BYTES_MAX = 8 << 20;

    private final BatchCursor batches;
    private final AbortedBatches aborted;
    private long nextOffset;

    FetchedBatches(FetchResponse.PartitionData data, long offset) {
        this.batches = new BatchCursor(ClientLibrary.records(data));
        this.aborted = new AbortedBatches(
                data.abortedTransactions(), AbortedTransaction::producerId, AbortedTransaction::firstOffset);
        this.nextOffset = offset;
    }

    /** The offset after the batches that were skipped. */
    long nextOffset() {
        return nextOffset;
    }

    /** Empty if the response holds only markers, aborted records and records below the offset. */
    Optional<NextRecord> firstDeliverable() {
        while (batches.next()) {
            RecordBatchView batch = batches.view();
            if (batch.magic() < BatchFormat.CURRENT_MAGIC) {
                return Optional.of(new NextRecord.Intact(nextOffset));
            } else if (!batch.isCrcValid()
                    || Compression.byId(batch.compressionId()).isEmpty()) {
                return unreadable("its batch is invalid: its checksum or its compression type is wrong");
            }
            Optional<NextRecord> found =
                    aborted.advance(batch) || batch.isControl() ? Optional.empty() : firstIn(batch);
            if (found.isPresent()) {
                return found;
            }
            nextOffset = Math.max(nextOffset, batch.nextOffset());
        }
        return batches.isMalformed() ? unreadable("its batch is invalid: its size is impossible") : Optional.empty();
    }

    private Optional<NextRecord> firstIn(RecordBatchView batch) {
        try {
            for (var records = new RecordIterator(batch, DECOMPRESSED_BYTES_MAX); records.hasNext(); ) {
                long offset = records.next().offset();
                if (offset >= nextOffset) {
                    return Optional.of(new NextRecord.Intact(offset));
                }
            }
            return Optional.empty();
        } catch (MalformedRecordException e) {
            return e.reason() == RejectReason.TOO_LARGE
                    ? Optional.of(new NextRecord.Intact(Math.max(nextOffset, batch.baseOffset())))
                    : unreadable(
                            (batch.isCompressed() ? "its batch cannot be decompressed: " : "its batch is invalid: ")
                                    + e.getMessage());
        }
    }

    private Optional<NextRecord> unreadable(String reason) {
        return Optional.of(new NextRecord.Unreadable(nextOffset, reason));
    }
}
