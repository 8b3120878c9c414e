package io.odradek.broker.fetch;

import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.replica.request.FetchWatch;
import io.odradek.broker.replica.request.PartitionReadResult;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.FetchRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An incremental fetch session (KIP-227): the partitions that one client fetches, and its delayed fetch requests.
 * Confined to its event loop.
 *
 * <p>Only partitions that may have new data are read: those that the client just listed, those that it was sent records
 * of without advancing its offset, and those for which their event loop reported a change. What a position is
 * differs between a {@link ConsumerFetchSession} and a {@link FollowerFetchSession}.
 */
abstract sealed class FetchSession implements FetchWatch.Subscriber permits ConsumerFetchSession, FollowerFetchSession {
    private static final int WAIT_MS_MAX = 100_000;

    private final int id;
    final FetchSessionCache sessions;
    private final boolean byTopicId;
    private final boolean readsCommitted;
    final RequestContext creator;
    final FetchSessionPartitions partitions;
    final ReadyPartitionQueue ready = new ReadyPartitionQueue();
    private final List<FetchSessionPartition> changed = new ArrayList<>();

    private final ArrayDeque<PendingFetch> parked = new ArrayDeque<>(1);
    private final ArrayDeque<PendingFetch> arrived = new ArrayDeque<>(0);
    private boolean reading;
    private boolean changedSinceRead;
    private boolean closed;
    private int nextEpoch = 1;
    private boolean offsetsDue;
    private long lastUsedNanos;

    /** @param id 0 for a sessionless fetch, which ends with its one request */
    static FetchSession open(int id, FetchSessionCache sessions, PendingFetch first) {
        return first.follower() < 0
                ? new ConsumerFetchSession(id, sessions, first)
                : new FollowerFetchSession(id, sessions, first);
    }

    FetchSession(int id, FetchSessionCache sessions, PendingFetch first) {
        this.id = id;
        this.sessions = sessions;
        this.byTopicId = first.byTopicId();
        this.readsCommitted = first.readsCommitted();
        this.creator = first.context();
        this.lastUsedNanos = sessions.shard().nanoTime();
        this.partitions = new FetchSessionPartitions(this, sessions, first);
    }

    int id() {
        return id;
    }

    boolean isFollower() {
        return this instanceof FollowerFetchSession;
    }

    /** How many of the waiting requests may go on waiting when this one arrives. */
    abstract int mayStayParked(PendingFetch call);

    /** Applies the positions that a request lists. */
    abstract void update(PendingFetch call);

    abstract long maxWaitNanos(long requestedNanos);

    /** Called before partitions are read for the oldest request. Returns false to complete it without records. */
    abstract boolean prepare(PendingFetch head);

    /** Whether {@link #takeRound} has partitions besides those in the ready queue. */
    abstract boolean hasOtherReads();

    /** Removes and returns the partitions to read for the oldest request. */
    abstract List<FetchSessionPartition> takeRound(PendingFetch head);

    /** How much each of this many event loops may read for one response. */
    abstract int loopBytesMax(int loops);

    /** Called for each response, after {@link #onSent}. */
    abstract void beforeReply(FetchResponseBuilder response);

    abstract void onRead(FetchSessionPartition partition, PartitionReadResult read);

    /** The partition was sent records, or a result that {@link PartitionReadResult#requiresImmediateResponse}. */
    abstract void onSent(FetchSessionPartition partition, PartitionReadResult read);

    long lastUsedNanos() {
        return lastUsedNanos;
    }

    @Override
    public Shard shard() {
        return sessions.shard();
    }

    /** Validates that the request continues this session with the expected epoch, and if so increments the epoch. */
    ErrorCode advance(PendingFetch call) {
        if (call.request().sessionEpoch() != nextEpoch) {
            return ErrorCode.INVALID_FETCH_SESSION_EPOCH;
        }
        if (call.byTopicId() != byTopicId) {
            return ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR;
        }
        if (call.readsCommitted() != readsCommitted
                || (call.follower() >= 0) != isFollower()
                || !isCreator(call.context())) {
            return ErrorCode.FETCH_SESSION_ID_NOT_FOUND; // The client then creates a new session.
        }
        nextEpoch = nextEpoch == Integer.MAX_VALUE ? 1 : nextEpoch + 1;
        return ErrorCode.NONE;
    }

