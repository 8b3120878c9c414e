package io.odradek.raft.runtime;

import io.odradek.log.shard.Shard;
import io.odradek.raft.Entry;
import io.odradek.raft.core.Output;
import io.odradek.raft.store.RaftStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs a Raft node's store operations in order, off the event loop. Operations that are submitted while the disk is
 * busy form the next batch, which shares one fsync (group commit).
 *
 * <p>Confined to its event loop, except for {@link #run}, which has exclusive access to the store: only one batch is in
 * flight at a time.
 */
final class RaftStoreExecutor {

    private static final Logger LOG = LoggerFactory.getLogger(RaftStoreExecutor.class);

    /** An operation on the store; the callback that it returns runs on the event loop. */
    interface Job {
        Runnable run(RaftStore store) throws IOException;
    }

    /** The callback of jobs without a result. */
    static final Runnable NO_CALLBACK = () -> {};

    /** A queued operation. */
    private sealed interface Work {
        record WriteWork(Output.Write write) implements Work {}

        record JobWork(Job job) implements Work {}
    }

    private final RaftStore store;
    private final Shard shard;
    private final Executor io;
    private final LongSupplier writeSequence;
    private final LongConsumer synced;
    private final Consumer<Runnable> loopTask;
    private final Consumer<Throwable> failed;

    private List<Work> waiting = new ArrayList<>();
    private long reported;
    private boolean busy;
    private boolean storeFailed;
    private @Nullable Runnable closed;

    RaftStoreExecutor(
            RaftStore store,
            Shard shard,
            Executor io,
            LongSupplier writeSequence,
            LongConsumer synced,
            Consumer<Runnable> loopTask,
            Consumer<Throwable> failed) {
        this.store = store;
        this.shard = shard;
        this.io = io;
        this.writeSequence = writeSequence;
        this.synced = synced;
        this.loopTask = loopTask;
        this.failed = failed;
    }

    void write(Output.Write write) {
        add(new Work.WriteWork(write));
    }

    void submit(Job job) {
        add(new Work.JobWork(job));
    }

    private void add(Work work) {
        if (!storeFailed && closed == null) {
            waiting.add(work);
        }
    }

    /** Closes the store once all queued operations have completed or failed, then runs {@code done}. */
    void close(Runnable done) {
        closed = done;
        startNextBatch();
    }

    /** Starts the next batch unless one is in flight. */
    void startNextBatch() {
        if (busy) {
            return;
        }
        if (waiting.isEmpty()) {
            closeIfRequested();
            return;
        }
        busy = true;
        List<Work> batch = waiting;
        waiting = new ArrayList<>();
        long sequence = writeSequence.getAsLong();
        io.execute(() -> run(batch, sequence));
    }

    private void closeIfRequested() {
        Runnable done = closed;
        if (done == null) {
            return;
        }
        closed = null;
        busy = true;
        io.execute(() -> {
            try {
                store.close();
            } catch (IOException e) {
                // Everything that was acknowledged is already fsynced.
                LOG.warn("Failed to close the Raft store", e);
            }
            shard.execute(done);
        });
    }

    @SuppressWarnings("CatchingThrowable") // The event loop must learn of any failure.
    private void run(List<Work> batch, long sequence) {
        List<Runnable> after = new ArrayList<>();
        try {
            perform(batch, after);
        } catch (Throwable problem) {
            shard.execute(() -> fail(problem));
            return;
        }
        shard.execute(() -> finish(sequence, after));
    }

    private void perform(List<Work> batch, List<Runnable> after) throws IOException {
        // The vote goes first: no entry may be on disk before its term is.
        for (Work work : batch.reversed()) {
            if (work instanceof Work.WriteWork(Output.SaveVote(int term, int votedFor, UUID directory))) {
                store.saveVote(term, votedFor, directory);
                break;
            }
        }
        AppendBuffer appends = new AppendBuffer(store);
        boolean appended = false;
        for (Work work : batch) {
            if (work instanceof Work.WriteWork(Output.Append append)) {
                appends.add(append);
                appended = true;
                continue;
            }
            appends.write();
            switch (work) {
                case Work.WriteWork(Output.Write write) -> perform(write);
                case Work.JobWork(Job job) -> after.add(job.run(store));
            }
        }
        appends.write();
        if (appended) {
            store.sync();
        }
    }

    private void perform(Output.Write write) throws IOException {
        switch (write) {
            case Output.SaveVote _, Output.Append _ -> {}
            case Output.TruncateSuffix(long fromIndex) -> store.truncateFrom(fromIndex);
            case Output.ResetLog(long index, int term) -> store.resetLog(index, term);
        }
    }

    /** Merges consecutive appends into one write. */
    private static final class AppendBuffer {
        private static final int BYTES_MAX = 1 << 20;

        private final RaftStore store;
        private final List<Entry> entries = new ArrayList<>();
        private int previousTerm;
        private int bytes;

        AppendBuffer(RaftStore store) {
            this.store = store;
        }

        void add(Output.Append append) throws IOException {
            if (entries.isEmpty()) {
                previousTerm = append.previousTerm();
            }
            for (Entry entry : append.entries()) {
                entries.add(entry);
                bytes += entry.weight();
            }
            if (bytes >= BYTES_MAX) {
                write();
            }
        }

        void write() throws IOException {
            if (!entries.isEmpty()) {
                store.append(entries, previousTerm);
                entries.clear();
                bytes = 0;
            }
        }
    }

    private void finish(long sequence, List<Runnable> after) {
        busy = false;
        loopTask.accept(() -> {
            if (sequence > reported) {
                reported = sequence;
                synced.accept(sequence);
            }
            after.forEach(Runnable::run);
        });
        startNextBatch();
    }

    private void fail(Throwable problem) {
        busy = false;
        storeFailed = true;
        waiting.clear();
        failed.accept(problem);
        startNextBatch();
    }
}
