package io.odradek.broker.replica.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.replica.store.LogCheckpoint;
import io.odradek.broker.support.ManualShard;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class OpenLogCacheTest {
    private final OpenLogCache cache = new OpenLogCache(new ManualShard(), 2);
    private final List<Replica> replicas =
            Stream.generate(Replica::new).limit(4).toList();

    @Test
    void aUsedLogIsSparedOnce() {
        cache.touch(replicas.get(0));
        replicas.subList(1, 4).forEach(cache::opened);
        assertEquals(List.of(true, false, false, true), filesOpen());
    }

    @Test
    void aFlushThatCompletesDuringAnEvictionDoesNotDisturbIt() {
        replicas.getFirst().onRelease = () -> {
            cache.flushed();
            return false;
        };
        replicas.subList(0, 3).forEach(ManagedReplica::markUsed);
        replicas.forEach(cache::opened);
        assertEquals(List.of(true, false, false, true), filesOpen());
    }

    @Test
    void aLogThatGoesOfflineDuringItsEvictionIsForgotten() {
        Replica failing = replicas.getFirst();
        failing.onRelease = () -> {
            cache.forget(failing);
            return false;
        };
        replicas.subList(0, 3).forEach(cache::opened);
        assertEquals(List.of(true, true), filesOpen().subList(1, 3));
    }

    private List<Boolean> filesOpen() {
        return replicas.stream().map(ManagedReplica::hasOpenFiles).toList();
    }

    private static final class Replica extends ManagedReplica {
        BooleanSupplier onRelease = () -> true;

        @Override
        public boolean needsFlush() {
            return false;
        }

        @Override
        public boolean releaseFiles() {
            return onRelease.getAsBoolean();
        }

        @Override
        public void afterStateChange() {}

        @Override
        public void scheduleFlush() {}

        @Override
        public void flush() {}

        @Override
        public void notifyWatchers() {}

        @Override
        public void tick() {}

        @Override
        public void changed() {}

        @Override
        public boolean needsTicks() {
            return false;
        }

        @Override
        public boolean isClosed() {
            return false;
        }

        @Override
        public boolean checkpoint() {
            return false;
        }

        @Override
        public LogCheckpoint takeCheckpoint() {
            throw new UnsupportedOperationException();
        }
    }
}