    /**
     * A request is authorized only for the partitions that it lists, so it must not inherit partitions that were
     * authorized for another client.
     */
    boolean isCreator(RequestContext context) {
        return context.principal().equals(creator.principal())
                && context.clientHost().equals(creator.clientHost());
    }

    // ------------------------------------------------------------------ requests

    void submit(PendingFetch call) {
        lastUsedNanos = shard().nanoTime();
        if (reading) {
            arrived.add(call);
        } else {
            accept(call);
        }
    }

    private void accept(PendingFetch call) {
        int keep = mayStayParked(call);
        while (parked.size() > keep) {
            respond(parked.remove(), null);
        }
        apply(call);
        parked.add(call);
        long wait = TimeUnit.MILLISECONDS.toNanos(Math.min(call.request().maxWaitMs(), WAIT_MS_MAX));
        call.startTimer(shard(), maxWaitNanos(wait), this::completePending);
        completePending();
    }

    private void apply(PendingFetch call) {
        partitions.resolveAgain().forEach(ready::add);
        for (FetchRequest.ForgottenTopic topic : call.request().forgottenTopicsData()) {
            for (int partition : topic.partitions()) {
                partitions.forget(topic.topic(), topic.topicId(), partition);
            }
        }
        update(call);
    }

    final void start(
            FetchWatch.ReadRequest.Kind kind, FetchRequest.FetchTopic topic, FetchRequest.FetchPartition fetched) {
        FetchSessionPartition partition = partitions.getOrAdd(topic.topic(), topic.topicId(), fetched.partition());
        partition.start(
                kind,
                fetched.fetchOffset(),
                fetched.currentLeaderEpoch(),
                fetched.lastFetchedEpoch(),
                fetched.flushedOffset(),
                Math.max(0, fetched.partitionMaxBytes()));
        ready.add(partition);
    }

    @Override
    public void onNotifications(List<FetchWatch.Notification> notification) {
        for (FetchWatch.Notification event : notification) {
            @Nullable FetchSessionPartition partition = partitions.find(event.watch());
            switch (event) {
                case FetchWatch.Notification.OffsetsChanged fetched -> {
                    if (partition != null) {
                        updateOffsets(
                                partition, fetched.leaderEpoch(), fetched.highWatermark(), fetched.logStartOffset());
                        offsetsDue |= partition.changed;
                    }
                }
                case FetchWatch.Notification.Compacted fetched -> {
                    if (partition != null) {
                        partition.updateCompactedOffset(fetched.leaderEpoch(), fetched.offset());
                        markIfOffsetsChanged(partition);
                        offsetsDue |= partition.changed;
                    }
                }
                case FetchWatch.Notification.DataAvailable(var _, var read) -> {
                    if (partition != null) {
                        partition.setReadAhead(read);
                        changedSinceRead = true;
                        ready.add(partition);
                    } else if (read != null) {
                        LogSlices.close(read);
                    }
                }
            }
        }
        completePending();
    }

    // ------------------------------------------------------------------ read rounds

    /** Completes every request that can be completed now. */
    private void completePending() {
        while (!reading && !closed) {
            while (!arrived.isEmpty()) {
                PendingFetch call = arrived.remove();
                accept(call);
                if (reading || closed) {
                    return;
                }
            }
            @Nullable PendingFetch head = parked.peek();
            if (head == null) {
                return;
            }
            if (!prepare(head)) {
                respond(parked.remove(), null);
                continue;
            }
            if (head.expired) {
                ready.recall();
            }
            if (ready.isEmpty() && !hasOtherReads()) {
                if (!head.expired && !offsetsDue) {
                    return;
                }
                respond(parked.remove(), null);
            } else if (!readReadyPartitions(head)) {
                return;
            }
        }
    }

