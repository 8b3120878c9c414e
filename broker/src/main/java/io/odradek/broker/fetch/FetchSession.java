package io.odradek.broker.fetch;

import io.odradek.broker.net.RequestContext;
import io.odradek.broker.replica.ShardReplicas;
import io.odradek.broker.replica.partition.CompactionProgress;
import io.odradek.broker.replica.partition.FetchWatch;
import io.odradek.broker.replica.partition.PartitionRead;
import io.odradek.log.io.ColdRead;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.FetchRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The partitions one client fetches, and its requests that wait. Confined to its shard.
 *
 * <p>Only partitions that have news are looked at: those the client just named, those of which it
 * did not take what it was sent, and those whose shard told of something new. A consumer's position
 * is what it last named. A follower's moves on with what was sent to it, so that several of its
 * requests may wait here and each be answered with what comes next.
 */
final class FetchSession implements FetchWatch.Subscriber {

    /**
     * One less than a follower has under way: one it can always send, to tell that a flush has
     * ended. Were all of them parked, acks would wait for the first to time out.
     */
    private static final int FOLLOWER_PARKED_MAX = 3;

    private static final int WAIT_MS_MAX = 100_000;

    private final int id;
    private final FetchSessions home;
    private final boolean byTopicId;
    private final boolean readsCommitted;
    private final RequestContext founder;
    private final SessionPartitions partitions;
    private final ReadyPartitions ready = new ReadyPartitions();
    private final List<SessionPartition> changed = new ArrayList<>();

    /** Null in a consumer's session. */
    private final @Nullable FollowerStream stream;

    private final ArrayDeque<FetchCall> parked = new ArrayDeque<>();
    private final ArrayDeque<FetchCall> arrived = new ArrayDeque<>();
    private boolean looking;
    private boolean newsSinceLook;
    private boolean closed;
    private int nextEpoch = 1;
    private boolean offsetsDue;
    private long lastUsedNanos;

    /**
     * @param id 0 for a session that ends with its one request
     */
    FetchSession(int id, FetchSessions home, FetchCall first) {
        this.id = id;
        this.home = home;
        this.byTopicId = first.byTopicId();
        this.readsCommitted = first.readsCommitted();
        this.founder = first.context();
        this.lastUsedNanos = home.shard().nanoTime();
        this.stream = first.follower() >= 0 ? new FollowerStream(ready, lastUsedNanos) : null;
        this.partitions = new SessionPartitions(this, home, first);
    }

    int id() {
        return id;
    }

    boolean isFollower() {
        return stream != null;
    }

    long lastUsedNanos() {
        return lastUsedNanos;
    }

    int size() {
        return partitions.size();
    }

    @Override
    public Shard shard() {
        return home.shard();
    }

    /** Whether a request with this epoch is the next one; then the one after it is expected. */
    ErrorCode advance(FetchCall call) {
        if (call.request().sessionEpoch() != nextEpoch) {
            return ErrorCode.INVALID_FETCH_SESSION_EPOCH;
        }
        if (call.byTopicId() != byTopicId) {
            return ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR;
        }
        if (call.readsCommitted() != readsCommitted
                || (call.follower() >= 0) != isFollower()
                || !isFounder(call.context())) {
            return ErrorCode.FETCH_SESSION_ID_NOT_FOUND; // It begins a session that fits.
        }
        nextEpoch = nextEpoch == Integer.MAX_VALUE ? 1 : nextEpoch + 1;
        return ErrorCode.NONE;
    }

    /** Only what a request names is judged: what others named before, or by other ACLs, is not for it. */
    @SuppressWarnings("ReferenceEquality") // See RequestContext.
    private boolean isFounder(RequestContext context) {
        return context.principal().equals(founder.principal())
                && context.clientHost().equals(founder.clientHost())
                && (isFollower() || context.judgedBy() == founder.judgedBy());
    }

    /** Whether a request still waits that may not have what it was let in for: the next is judged anew. */
    @SuppressWarnings("ReferenceEquality") // See RequestContext.
    private boolean isOutdated(RequestContext context) {
        return !isFollower()
                && context.judgedBy() != null
                && context.judgedBy() != home.image().access().acls();
    }

    // ------------------------------------------------------------------ requests

