package io.odradek.broker.coordinator.runtime;

import io.odradek.broker.replica.disk.IoExecutor;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.partition.LogException;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.ReadOutcome;
import io.odradek.log.shard.Shard;
import io.odradek.wire.coordinator.CoordinatorRecord;
import java.io.Serial;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Loads a coordinator's log from start to end. Chunks are read and parsed on I/O threads, and replayed on the event
 * loop in slices of 1 ms so that other work is not delayed. Confined to the event loop.
 *
 * <p>A follower calls it repeatedly to stay current ({@link StandbyCoordinators}), and a new leader completes that
 * load.
 */
final class CoordinatorLoader<S extends CoordinatorStateMachine> {
    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int CLOCK_EVERY = 64;

    /** The part of a log that may be replayed. */
    interface Source {
        long end();

        /**
         * Returns at least one batch, however large. Called only right after {@link #end} has shown that there is one.
         */
        ReadOutcome read(long offset, int bytesMax) throws LogException;
    }

    /** Receives the result of a load. */
    interface Listener<S extends CoordinatorStateMachine> {
        void loaded(S machine, CoordinatorLoader<S> statistics);

        /** The reason names the offset. */
        void failed(String reason);
    }

    private record Run<S extends CoordinatorStateMachine>(Source log, Listener<S> listener) {}

    private final Shard shard;
    private final IoExecutor io;
    private final CoordinatorKind<S> kind;
    private final int chunkBytes;
    private final S machine;
    private final NonBlockingReader reader = new NonBlockingReader();
    private long offset;

    /** Null while idle at the end of the log. */
    private @Nullable Run<S> run;

    private long startedNanos;
    private boolean cancelled;
    private long records;
    private long unknown;
    private long bytes;

    /**
     * @param start the log start offset
     */
    CoordinatorLoader(Shard shard, IoExecutor io, CoordinatorKind<S> kind, int chunkBytes, long start) {
        this.shard = shard;
        this.io = io;
        this.kind = kind;
        this.chunkBytes = chunkBytes;
        this.machine = kind.machines().get();
        this.offset = start;
    }

    /** Continues reading to the end of {@code log}, and resets the statistics. */
    void readToEnd(Source log, Listener<S> listener) {
        boolean idle = run == null;
        run = new Run<>(log, listener);
        startedNanos = shard.nanoTime();
        records = 0;
        unknown = 0;
        bytes = 0;
        if (idle) {
            next();
        }
    }

    /** Whether there was nothing to read. */
    boolean isEmpty() {
        return bytes == 0;
    }

    /** The offset to read next. */
    long offset() {
        return offset;
    }

    void cancel() {
        cancelled = true;
    }

    /** Reads the next chunk, or ends. */
    private void next() {
        if (cancelled || run == null) {
            return;
        }
        Source log = run.log;
        Listener<S> listener = run.listener;
        if (offset >= log.end()) {
            run = null;
            listener.loaded(machine, this);
            return;
        }
        try {
            switch (reader.tryRead(() -> log.read(offset, chunkBytes))) {
                case LogSlice slice -> {
                    long next = slice.nextOffset();
                    io.of(slice.path()).execute(() -> decode(slice, next));
                }
                case ReadOutcome.Empty(long at) -> listener.failed("no data at offset " + at);
                case ReadOutcome.OutOfRange(long start, long end) -> {
                    if (start > offset) {
                        offset = start;
                        shard.execute(this::next);
                    } else {
                        listener.failed("offset %d is not in the log, which ends at %d".formatted(offset, end));
                    }
                }
            }
        } catch (PageCacheMissException miss) {
            io.of(miss.path()).execute(() -> {
                miss.prefetch();
                shard.execute(this::next);
            });
        } catch (LogException e) {
            listener.failed("failed to read offset %d: %s".formatted(offset, e.getMessage()));
        }
    }

    // Any exception must fail the load, or the coordinator would stay loading forever.
    @SuppressWarnings("CatchingUnchecked")
    private void decode(LogSlice slice, long next) {
        try {
            CoordinatorLogChunk chunk = CoordinatorLogChunk.read(slice, kind.reader());
            shard.execute(() -> replay(chunk, 0, next));
        } catch (CoordinatorLoadException | RuntimeException e) {
            shard.execute(() -> failed(String.valueOf(e.getMessage())));
        }
    }

    private void failed(String reason) {
        if (!cancelled && run != null) {
            run.listener.failed(reason);
        }
    }

    @SuppressWarnings("CatchingUnchecked") // A state machine that throws on a record must not become active.
    private void replay(CoordinatorLogChunk chunk, int from, long next) {
        if (cancelled) {
            return;
        }
        List<CoordinatorLogChunk.Entry> entries = chunk.entries();
        long until = shard.nanoTime() + SLICE_NANOS;
        int at = from;
        try {
            while (at < entries.size()) {
                replay(entries.get(at));
                at++;
                if (at % CLOCK_EVERY == 0 && shard.nanoTime() - until >= 0) {
                    int rest = at;
                    shard.execute(() -> replay(chunk, rest, next));
                    return;
                }
            }
        } catch (RuntimeException e) {
            failed("failed to replay the record at offset %d: %s"
                    .formatted(entries.get(at).offset(), e));
            return;
        }
        machine.onCompactedUntil(chunk.compactedUntilMs());
        records += entries.size();
        unknown += chunk.unknown();
        bytes += chunk.bytes();
        offset = next;
        next();
    }

    private void replay(CoordinatorLogChunk.Entry entry) {
        switch (entry) {
            case CoordinatorLogChunk.Plain(long _, CoordinatorRecord record) -> machine.replay(record);
            case CoordinatorLogChunk.Transactional(long _, long producerId, CoordinatorRecord record) ->
                machine.replayTransactional(producerId, record);
            case CoordinatorLogChunk.TransactionEnd(long _, long producerId, boolean commit) ->
                machine.onTransactionEnd(producerId, commit);
        }
    }

    @Override
    public String toString() {
        return "%d records (%d bytes) in %d ms%s"
                .formatted(
                        records,
                        bytes,
                        TimeUnit.NANOSECONDS.toMillis(shard.nanoTime() - startedNanos),
                        unknown == 0 ? "" : "; skipped " + unknown + " records of unknown types");
    }

    /** A coordinator's log is unreadable or contains an invalid record. */
    static final class CoordinatorLoadException extends Exception {
        @Serial
        private static final long serialVersionUID = 1L;

        CoordinatorLoadException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }
}