    /** Reads every partition with new data. Returns false if there is nothing more to do for now. */
    private boolean readReadyPartitions(PendingFetch head) {
        // A follower's skipped partitions get a response of their own.
        boolean someSkipped = ready.hasSkipped() && !isFollower();
        List<FetchSessionPartition> all = takeRound(head);
        changedSinceRead = false;
        FetchRound round = new FetchRound(all);
        boolean keepWatching = head.bytesMin() > 1;
        // The event loop of the first partition in the queue reads first, because the others may use up the byte
        // budget.
        Map<Integer, ShardFetchRead> parts = new LinkedHashMap<>();
        for (int i = 0; i < all.size(); i++) {
            FetchSessionPartition partition = all.get(i);
            @Nullable FetchWatch watch = partition.watch();
            if (watch == null) {
                round.put(i, PartitionReadResult.failed(partition.unresolved(), -1, -1));
                continue;
            }
            @Nullable
            PartitionReadResult readAhead =
                    partition.takeReadAhead(someSkipped || keepWatching ? 0 : head.bytesMax() - round.bytes());
            if (readAhead != null) {
                round.put(i, readAhead);
                continue;
            }
            parts.computeIfAbsent(partition.shard(), _ -> new ShardFetchRead(head))
                    .add(i, partition.readRequest(watch, keepWatching));
        }
        reading = true;
        round.pendingShards = parts.size();
        for (Map.Entry<Integer, ShardFetchRead> entry : parts.entrySet()) {
            read(round, head, entry.getKey(), entry.getValue(), loopBytesMax(parts.size()));
        }
        if (round.pendingShards == 0) {
            reading = false;
            return tryComplete(round);
        }
        return false;
    }

    private void read(FetchRound round, PendingFetch head, int index, ShardFetchRead part, int bytesMax) {
        int budget = Math.min(head.bytesMax() - round.bytes(), bytesMax);
        boolean responseEmpty = round.bytes() == 0;
        if (!sessions.isLocal(index)) {
            readOnOwningShard(round, index, part, budget, responseEmpty);
        } else if (tryRead(round, index, part, budget, responseEmpty)) {
            part.addResultsTo(round);
            round.pendingShards--;
        }
    }

    private void readOnOwningShard(
            FetchRound round, int index, ShardFetchRead part, int budget, boolean responseEmpty) {
        if (closed) { // The session's watches were removed, and a read would register them again.
            onPartRead(round, part);
            return;
        }
        sessions.runOn(index, () -> {
            if (tryRead(round, index, part, budget, responseEmpty)) {
                shard().execute(() -> onPartRead(round, part));
            }
        });
    }

    /**
     * Runs on the part's event loop. Returns false on a page-cache miss: the round stays open, and resumes after an I/O
     * thread has loaded the data.
     */
    private boolean tryRead(FetchRound round, int index, ShardFetchRead part, int budget, boolean responseEmpty) {
        try {
            part.read(sessions.replicas(index), budget, responseEmpty);
            return true;
        } catch (PageCacheMissException miss) {
            Runnable retry = () -> readOnOwningShard(round, index, part, budget, responseEmpty);
            sessions.replicas(index).prefetchUnlessHung(miss, () -> shard().execute(retry));
            return false;
        }
    }

    private void onPartRead(FetchRound round, ShardFetchRead part) {
        part.addResultsTo(round);
        if (--round.pendingShards == 0) {
            reading = false;
            if (closed) {
                for (int i = 0; i < round.size(); i++) {
                    round.drop(i);
                }
                return;
            }
            if (tryComplete(round)) {
                completePending();
            }
        }
    }

    /** Completes the oldest request if enough data is available. Returns false if it keeps waiting. */
    private boolean tryComplete(FetchRound round) {
        PendingFetch head = parked.element();
        int bytes = 0;
        long available = ready.setAsideBytes();
        boolean partial = available > 0;
        int unknown = 0;
        boolean respondNow = false;
        boolean loading = false;
        int remoteWaitMs = Integer.MAX_VALUE;
        List<FetchSessionPartition> skipped = new ArrayList<>();
        for (int i = 0; i < round.size(); i++) {
            FetchSessionPartition partition = round.partition(i);
            @Nullable PartitionReadResult read = round.read(i);
            if (read == null || partition.removed) {
                round.drop(i);
                skipped.add(partition);
                continue;
            }
            if (read.error() == ErrorCode.NONE) {
                updateOffsets(partition, read.leaderEpoch(), read.highWatermark(), read.logStartOffset());
                onRead(partition, read);
            }
            if (read.remoteWaitMs() > 0) {
                loading |= read.isLoading();
                remoteWaitMs = Math.min(remoteWaitMs, read.remoteWaitMs());
            } else if (partition.isUnknown() && !isFollower()) {
                unknown++;
            } else {
                // A remote read returns one block however long the fetch waits, and may lose it while it does.
                respondNow |= read.requiresImmediateResponse() || read.isRemote();
            }
            available += read.availableBytes(partition.bytesMax());
            if (read.slice() != null && bytes > 0 && read.sizeInBytes() > head.bytesLeft(bytes, partition)) {
                round.drop(i);
                skipped.add(partition);
            } else {
                bytes += read.sizeInBytes();
                if (read.more() && read.slice() == null) {
                    skipped.add(partition);
                }
            }
        }
        skipped.forEach(partition -> partition.hasBacklog = true);
        ready.requeueSkipped(skipped);
        // As in Apache Kafka, the error of an unknown partition waits with the known ones.
        respondNow |= unknown > 0 && unknown == partitions.size();
        boolean enough = respondNow || ((bytes > 0 || partial) && available >= head.bytesMin()) || offsetsDue;
        // An empty response would only make the client repeat its request until the download is complete.
        boolean awaitsDownload = loading && bytes == 0 && !head.remoteExpired;
        if (enough || ((head.expired || head.bytesMin() <= 0) && !awaitsDownload)) {
            if (partial) {
                putBack(round);
                ready.recall();
            } else {
                respond(parked.remove(), round);
            }
            return true;
        }
        if (remoteWaitMs != Integer.MAX_VALUE) {
            long waitNanos = TimeUnit.MILLISECONDS.toNanos(Math.min(remoteWaitMs, WAIT_MS_MAX));
            head.awaitRemote(shard(), waitNanos, this::completePending);
        }
        putBack(round);
        // Reading the skipped partitions again at once would give the same result.
        return changedSinceRead || !arrived.isEmpty() || (isFollower() && skipped.isEmpty() && hasMoreRounds());
    }