    void submit(FetchCall call) {
        lastUsedNanos = shard().nanoTime();
        if (looking) {
            arrived.add(call);
        } else {
            accept(call);
        }
    }

    private void accept(FetchCall call) {
        // A newer request takes the place of those that wait: what it says may change what they
        // would be told. A follower that only tells its progress changes nothing.
        int keep = isFollower() && !restarts(call) ? FOLLOWER_PARKED_MAX - 1 : 0;
        while (parked.size() > keep) {
            answer(parked.remove(), null);
        }
        apply(call);
        parked.add(call);
        long wait = TimeUnit.MILLISECONDS.toNanos(Math.min(call.request().maxWaitMs(), WAIT_MS_MAX));
        call.startTimer(shard(), stream == null ? wait : stream.patience(wait), this::pump);
        pump();
    }

    private static boolean restarts(FetchCall call) {
        if (!call.request().forgottenTopicsData().isEmpty()) {
            return true;
        }
        for (FetchRequest.FetchTopic topic : call.request().topics()) {
            for (FetchRequest.FetchPartition partition : topic.partitions()) {
                if (partition.partitionMaxBytes() > 0) {
                    return true;
                }
            }
        }
        return false;
    }

    private void apply(FetchCall call) {
        partitions.resolveAgain().forEach(ready::add);
        for (FetchRequest.ForgottenTopic topic : call.request().forgottenTopicsData()) {
            for (int partition : topic.partitions()) {
                partitions.forget(topic.topic(), topic.topicId(), partition);
            }
        }
        Map<Integer, List<Runnable>> progress = new HashMap<>();
        for (FetchRequest.FetchTopic topic : call.request().topics()) {
            for (FetchRequest.FetchPartition told : topic.partitions()) {
                if (stream != null && told.partitionMaxBytes() <= 0) {
                    @Nullable SessionPartition known = partitions.get(topic.topic(), topic.topicId(), told.partition());
                    if (known != null) {
                        stream.progress(known, told.fetchOffset());
                    }
                    tell(
                            known,
                            (replicas, watch) -> replicas.progress(
                                    watch, told.currentLeaderEpoch(), told.fetchOffset(), told.flushedOffset()),
                            progress);
                } else {
                    start(partitions.named(topic.topic(), topic.topicId(), told.partition()), told);
                }
                if (isFollower() && CompactionProgress.of(told) > 0) {
                    tell(
                            partitions.get(topic.topic(), topic.topicId(), told.partition()),
                            (replicas, watch) -> replicas.followerCleanedTo(
                                    watch, told.currentLeaderEpoch(), CompactionProgress.of(told)),
                            progress);
                }
                if (isFollower() && told.logStartOffset() > 0) {
                    tell(
                            partitions.get(topic.topic(), topic.topicId(), told.partition()),
                            (replicas, watch) ->
                                    replicas.followerLogStart(watch, told.currentLeaderEpoch(), told.logStartOffset()),
                            progress);
                }
            }
        }
        progress.forEach((index, tasks) -> home.on(index, () -> tasks.forEach(Runnable::run)));
    }

    private void start(SessionPartition partition, FetchRequest.FetchPartition told) {
        partition.start(
                isFollower() ? FetchWatch.Order.Kind.FOLLOWER_START : FetchWatch.Order.Kind.CONSUMER,
                told.fetchOffset(),
                told.currentLeaderEpoch(),
                told.lastFetchedEpoch(),
                told.flushedOffset(),
                Math.max(0, told.partitionMaxBytes()));
        ready.add(partition);
    }

    /** What a follower tells of a partition, for the partition's shard. */
    private void tell(
            @Nullable SessionPartition partition,
            BiConsumer<ShardReplicas, FetchWatch> news,
            Map<Integer, List<Runnable>> byShard) {
        @Nullable FetchWatch watch = partition == null ? null : partition.watch();
        if (partition != null && watch != null) {
            int index = partition.shard();
            byShard.computeIfAbsent(index, _ -> new ArrayList<>()).add(() -> news.accept(home.replicas(index), watch));
        }
    }

