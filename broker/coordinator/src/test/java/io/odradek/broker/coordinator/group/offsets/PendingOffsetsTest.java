package io.odradek.broker.coordinator.group.offsets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.OffsetCommitKey;
import io.odradek.wire.coordinator.OffsetCommitValue;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Transactional offsets take effect in log order, as they do once the log is compacted. */
final class PendingOffsetsTest {
    private static final int PARTITIONS = 3;
    private static final int PRODUCERS = 3;

    private static CoordinatorRecord commit(int partition, long offset) {
        return CoordinatorRecord.of(
                new OffsetCommitKey("g", "t", partition),
                OffsetCommitValue.builder().offset(offset).metadata("").build(),
                3);
    }

    @Test
    void lastCommitInTheLogWinsWhicheverTransactionEndsLast() {
        for (long seed = 1; seed <= 2_000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            AtomicLong charged = new AtomicLong();
            OffsetTable table = new OffsetTable(charged::addAndGet);
            // By partition, the log position and producer of each record that may take effect; -1 for no producer.
            Map<Integer, Map<Long, Long>> written = new HashMap<>();
            for (long at = 0; at < 40; at++) {
                int partition = random.nextInt(PARTITIONS);
                long producer = random.nextInt(PRODUCERS);
                Map<Long, Long> records = written.computeIfAbsent(partition, _ -> new HashMap<>());
                switch (random.nextInt(4)) {
                    case 0 -> {
                        table.replay(commit(partition, at));
                        records.put(at, -1L);
                    }
                    case 1 -> end(table, written, producer, random.nextBoolean());
                    default -> {
                        table.addPending(producer, commit(partition, at));
                        records.put(at, producer);
                    }
                }
            }
            for (long producer = 0; producer < PRODUCERS; producer++) {
                end(table, written, producer, random.nextBoolean());
            }
            for (int partition = 0; partition < PARTITIONS; partition++) {
                long last = written.getOrDefault(partition, Map.of()).keySet().stream()
                        .mapToLong(Long::longValue)
                        .max()
                        .orElse(-1);
                CommittedOffset found = table.find("g", "t", partition);
                assertEquals(last, found == null ? -1 : found.offset(), "seed " + seed);
                assertFalse(table.isPending("g", "t", partition));
            }
            table.tombstones("g").forEach(table::replay);
            assertEquals(0, charged.get(), "seed " + seed);
        }
    }

    /** An aborted record is dropped; a committed one becomes an ordinary record. */
    private static void end(
            OffsetTable table, Map<Integer, Map<Long, Long>> written, long producer, boolean committed) {
        table.completeTransaction(producer, committed);
        written.values().forEach(records -> {
            if (committed) {
                records.replaceAll((_, by) -> by == producer ? -1L : by);
            } else {
                records.values().removeIf(by -> by == producer);
            }
        });
    }

    @Test
    void pendingOffsetsCountAsOffsetsOfTheGroup() {
        OffsetTable table = new OffsetTable(_ -> {});
        table.addPending(7, commit(0, 5));
        assertTrue(table.hasAny("g"));
        assertTrue(table.isPending("g", "t", 0));
        assertEquals(1, table.tombstones("g").size());
        table.tombstones("g").forEach(table::replay);
        table.completeTransaction(7, true);
        assertFalse(table.hasAny("g"), "it was deleted meanwhile");
    }
}
