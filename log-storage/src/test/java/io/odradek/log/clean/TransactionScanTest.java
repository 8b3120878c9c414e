package io.odradek.log.clean;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.TransactionMarker;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

final class TransactionScanTest {
    private static final TransactionMarker ABORT = new TransactionMarker(false, 0);
    private static final long END = 2 * (TransactionScan.ABORTED_MAX + 1_000L) + 1;

    private final ByteBuffer records = new BatchBuilder()
            .producer(0, (short) 0, 0)
            .transactional()
            .add(0, null, null)
            .build();
    private final ByteBuffer marker = ABORT.batch(0, (short) 0, 0);

    @Test
    void aFullScanStopsBeforeTheFirstAbortThatItForgetsButNeverAtItsStart() {
        var scan = new TransactionScan();
        scan.add(at(records, 0, 1), null);
        abortFrom(1, scan);
        scan.add(at(marker, END, 1), ABORT);

        long decided = scan.decidedBelow();
        assertEquals(2L * TransactionScan.ABORTED_MAX + 1, decided);
        assertTrue(scan.isAborted(at(records, 0, 1)), "the first transaction, which ended last");
        assertTrue(scan.isAborted(at(records, decided - 2, 2)));

        var next = new TransactionScan();
        abortFrom(decided, next);
        assertEquals(Long.MAX_VALUE, next.decidedBelow());
        assertTrue(next.isAborted(at(records, decided, 2)));
    }

    private void abortFrom(long from, TransactionScan scan) {
        for (long offset = from; offset < END; offset += 2) {
            scan.add(at(records, offset, 2), null);
            scan.add(at(marker, offset + 1, 2), ABORT);
        }
    }

    private static RecordBatchView at(ByteBuffer batch, long offset, long producerId) {
        return new RecordBatchView()
                .wrap(batch.putLong(BatchFormat.BASE_OFFSET, offset).putLong(BatchFormat.PRODUCER_ID, producerId), 0);
    }
}
