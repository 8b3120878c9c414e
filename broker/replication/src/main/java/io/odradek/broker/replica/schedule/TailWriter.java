package io.odradek.broker.replica.schedule;

import io.odradek.broker.replica.disk.LogDirSpace;
import io.odradek.log.partition.LogException;
import io.odradek.log.shard.Shard;
import io.odradek.log.tail.TailMemory;
import io.odradek.log.tail.WriteQueue;
import io.odradek.log.tail.WriteScheduler;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Has I/O threads drain the {@link WriteQueue}s of an event loop's logs in one log directory. Records that the journal makes
 * durable wait for the next sweep, and so reach their segment in large writes. Confined to its event loop unless noted.
 */
public final class TailWriter {
    private static final long SWEEP_NANOS = 100_000_000;

    /** A tail with this many unwritten bytes does not wait for the sweep. */
    private static final int WRITE_BYTES = 1 << 20;

    /** At this many, its partition's appends wait. */
    private static final int FULL_BYTES = 8 << 20;

    /** The writer's view of a replica. */
    public interface Owner {
        boolean isClosed();

        /** An I/O thread has tried to apply the log's queued writes. */
        void onWritten();

        void beforeFileOpen();
    }

    private final Shard shard;
    private final Executor io;
    private final LogDirSpace space;
    private final TailMemory memory;
    private final boolean writesAtOnce;
    private final Set<Log> swept = new LinkedHashSet<>();
    private boolean sweepScheduled;
    private final List<Log> starting = new ArrayList<>();

    /** Shared with the I/O threads, as is {@link #workerQueued}. A log is in it at most once. */
    private final Queue<Log> handedOver = new ConcurrentLinkedQueue<>();

    private final AtomicBoolean workerQueued = new AtomicBoolean();

    /** Shared with the I/O threads. A segment has up to four files, and their closes share one hand-off. */
    private final Queue<Runnable> closes = new ConcurrentLinkedQueue<>();

    private final AtomicBoolean closerQueued = new AtomicBoolean();

    /** @param writesAtOnce whether acknowledgements wait for the write, and not for a flush */
    public TailWriter(Shard shard, Executor io, LogDirSpace space, boolean writesAtOnce) {
        this.shard = shard;
        this.io = io;
        this.space = space;
        this.memory = space.memory();
        this.writesAtOnce = writesAtOnce;
    }

    public Log newLog(Owner replica, WriteQueue queue, boolean ofCoordinator) {
        return new Log(replica, queue, ofCoordinator);
    }

    /** The scheduler of one log. */
    public final class Log implements WriteScheduler {
        private final Owner replica;
        private final WriteQueue queue;
        private final boolean ofCoordinator;
        private boolean isSwept;
        private boolean due;
        private boolean inFlight;

        private Log(Owner replica, WriteQueue queue, boolean ofCoordinator) {
            this.replica = replica;
            this.queue = queue;
            this.ofCoordinator = ofCoordinator;
        }

        @Override
        public TailMemory memory() {
            return memory;
        }

        /** Whether appends must wait. Where a write has failed, they fail too. */
        public boolean isFull() {
            long unwritten = queue.unwrittenBytes();
            return (lacksMemory() || unwritten >= FULL_BYTES || (unwritten > 0 && !holdsSpace())) && !queue.hasFailed();
        }

        public boolean lacksMemory() {
            return memory.usedBytes() >= memory.budgetBytes();
        }

        /** Its replica is being closed, and must not stay in memory until the next sweep. */
        public void forget() {
            isSwept = false;
            swept.remove(this);
        }

        /** The limit on memory is for writers that do not wait: coordinators and transaction markers. */
        @Override
        public void admit(int bytes) throws IOException {
            if (memory.usedBytes() >= 2 * memory.budgetBytes()) {
                throw new LogException(
                        LogException.Category.RETRIABLE,
                        "%d MiB of records are waiting for the disk of its log directory"
                                .formatted(memory.usedBytes() >> 20),
                        null);
            }
            space.admit(bytes, ofCoordinator);
        }

        @Override
        public boolean holdsSpace() {
            return space.covers(2);
        }

        @Override
        public void schedule(boolean urgent) {
            if (!isSwept) {
                isSwept = true;
                swept.add(this);
                sweepLater();
            }
            if (!due && (urgent || writesAtOnce || queue.unwrittenBytes() >= WRITE_BYTES || isTight())) {
                due = true;
                if (!inFlight) {
                    start(this);
                }
            }
        }

        @Override
        public void beforeFileOpen() {
            replica.beforeFileOpen();
        }

        @Override
        public void runBlocking(Runnable task) {
            closes.add(task);
            if (closerQueued.compareAndSet(false, true)) {
                io.execute(TailWriter.this::closeFiles);
            }
        }
    }

    /** On an I/O thread. */
    private void closeFiles() {
        closerQueued.set(false);
        for (Runnable close = closes.poll(); close != null; close = closes.poll()) {
            close.run();
        }
    }

    private boolean isTight() {
        return !space.covers(4) || memory.usedBytes() > memory.budgetBytes() / 2;
    }

    /** Everything that the current event-loop iteration appends shares one hand-off. */
    private void start(Log log) {
        log.inFlight = true;
        starting.add(log);
        if (starting.size() == 1) {
            shard.execute(() -> {
                starting.forEach(each -> each.due = false);
                handedOver.addAll(starting);
                starting.clear();
                addWorker();
            });
        }
    }

    private void addWorker() {
        if (!handedOver.isEmpty() && workerQueued.compareAndSet(false, true)) {
            io.execute(this::work);
        }
    }

    /** On an I/O thread. It takes no more than it finds, so that flushes get their turn. */
    private void work() {
        workerQueued.set(false);
        for (int left = handedOver.size(); left > 0; left--) {
            Log log = handedOver.poll();
            if (log == null) {
                return;
            }
            try {
                var _ = log.queue.tryDrain();
            } finally {
                shard.execute(() -> onDrained(log));
            }
        }
    }

    private void onDrained(Log log) {
        log.inFlight = false;
        if (!log.replica.isClosed()) {
            if (log.due) {
                start(log);
            }
            log.replica.onWritten();
        }
    }

    private void sweepLater() {
        if (!sweepScheduled) {
            sweepScheduled = true;
            Shard.Timer _ = shard.schedule(this::sweep, SWEEP_NANOS);
        }
    }

    private void sweep() {
        sweepScheduled = false;
        addWorker(); // For the logs behind a slow one.
        for (Log log : swept) {
            log.isSwept = !log.replica.isClosed() && log.queue.sweep();
            if (log.isSwept && !log.inFlight && !log.queue.isEmpty()) {
                start(log);
            }
        }
        swept.removeIf(log -> !log.isSwept);
        if (!swept.isEmpty()) {
            sweepLater();
        }
    }
}
