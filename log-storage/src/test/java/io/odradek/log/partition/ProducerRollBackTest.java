package io.odradek.log.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.TransactionMarker;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks that rolling back the producer state gives the same result as replaying the truncated log. */
final class ProducerRollBackTest {
    private static final int PRODUCERS = 3;

    private record Written(ByteBuffer batch, @Nullable TransactionMarker marker) {}

    @Test
    void isAsIfTheRestHadNeverBeenWritten() {
        int rolledBack = 0;
        for (int seed = 0; seed < 3_000; seed++) {
            Random random = new Random(seed);
            List<Written> log = log(random, 1 + random.nextInt(30));
            int kept = random.nextInt(log.size());
            long end = log.get(kept).batch.getLong(0);
            // Half of them were opened from a snapshot somewhere in the log.
            ProducerStateTable table = seed % 2 == 0 ? read(log) : reopened(log, random.nextInt(log.size()));
            boolean known = table.rollBack(end);
            rolledBack += known ? 1 : 0;
            ProducerStateTable expected = read(known ? log.subList(0, kept) : log);
            assertEquals(describe(expected), describe(table), "seed " + seed);
            assertEquals(expected.firstUnstableOffset(), table.firstUnstableOffset());
        }
        assertTrue(rolledBack > 1_000, "only " + rolledBack + " were rolled back");
    }

    private static List<Written> log(Random random, int batches) {
        List<Written> log = new ArrayList<>();
        int[] epochs = new int[PRODUCERS];
        int[] sequences = new int[PRODUCERS];
        boolean[] open = new boolean[PRODUCERS];
        long offset = 0;
        while (log.size() < batches) {
            int producer = random.nextInt(PRODUCERS);
            ByteBuffer batch;
            @Nullable TransactionMarker marker = null;
            if (open[producer] && random.nextInt(6) == 0) {
                marker = new TransactionMarker(random.nextBoolean(), 1);
                batch = marker.batch(producer, (short) epochs[producer], 1);
                open[producer] = false;
            } else {
                if (!open[producer] && random.nextInt(10) == 0) {
                    epochs[producer]++;
                    sequences[producer] = 0;
                }
                var builder = Batches.builder(1, random.nextBoolean() ? new String[] {"a"} : new String[] {"a", "b"})
                        .producer(producer, (short) epochs[producer], sequences[producer]);
                // The third takes part in transactions.
                if (producer == PRODUCERS - 1) {
                    builder.transactional();
                    open[producer] = true;
                }
                batch = builder.build();
            }
            batch.putLong(0, offset);
            int records = new RecordBatchView().wrap(batch, 0).lastOffsetDelta() + 1;
            sequences[producer] += marker == null ? records : 0;
            offset += records;
            log.add(new Written(batch, marker));
        }
        return log;
    }

    private static ProducerStateTable read(List<Written> log) {
        var table = new ProducerStateTable();
        show(log, table);
        return table;
    }

    private static void show(List<Written> log, ProducerStateTable table) {
        for (Written written : log) {
            ProducerReplay.apply(table, new RecordBatchView().wrap(written.batch, 0), written.marker, 1);
        }
    }

    private static ProducerStateTable reopened(List<Written> log, int snapshotAt) {
        var table = new ProducerStateTable();
        long offset = log.get(snapshotAt).batch.getLong(0);
        ProducerSnapshot.decode(ProducerSnapshot.encode(read(log.subList(0, snapshotAt))), table);
        table.restoredAt(offset);
        show(log.subList(snapshotAt, log.size()), table);
        return table;
    }

    private static String describe(ProducerStateTable table) {
        var all = new TreeMap<Long, String>();
        for (ProducerEntry e : table.select(_ -> true)) {
            all.put(
                    e.producerId(),
                    "epoch %d, coordinator %d, transaction %d, sequence %d at %d"
                            .formatted(
                                    e.epoch(),
                                    e.coordinatorEpoch(),
                                    e.transactionStart(),
                                    e.lastSequence(),
                                    e.lastOffset()));
        }
        return all.toString();
    }
}