    private boolean hasMoreRounds() {
        return hasOtherReads() || ready.hasAny(partition -> !partition.hasBacklog);
    }

    /** Discards a round's results, and has a later round read those again that the client must get. */
    private void putBack(FetchRound round) {
        for (int i = 0; i < round.size(); i++) {
            FetchSessionPartition partition = round.partition(i);
            @Nullable PartitionReadResult read = round.read(i);
            if (read == null || (read.slice() == null && !read.requiresImmediateResponse())) {
                continue;
            }
            // Only a consumer's results can all be read twice: a follower's log is checked for divergence once.
            if (read.sizeInBytes() > 0 && !isFollower()) {
                ready.setAside(partition, read.availableBytes(partition.bytesMax()));
            } else {
                ready.add(partition);
            }
            round.drop(i);
        }
    }

    private void updateOffsets(FetchSessionPartition partition, int leaderEpoch, long highWatermark, long logStart) {
        partition.updateOffsets(leaderEpoch, highWatermark, logStart);
        markIfOffsetsChanged(partition);
    }

    final void markIfOffsetsChanged(FetchSessionPartition partition) {
        if (partition.hasUnsentOffsets() && !partition.changed) {
            partition.changed = true;
            changed.add(partition);
        }
    }

    // ------------------------------------------------------------------ responses

    private void respond(PendingFetch call, @Nullable FetchRound round) {
        call.stopTimer();
        ready.recall();
        FetchResponseBuilder response = new FetchResponseBuilder(call, sessions);
        if (round != null) {
            for (int i = 0; i < round.size(); i++) {
                @Nullable PartitionReadResult read = round.read(i);
                if (read != null) {
                    send(response, round.partition(i), read);
                }
            }
        }
        for (FetchSessionPartition partition : changed) {
            partition.changed = false;
            if (!partition.removed && partition.hasUnsentOffsets()) {
                response.offsets(partition);
                partition.markOffsetsSent();
            }
        }
        changed.clear();
        offsetsDue = false;
        if (call.full()) {
            partitions.all().forEach(response::listNext);
        }
        beforeReply(response);
        response.reply();
        if (id == 0) {
            close();
        }
    }

    private void send(FetchResponseBuilder response, FetchSessionPartition partition, PartitionReadResult read) {
        if (read.requiresImmediateResponse()) {
            response.addImmediateResult(partition, read);
            onSent(partition, read);
        } else if (read.slice() != null) {
            response.records(partition, read, read.slice());
            partition.markOffsetsSent();
            partition.sent(read);
            onSent(partition, read);
        }
    }

    /** Closes the session and completes its waiting requests with empty responses. */
    void close() {
        if (closed) {
            return;
        }
        closed = true;
        while (!parked.isEmpty()) {
            respondEmpty(parked.remove());
        }
        while (!arrived.isEmpty()) {
            respondEmpty(arrived.remove());
        }
        partitions.removeAll();
    }

    private void respondEmpty(PendingFetch call) {
        call.stopTimer();
        new FetchResponseBuilder(call, sessions).reply();
    }
}
