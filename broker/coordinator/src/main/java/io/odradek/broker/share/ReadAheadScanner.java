package io.odradek.broker.share;

import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.broker.replica.request.FetchWatch;
import io.odradek.broker.replica.request.FetchWatch.ReadRequest;
import io.odradek.broker.replica.request.PartitionReadResult;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.share.rules.InFlightRecords;
import io.odradek.broker.share.rules.ReadAheadResult;
import io.odradek.broker.share.rules.RecordVisibility;
import io.odradek.broker.share.rules.ShareGroupConfig;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.segment.AbortedTransaction;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Reads ahead in the log for one share partition, like a consumer, and reports the deliverable records to its
 * {@link InFlightRecords}. Each record is read once, on an I/O thread, and not retained. Confined to its event loop.
 */
final class ReadAheadScanner implements FetchWatch.Subscriber {
    /** The read size and pause for a leader or a standby. */
    enum Role {
        LEADER(512 << 10, 0),
        /**
         * Reads in small steps, because its event loop also replicates the acknowledgements that the group's members
         * wait for.
         */
        STANDBY(64 << 10, 10);

        private final int bytes;
        private final long pauseMs;

        Role(int bytes, long pauseMs) {
            this.bytes = bytes;
            this.pauseMs = pauseMs;
        }
    }

    private static final long RETRY_MS = 500;

    private final SharePartitionContext context;
    private final PartitionKey partition;
    private final int leaderEpoch;
    private final InFlightRecords inFlight;
    private final Role role;
    private final Runnable changed;
    private FetchWatch watch;
    private RecordVisibility visibility = RecordVisibility.ALL;

    /** A read is in flight, or is backing off after a failure. */
    private boolean busy;

    /** The scanner waits for a notification of new data, at the log end or for a download. */
    private boolean waiting;

    private boolean ended;
    private final FreshRange fresh = new FreshRange();

    /**
     * @param changed called when a scan was applied or there is more to read
     */
    ReadAheadScanner(
            SharePartitionContext context,
            PartitionKey partition,
            int leaderEpoch,
            InFlightRecords inFlight,
            Role role,
            Runnable changed) {
        this.role = role;
        this.context = context;
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
        this.inFlight = inFlight;
        this.changed = changed;
        this.watch = watch();
    }

    private FetchWatch watch() {
        // With an empty rack, a follower serves the read too.
        var fetcher = new FetchWatch.FetcherInfo(
                -1, -1, context.shard().nanoTime(), "", visibility.readsCommitted(), true, false);
        return new FetchWatch(this, fetcher, partition.topicId(), partition.partition(), partition);
    }

    /** Applies changed configs to the in-flight records and to further reads. */
    void configure(ShareGroupConfig rules) {
        var current =
                new RecordVisibility(rules.readsCommitted(), context.replicas().deliveryDelayMs(partition));
        inFlight.visibility(current);
        if (!current.equals(visibility)) {
            visibility = current;
            watch.close();
            watch = watch();
            waiting = false;
        }
    }

    /** Continues scanning if more records are needed. */
    void maybeScan(ShareGroupConfig rules) {
        configure(rules);
        if (busy || waiting || !inFlight.needsScan(rules)) {
            return;
        }
        try {
            readFrom(inFlight.scanFrom());
        } catch (PageCacheMissException miss) {
            busy = true;
            context.replicas().prefetch(miss, this::resume);
        }
    }

    private void readFrom(long from) throws PageCacheMissException {
        PartitionReadResult read = context.replicas()
                .read(new ReadRequest(
                        watch, ReadRequest.Kind.CONSUMER, from, leaderEpoch, -1, -1, role.bytes, true, false));
        @Nullable LogSlice slice = read.slice();
        if (read.logStartOffset() > from) {
            inFlight.onLogStart(read.logStartOffset());
            pause(0);
        } else if (slice != null) {
            read.countAsSent();
            busy = true;
            FetchWatch reader = watch;
            context.runOnIoThread(
                    slice,
                    () -> scan(slice, read.forConsumer().aborted(), reader),
                    result -> applyScan(from, slice.firstOffset(), result, reader));
        } else if (read.isLoading() || (read.error() == ErrorCode.NONE && !read.more())) {
            waiting = true;
        } else {
            // The group is ahead of the log end, or the read failed.
            pause(RETRY_MS);
        }
    }

    private ReadAheadResult scan(LogSlice slice, List<AbortedTransaction> aborted, FetchWatch reader) {
        try {
            return ReadAheadResult.of(
                    SharePartitionContext.bytes(slice), slice.firstOffset(), slice.nextOffset(), aborted);
        } catch (IOException e) {
            if (!slice.isInMemory()) {
                context.shard().execute(() -> context.replicas().reportReadFailure(reader, e));
            }
            return new ReadAheadResult(List.of(), slice.firstOffset(), false);
        }
    }

    private void applyScan(long from, long firstRead, ReadAheadResult scan, FetchWatch reader) {
        if (ended) {
            return;
        }
        if (!reader.equals(watch)) { // It was read under the previous configs.
            resume();
            return;
        }
        StepTime now = context.now();
        // Standbys have a separate limit, so that they take no capacity from the partitions that this broker leads.
        AtomicInteger delayed = role == Role.LEADER ? context.stats().delayed : context.stats().standbyDelayed;
        fresh.onScanned(firstRead, scan.next(), now.monotonicMs());
        inFlight.applyScan(scan, now.wallMs(), Math.max(0, context.settings().delayedMax() - delayed.get()));
        busy = false;
        if (scan.corrupt()) {
            reportCorrupt(scan.next());
        }
        if (scan.corrupt() || scan.next() == from) {
            pause(RETRY_MS);
        } else if (role.pauseMs > 0) {
            pause(role.pauseMs);
        }
        changed.run();
    }

    /** Requests a repair of the batch at {@code offset}. */
    void reportCorrupt(long offset) {
        context.replicas().reportCorruption(watch, offset);
    }

    /** Whether all its batches were recently checked and loaded into the page cache. */
    boolean isFresh(LogSlice slice) {
        return fresh.covers(
                slice.firstOffset(), slice.nextOffset(), context.now().monotonicMs());
    }

    private void pause(long ms) {
        busy = true;
        Shard.Timer _ = context.after(ms, this::resume);
    }

    private void resume() {
        busy = false;
        changed.run();
    }

    @Override
    public Shard shard() {
        return context.shard();
    }

    @Override
    public boolean wantsLeadershipChanges() {
        return true;
    }

    @Override
    public void onNotifications(List<FetchWatch.Notification> notification) {
        waiting = false;
        changed.run();
    }

    void end() {
        ended = true;
        watch.close();
    }
}
