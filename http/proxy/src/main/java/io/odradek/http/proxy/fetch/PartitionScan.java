package io.odradek.http.proxy.fetch;

import io.odradek.client.ClientLibrary;
import io.odradek.log.batch.AbortedBatches;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.FetchResponse.AbortedTransaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.KafkaException;

/**
 * Delivers one partition's part of a fetch response. The cursor moves past what the sink took, and past transaction
 * markers, aborted records and the gaps that compaction left.
 */
final class PartitionScan {
    private final Cursor cursor;
    private final FetchMemory.Account account;
    private final BatchCursor batches;
    private final AbortedBatches aborted;

    PartitionScan(Cursor cursor, FetchResponse.PartitionData data, FetchMemory.Account account) {
        this.cursor = cursor;
        this.account = account;
        batches = new BatchCursor(ClientLibrary.records(data));
        aborted = new AbortedBatches(
                data.abortedTransactions(), AbortedTransaction::producerId, AbortedTransaction::firstOffset);
    }

    /** Returns false if the sink refused an entry. */
    boolean deliver(RecordSink sink) throws IOException, InterruptedException {
        while (batches.next()) {
            RecordBatchView batch = batches.view();
            if (batch.magic() != BatchFormat.CURRENT_MAGIC || !batch.isCrcValid()) {
                throw corrupt();
            }
            ByteBuffer body = batch.slice().position(BatchFormat.RECORDS).slice();
            if (!aborted.advance(batch) && !batch.isControl() && body.hasRemaining() && !deliver(batch, body, sink)) {
                return false;
            }
            cursor.offset = Math.max(cursor.offset, batch.nextOffset());
        }
        if (batches.isMalformed()) {
            throw corrupt();
        }
        return true;
    }

    private KafkaException corrupt() {
        return new KafkaException("Partition " + cursor.partition + " has a batch at offset " + cursor.offset
                + " that is corrupt, or in a format older than Kafka 0.11.");
    }

    private boolean deliver(RecordBatchView batch, ByteBuffer body, RecordSink sink)
            throws IOException, InterruptedException {
        while (cursor.offset < batch.nextOffset()) {
            try (BatchWindow window =
                    BatchWindow.read(cursor.partition, batch, body, cursor.offset, sink.wantedBytes(), account)) {
                for (FetchedEntry entry : window.entries()) {
                    if (!sink.offer(entry)) {
                        return false;
                    }
                    cursor.offset = entry.nextOffset();
                }
                if (window.endsBatch()) {
                    break;
                }
            }
            // Virtual threads are not preempted, and the registry's requests share their carriers.
            Thread.sleep(1);
        }
        return true;
    }
}
