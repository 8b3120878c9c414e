package io.odradek.broker.replica.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.support.ManualShard;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RecoveryMarkSchedulerTest {
    private static final long MIB = 1 << 20;
    private static final long BUDGET = 256 * MIB;
    private static final long ALLOWANCE = MIB / 2;
    private static final long BATCH = MIB / 8;

    private final ManualShard shard = new ManualShard();
    private final RecoveryBudget budget = new RecoveryBudget(BUDGET, 2, 1);
    private final RecoveryMarkScheduler scheduler = new RecoveryMarkScheduler(shard, budget);
    private final Deque<FakeLog> disk = new ArrayDeque<>();
    private int marks;

    private final class FakeLog implements RecoveryMarkScheduler.MarkableLog {
        private final RecoveryMarkScheduler owner;
        private long unverified;
        private long beingMarked;
        private boolean canFlush = true;

        FakeLog(RecoveryMarkScheduler owner) {
            this.owner = owner;
        }

        void append(long bytes) {
            unverified += bytes;
            owner.appended(this);
            shard.run();
        }

        void completeMark() {
            unverified -= beingMarked;
            beingMarked = 0;
            owner.flushed(this);
            shard.run();
        }

        @Override
        public long unverifiedBytes() {
            return unverified;
        }

        @Override
        public int producerCount() {
            return 0;
        }

        @Override
        public void mark() {
            if (canFlush) {
                marks++;
                beingMarked = unverified;
                disk.add(this);
            }
        }

        @Override
        public boolean isMarking() {
            return beingMarked > 0;
        }

        @Override
        public boolean isTailFull() {
            return false;
        }
    }

    /** Offers 4 GiB evenly to the logs; the disk completes a mark every so many batches. Returns the peak. */
    private long write(int logCount, int batchesPerMark) {
        List<FakeLog> logs = IntStream.range(0, logCount)
                .mapToObj(_ -> new FakeLog(scheduler))
                .toList();
        long peak = 0;
        for (int i = 0; i < 4096 * MIB / BATCH; i++) {
            FakeLog log = logs.get(i % logCount);
            if (!scheduler.mustDelay(log)) {
                log.append(BATCH);
            }
            if (i % batchesPerMark == 0 && !disk.isEmpty()) {
                disk.remove().completeMark();
            }
            if (i % logCount == 0) {
                peak = Math.max(
                        peak, logs.stream().mapToLong(FakeLog::unverifiedBytes).sum());
            }
        }
        return peak;
    }

    @Test
    void oneLogIsMarkedEveryHalfBudget() {
        assertTrue(write(1, 1) <= BUDGET / 2 + ALLOWANCE + BATCH);
        assertEquals(31, marks);
    }

    @Test
    void aThousandLogsNeedAtMostOneMarkPerMebibyte() {
        assertTrue(write(1_000, 1) <= BUDGET / 2 + 1_000 * ALLOWANCE);
        assertTrue(marks <= 4096, () -> marks + " marks");
    }

    @Test
    void theBoundHoldsOnASlowDisk() {
        long peak = write(100, 5_000);
        assertTrue(peak >= BUDGET && peak <= BUDGET + 100 * (ALLOWANCE + BATCH), () -> peak + " bytes");
    }

    @Test
    void appendsWaitInOrderAndOnlyForLogsThatCount() {
        var large = new FakeLog(scheduler);
        var small = new FakeLog(scheduler);
        large.append(BUDGET + ALLOWANCE);
        small.append(ALLOWANCE);
        assertFalse(scheduler.mustDelay(small));
        assertTrue(scheduler.mustDelay(large));
        List<Integer> retried = new ArrayList<>();
        scheduler.delay(large, () -> retried.add(1));
        scheduler.delay(large, () -> retried.add(2));
        shard.run();
        assertEquals(List.of(), retried);
        disk.remove().completeMark();
        assertEquals(List.of(1, 2), retried);
        assertFalse(scheduler.mustDelay(large));
    }

    @Test
    void theEventLoopsShareTheBudget() {
        var other = new FakeLog(new RecoveryMarkScheduler(shard, budget));
        var own = new FakeLog(scheduler);
        other.append(BUDGET - 10 * MIB);
        own.append(5 * MIB);
        assertEquals(1, marks);
        own.append(10 * MIB);
        assertTrue(scheduler.mustDelay(own));
        assertEquals(2, marks);
    }

    @Test
    void aLogThatCannotFlushOrIsClosedDelaysNothing() {
        var broken = new FakeLog(scheduler);
        broken.canFlush = false;
        broken.append(2 * BUDGET);
        assertFalse(scheduler.mustDelay(broken));
        var closed = new FakeLog(scheduler);
        closed.append(2 * BUDGET);
        List<Integer> retried = new ArrayList<>();
        scheduler.delay(closed, () -> retried.add(1));
        scheduler.forget(closed);
        shard.advanceMs(100);
        assertEquals(List.of(1), retried);
        assertFalse(budget.isExhausted());
    }
}
