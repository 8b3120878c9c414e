package io.odradek.broker.replica.store;

import io.odradek.log.batch.BatchCursor;
import io.odradek.log.partition.EpochStart;
import io.odradek.log.partition.FlushTask;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.partition.PartitionLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/**
 * A future log that is filled from the bucket and then from the current log, and replaces that log in the same log
 * directory. All methods block and run on I/O threads, one at a time; {@code LogRecall} drives them.
 */
public final class RecalledLog {
    private static final long FLUSH_BYTES = 32L << 20;

    /** Replaying a long history meets far more producers than the current log knows, whose state is adopted anyway. */
    private static final int PRODUCERS_MAX = 10_000;

    private final FutureLogManager futures;
    private final SuspendedLogWorker worker;
    private final LogDirectories directories;
    private final FutureLog copy;
    private final PartitionLog log;
    private long unflushedBytes;
    private int flushedSegments = 1;

    public RecalledLog(LogStore store, FutureLog copy) {
        this.futures = store.futures();
        this.worker = store.suspendedLogs();
        this.directories = store.directories();
        this.copy = copy;
        this.log = copy.log();
    }

    public FutureLog future() {
        return copy;
    }

    /**
     * Appends batches from the bucket, which reach up to {@code end}.
     *
     * @param epochs are recorded even if compaction has removed their batches
     */
    public void appendRemote(List<ByteBuffer> blocks, List<EpochStart> epochs, long end, long nowMs)
            throws IOException {
        for (ByteBuffer block : blocks) {
            var cursor = new BatchCursor(block.duplicate());
            int from = block.position();
            long nextEpochStart = Long.MIN_VALUE;
            while (cursor.next()) {
                if (cursor.view().baseOffset() >= nextEpochStart) {
                    append(block.slice(from, cursor.view().position() - from), nowMs);
                    from = cursor.view().position();
                    nextEpochStart = assignEpochs(epochs, cursor.view().baseOffset());
                }
            }
            append(block.slice(from, block.limit() - from), nowMs);
        }
        var _ = assignEpochs(epochs, end - 1);
    }

    /** Records the epochs that begin at or below {@code offset}, and returns where the next one begins. */
    private long assignEpochs(List<EpochStart> epochs, long offset) {
        for (EpochStart epoch : epochs) {
            if (epoch.startOffset() > offset) {
                return epoch.startOffset();
            }
            if (epoch.epoch() > log.latestEpoch()) {
                log.assignEpochStart(epoch.epoch(), Math.max(epoch.startOffset(), log.logEndOffset()));
            }
        }
        return Long.MAX_VALUE;
    }

    private void append(ByteBuffer batches, long nowMs) throws IOException {
        int bytes = batches.remaining();
        if (bytes > 0) {
            futures.append(copy, batches, nowMs);
            afterAppend(bytes);
        }
    }

    /** Appends a slice of the current log, and closes it. */
    public void appendLocal(LogSlice slice, long nowMs) throws IOException {
        append(FutureLogManager.read(slice), nowMs);
    }

    private void afterAppend(int bytes) throws IOException {
        unflushedBytes += bytes;
        if (log.producerCount() > PRODUCERS_MAX) {
            log.expireProducers(Long.MAX_VALUE / 2);
        }
        if (unflushedBytes >= FLUSH_BYTES || log.segmentCount() != flushedSegments) {
            flush();
        }
    }

    /** Bounds the open files, and the time for which the swap keeps the replica offline. */
    public void flush() throws IOException {
        FlushTask task = log.beginFlush();
        task.run();
        log.completeFlush(task);
        log.releaseHandles();
        unflushedBytes = 0;
        flushedSegments = log.segmentCount();
    }

    /**
     * Copies the rest of the suspended {@code source} and swaps the two logs, as a move between log directories does.
     * Both are closed afterwards. A crash at any point leaves one of them, complete.
     *
     * @param from the offset up to which the copy is complete
     * @param state the offsets of the new log
     * @param done receives whether the logs were swapped, on any thread
     */
    public void replace(PartitionLog source, long from, LogCheckpoint state, long nowMs, Consumer<Boolean> done) {
        String name = state.topic() + "-" + state.partition();
        Consumer<IOException> onFailure = e -> {
            FutureLogManager.closeQuietly(source);
            futures.abandon(copy, name, e);
            done.accept(false);
        };
        try {
            log.adoptProducers(source.producersAt(from, nowMs), nowMs);
            futures.copyRest(copy, source, from, state.logStartOffset());
            log.allowRemovalBelow(source.compactedByAll());
            log.close(true);
            // The checkpoint's recovery point must be valid for either log.
            source.close(true);
        } catch (IOException e) {
            directories.check(source, e);
            onFailure.accept(e);
            return;
        }
        worker.run(source, state, _ -> futures.swap(copy, copy.directory(), name, done), failure -> {
            if (failure != null) {
                // This may be the control event loop.
                worker.run(source, null, _ -> onFailure.accept(failure), _ -> {});
            }
        });
    }
}