    @Override
    public void news(List<FetchWatch.News> news) {
        for (FetchWatch.News one : news) {
            @Nullable SessionPartition partition = partitions.find(one.watch());
            switch (one) {
                case FetchWatch.News.Offsets told -> {
                    if (partition != null) {
                        learn(partition, told.leaderEpoch(), told.highWatermark(), told.logStartOffset());
                        offsetsDue |= partition.changed;
                    }
                }
                case FetchWatch.News.Compacted told -> {
                    if (partition != null) {
                        partition.compacted(told.leaderEpoch(), told.offset());
                        noteIfUntold(partition);
                        offsetsDue |= partition.changed;
                    }
                }
                case FetchWatch.News.ToRead(var _, var read) -> {
                    if (partition != null) {
                        partition.bring(read);
                        newsSinceLook = true;
                        ready.add(partition);
                    } else if (read != null) {
                        Slices.close(read);
                    }
                }
            }
        }
        pump();
    }

    // ------------------------------------------------------------------ rounds

    /** Answers what can be answered. */
    private void pump() {
        while (!looking && !closed) {
            while (!arrived.isEmpty()) {
                FetchCall call = arrived.remove();
                accept(call);
                if (looking || closed) {
                    return;
                }
            }
            @Nullable FetchCall head = parked.peek();
            if (head == null) {
                return;
            }
            if (isOutdated(head.context())) {
                answer(parked.remove(), null);
                continue;
            }
            if (stream != null && (head.expired || stream.isLookBackDue(lastUsedNanos))) {
                stream.lookBack(lastUsedNanos);
            }
            if (ready.isEmpty()) {
                if (!head.expired && !offsetsDue) {
                    return;
                }
                answer(parked.remove(), null);
            } else if (!look(head)) {
                return;
            }
        }
    }

    /** Looks at every partition with news. False when there is nothing to do for now. */
    private boolean look(FetchCall head) {
        boolean someWaited = ready.someWereLeftOut();
        List<SessionPartition> all = ready.takeAll();
        newsSinceLook = false;
        FetchRound round = new FetchRound(all);
        boolean keepWatching = head.bytesMin() > 1;
        // The shard of the first in line reads first: others may use up the room.
        Map<Integer, FetchPart> parts = new LinkedHashMap<>();
        for (int i = 0; i < all.size(); i++) {
            SessionPartition partition = all.get(i);
            @Nullable FetchWatch watch = partition.watch();
            if (watch == null) {
                round.put(i, PartitionRead.failed(partition.unresolved(), -1, -1));
                continue;
            }
            @Nullable PartitionRead brought = partition.takeBrought(someWaited ? 0 : head.bytesMax() - round.bytes());
            if (brought != null) {
                round.put(i, brought);
                continue;
            }
            parts.computeIfAbsent(partition.shard(), _ -> new FetchPart(head))
                    .add(i, partition.order(watch, keepWatching));
        }
        looking = true;
        round.open = parts.size();
        for (Map.Entry<Integer, FetchPart> entry : parts.entrySet()) {
            read(round, head, entry.getKey(), entry.getValue());
        }
        if (round.open == 0) {
            looking = false;
            return finish(round);
        }
        return false;
    }

    private void read(FetchRound round, FetchCall head, int index, FetchPart part) {
        int budget = head.bytesMax() - round.bytes();
        boolean nothingYet = round.bytes() == 0;
        if (!home.isHere(index)) {
            readThere(round, index, part, budget, nothingYet);
        } else if (readOn(round, index, part, budget, nothingYet)) {
            part.into(round);
            round.open--;
        }
    }

    private void readThere(FetchRound round, int index, FetchPart part, int budget, boolean nothingYet) {
        if (closed) { // Its watches have ended, and a read would have them watch again.
            answered(round, part);
            return;
        }
        home.on(index, () -> {
            if (readOn(round, index, part, budget, nothingYet)) {
                shard().execute(() -> answered(round, part));
            }
        });
    }

    /** On the part's shard. False where the disk is needed: the round stays open, and goes on after that. */
    private boolean readOn(FetchRound round, int index, FetchPart part, int budget, boolean nothingYet) {
        try {
            part.read(home.replicas(index), budget, nothingYet);
            return true;
        } catch (ColdRead cold) {
            home.io().execute(() -> {
                cold.bring();
                shard().execute(() -> readThere(round, index, part, budget, nothingYet));
            });
            return false;
        }
    }

