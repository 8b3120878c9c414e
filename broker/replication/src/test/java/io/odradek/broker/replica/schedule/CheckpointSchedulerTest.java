package io.odradek.broker.replica.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.replica.store.LogCheckpoint;
import io.odradek.broker.support.ManualShard;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CheckpointSchedulerTest {
    private final ManualShard shard = new ManualShard();
    private final CheckpointScheduler checkpoints = new CheckpointScheduler(shard, 1);
    private final List<ManagedReplica> started = new ArrayList<>();

    private final class Log extends ManagedReplica {
        @Override
        public boolean checkpoint() {
            return started.add(this);
        }

        @Override
        public LogCheckpoint takeCheckpoint() {
            return new LogCheckpoint("spool", 0, 1, 0, 0, 0);
        }

        @Override
        public boolean isClosed() {
            return false;
        }

        @Override
        public boolean needsTicks() {
            return false;
        }

        @Override
        public boolean needsFlush() {
            return false;
        }

        @Override
        public boolean releaseFiles() {
            return true;
        }

        @Override
        public void flush() {}

        @Override
        public void scheduleFlush() {}

        @Override
        public void afterStateChange() {}

        @Override
        public void notifyWatchers() {}

        @Override
        public void tick() {}

        @Override
        public void changed() {}
    }

    private void beginRound(int logs) {
        for (int i = 0; i < logs; i++) {
            checkpoints.queue(new Log());
        }
        checkpoints.take(true);
    }

    private void withQuickDisk(int ms) {
        for (int i = 0; i < ms; i += 10) {
            started.forEach(checkpoints::flushed);
            shard.advanceMs(10);
        }
    }

    @Test
    void checkpointsOfAThousandLogsAreSpreadOutAndFinishBeforeTheNextRound() {
        beginRound(1_000);
        withQuickDisk(990);
        assertEquals(20, started.size());
        withQuickDisk(50_000);
        assertEquals(1_000, started.size());
    }

    @Test
    void aSlowDiskSpendsAQuarterOfItsTimeOnCheckpoints() {
        beginRound(1_000);
        int done = 0;
        int busyMs = 0;
        for (int ms = 0; ms < 60_000; ms += 10) {
            shard.advanceMs(10);
            if (done < started.size() && (busyMs += 10) % 100 == 0) {
                checkpoints.flushed(started.get(done++));
            }
        }
        assertEquals(15_000, busyMs, 1_000);
    }

    @Test
    void stalledDiskGetsAtMostSixteenConcurrentCheckpoints() {
        beginRound(100);
        for (int second = 0; second < 60; second++) {
            shard.advanceMs(1_000);
        }
        assertEquals(16, started.size());
        withQuickDisk(30_000);
        assertEquals(100, started.size());
    }
}
