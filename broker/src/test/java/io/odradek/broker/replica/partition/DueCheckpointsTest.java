package io.odradek.broker.replica.partition;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.replica.store.LogCheckpoint;
import io.odradek.broker.support.ManualShard;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DueCheckpointsTest {
    private final ManualShard shard = new ManualShard();
    private final DueCheckpoints checkpoints = new DueCheckpoints(shard);
    private final List<ShardMember> begun = new ArrayList<>();

    private final class Log extends ShardMember {
        @Override
        boolean checkpoint() {
            return begun.add(this);
        }

        @Override
        LogCheckpoint takeCheckpoint() {
            return new LogCheckpoint("spool", 0, 1, 0, 0, 0);
        }

        @Override
        boolean isClosed() {
            return false;
        }

        @Override
        boolean needsTicks() {
            return false;
        }

        @Override
        boolean releaseFiles() {
            return true;
        }

        @Override
        void flush() {}

        @Override
        void tellNews() {}

        @Override
        void tick() {}

        @Override
        void changed() {}
    }

    private void beginRound(int logs) {
        for (int i = 0; i < logs; i++) {
            checkpoints.queue(new Log());
        }
        checkpoints.take(true);
    }

    private void withQuickDisk(int ms) {
        for (int i = 0; i < ms; i += 10) {
            begun.forEach(checkpoints::flushed);
            shard.advanceMs(10);
        }
    }

    @Test
    void aThousandLogsTakeTurnsAndAreDoneBeforeTheNextRound() {
        beginRound(1_000);
        withQuickDisk(990);
        assertEquals(20, begun.size());
        withQuickDisk(50_000);
        assertEquals(1_000, begun.size());
    }

    @Test
    void aDiskThatStallsIsGivenSixteenAndTheRestLater() {
        beginRound(100);
        for (int second = 0; second < 60; second++) {
            shard.advanceMs(1_000);
        }
        assertEquals(16, begun.size());
        withQuickDisk(10_000);
        assertEquals(100, begun.size());
    }
}