    private void answered(FetchRound round, FetchPart part) {
        part.into(round);
        if (--round.open == 0) {
            looking = false;
            if (closed) {
                for (int i = 0; i < round.size(); i++) {
                    round.drop(i);
                }
                return;
            }
            if (finish(round)) {
                pump();
            }
        }
    }

    /** Answers the first in line if there is enough for it. False when it goes on waiting. */
    private boolean finish(FetchRound round) {
        FetchCall head = parked.element();
        int bytes = 0;
        boolean decisive = false;
        List<SessionPartition> leftOut = new ArrayList<>();
        for (int i = 0; i < round.size(); i++) {
            SessionPartition partition = round.partition(i);
            @Nullable PartitionRead read = round.read(i);
            if (read == null || partition.gone) {
                round.drop(i);
                leftOut.add(partition);
                continue;
            }
            if (read.error() == ErrorCode.NONE) {
                learn(partition, read.leaderEpoch(), read.highWatermark(), read.logStartOffset());
                if (stream == null) {
                    partition.stable(read.lastStableOffset());
                } else {
                    partition.compacted(read.leaderEpoch(), read.lastStableOffset());
                    noteIfUntold(partition);
                    stream.looked(partition);
                }
            }
            decisive |= read.decisive();
            if (read.slice() != null && bytes > 0 && bytes + (long) read.sizeInBytes() > head.bytesMax()) {
                round.drop(i);
                leftOut.add(partition);
            } else {
                bytes += read.sizeInBytes();
                if (read.more() && read.slice() == null) {
                    leftOut.add(partition);
                }
            }
        }
        ready.leftOut(leftOut);
        boolean enough = decisive || head.expired || (bytes > 0 && bytes >= head.bytesMin()) || offsetsDue;
        if (enough || head.bytesMin() <= 0) {
            answer(parked.remove(), round);
            return true;
        }
        for (int i = 0; i < round.size(); i++) {
            @Nullable PartitionRead read = round.read(i);
            if (read != null && read.slice() != null) {
                round.drop(i);
                ready.add(round.partition(i));
            }
        }
        return newsSinceLook || !arrived.isEmpty();
    }

    private void learn(SessionPartition partition, int leaderEpoch, long highWatermark, long logStart) {
        partition.learn(leaderEpoch, highWatermark, logStart);
        noteIfUntold(partition);
    }

    private void noteIfUntold(SessionPartition partition) {
        if (partition.untold() && !partition.changed) {
            partition.changed = true;
            changed.add(partition);
        }
    }

    // ------------------------------------------------------------------ answers

    private void answer(FetchCall call, @Nullable FetchRound round) {
        call.stopTimer();
        FetchAnswer answer = new FetchAnswer(call, home);
        if (round != null) {
            for (int i = 0; i < round.size(); i++) {
                @Nullable PartitionRead read = round.read(i);
                if (read != null) {
                    send(answer, round.partition(i), read);
                }
            }
        }
        for (SessionPartition partition : changed) {
            partition.changed = false;
            if (!partition.gone && partition.untold()) {
                answer.offsets(partition);
                partition.told();
            }
        }
        changed.clear();
        offsetsDue = false;
        if (call.full()) {
            partitions.all().forEach(answer::mentionAnyway);
        }
        answer.reply();
        if (id == 0) {
            close();
        }
    }

    private void send(FetchAnswer answer, SessionPartition partition, PartitionRead read) {
        if (read.decisive()) {
            answer.decision(partition, read);
            if (!isFollower()) {
                ready.add(partition);
                partitions.doubt(partition);
            }
        } else if (read.slice() != null) {
            answer.records(partition, read, read.slice());
            partition.told();
            partition.sent(read);
            // A follower is sent each record once; a consumer until it names a later position.
            if (stream == null) {
                ready.add(partition);
            } else {
                stream.sent(partition, read, shard().nanoTime());
            }
        }
    }

    /** Ends the session; what waits in it is answered with nothing. */
    void close() {
        if (closed) {
            return;
        }
        closed = true;
        while (!parked.isEmpty()) {
            answerNothing(parked.remove());
        }
        while (!arrived.isEmpty()) {
            answerNothing(arrived.remove());
        }
        partitions.forgetAll();
        if (stream != null) {
            stream.forgetAll();
        }
    }

    private void answerNothing(FetchCall call) {
        call.stopTimer();
        new FetchAnswer(call, home).reply();
    }
}
