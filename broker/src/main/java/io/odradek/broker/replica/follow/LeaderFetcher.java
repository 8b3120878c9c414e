package io.odradek.broker.replica.follow;

import io.odradek.broker.net.PeerTransport;
import io.odradek.broker.replica.partition.CompactionProgress;
import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.LogView;
import io.odradek.broker.replica.partition.ShardTools;
import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.EpochEnd;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.broker.replica.throttle.ShardThrottle;
import io.odradek.controller.image.BrokerImage;
import io.odradek.log.partition.LogException;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.FetchResponse.FetchableTopicResponse;
import io.odradek.wire.message.FetchResponse.PartitionData;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the partitions of one shard that one broker leads, over one connection and in one fetch
 * session. Confined to the shard.
 *
 * <p>Records come as a stream: a partition is mentioned once with where its log ends, and from then
 * on the leader sends what comes next in answer to whatever request is waiting there. Later
 * mentions only tell progress. So several requests may be under way, and a flush that ends while
 * one is parked is told with the next.
 */
final class LeaderFetcher implements LeaderLink.User, FollowerCredit.Stream {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderFetcher.class);
    private static final int IN_FLIGHT_MAX = 4;

    /** How many times the usual wait a request may be parked while there is nothing to tell. */
    private static final int QUIET_WAITS_MAX = 16;

    private final int leader;
    private final ShardTools shard;
    private final FetchSettings settings;
    private final FollowerCredit credit;
    private final LeaderLink link;
    private final Map<PartitionKey, Followed> followed = new LinkedHashMap<>();
    private final Set<PartitionKey> due = new LinkedHashSet<>();
    private final Set<PartitionKey> forgotten = new LinkedHashSet<>();
    private int sessionId;
    private int sessionEpoch;
    private long brokerEpoch = -1;
    private boolean fresh = true;
    private boolean opening;
    private long openedBy;
    private final long quietWaitMs;
    private boolean heard;
    private long waitMs;

    LeaderFetcher(int leader, ShardTools shard, FetchSettings settings, ShardThrottle throttle, PeerTransport peers) {
        this.leader = leader;
        this.shard = shard;
        this.settings = settings;
        this.credit = new FollowerCredit(this, throttle, Math.max(1, settings.bytes()));
        this.link = new LeaderLink(leader, shard, settings, peers, this);
        this.quietWaitMs = Math.min(
                QUIET_WAITS_MAX * (long) settings.waitMs(), TimeUnit.NANOSECONDS.toMillis(settings.silenceNanos()) / 2);
    }

    int leader() {
        return leader;
    }

    boolean isStalled() {
        return link.isStalled();
    }

    boolean isIdle() {
        return followed.isEmpty();
    }

    /** Whether the partition is fetched from here in its current leader epoch. */
    boolean follows(HostedPartition partition) {
        @Nullable Followed known = followed.get(partition.key());
        PartitionReplica replica = partition.replica();
        return known != null
                && replica.isFollower()
                && replica.leader() == leader
                && known.leaderEpoch() == replica.leaderEpoch();
    }

    void add(HostedPartition partition) {
        followed.put(
                partition.key(), new Followed(partition, partition.replica().leaderEpoch()));
        forgotten.remove(partition.key());
        mention(partition.key());
    }

    void remove(PartitionKey key) {
        @Nullable Followed gone = followed.remove(key);
        if (gone != null) {
            credit.forget(gone);
        }
        interrupt(key);
    }

    void progress(PartitionKey key) {
        @Nullable Followed partition = followed.get(key);
        if (partition != null && !partition.paused() && !partition.held()) {
            partition.progress();
            mention(key);
        }
    }

    /** Something is to be told of it with the next request. */
    @Override
    public void mention(PartitionKey key) {
        due.add(key);
        shard.turn().queueFetch();
    }

    void throttleChanged(PartitionKey key) {
        @Nullable Followed partition = followed.get(key);
        if (partition != null) {
            credit.throttleChanged(key, partition);
        }
    }

    /** The leader is to send nothing of it until it is mentioned anew. */
    @Override
    public void interrupt(PartitionKey key) {
        forgotten.add(key);
        due.remove(key);
    }

    /** The leader is to go on with one that was interrupted. */
    @Override
    public void resume(PartitionKey key) {
        forgotten.remove(key);
        mention(key);
    }

    /** The leader may have moved or restarted, or this broker has a new epoch. */
    void brokersChanged() {
        link.brokersChanged();
        for (Followed partition : followed.values()) {
            if (partition.paused()) {
                partition.resume();
                due.add(partition.partition().key());
            }
        }
        shard.turn().queueFetch();
    }

    void close() {
        link.close();
    }

    @Override
    public void connected() {
        fresh = true;
        opening = false;
        endTurn();
    }

    @Override
    public void mayConnect() {
        endTurn();
    }

    // ------------------------------------------------------------------ requests

    /** Sends what is due, and sees to it that one request is always waiting at the leader. */
    void endTurn() {
        if (followed.isEmpty()) {
            return;
        }
        if (!link.isConnected()) {
            link.connect();
            return;
        }
        @Nullable
        BrokerImage self = shard.brokers().image().brokers().get(shard.rules().brokerId());
        long epoch = self == null ? -1 : self.epoch();
        if (epoch != brokerEpoch) {
            brokerEpoch = epoch;
            fresh = true;
        }
        long inFlight = link.inFlight();
        if (opening) {
            return; // The answer brings the session to go on with; it comes at once.
        }
        if (fresh) {
            startSession();
        } else if (inFlight == 0 || (inFlight < IN_FLIGHT_MAX && !(due.isEmpty() && forgotten.isEmpty()))) {
            send(sessionId, nextSessionEpoch(), mentions(due), forgottenTopics());
        }
    }

    /**
     * As long as neither side has news, requests are parked ever longer: brokers at rest would
     * otherwise spend the more on each other, the more of them there are.
     */
    private int waitMs(boolean news) {
        long usual = settings.waitMs();
        waitMs = news ? usual : Math.max(usual, Math.min(2 * waitMs, quietWaitMs));
        return (int) waitMs;
    }

    /** A new session; the leader answers at once what is still parked of the one before. */
    private void startSession() {
        fresh = false;
        opening = true;
        followed.values().forEach(Followed::restart);
        forgotten.clear();
        sessionEpoch = 0;
        openedBy = link.nextRequest();
        send(sessionId, 0, mentions(followed.keySet()), List.of());
    }

    private int nextSessionEpoch() {
        sessionEpoch = sessionEpoch == Integer.MAX_VALUE ? 1 : sessionEpoch + 1;
        return sessionEpoch;
    }

    private List<FetchRequest.FetchTopic> mentions(Set<PartitionKey> keys) {
        Map<UUID, List<FetchRequest.FetchPartition>> topics = new LinkedHashMap<>();
        for (PartitionKey key : keys) {
            @Nullable Followed partition = followed.get(key);
            if (partition != null
                    && !partition.paused()
                    && !partition.partition().log().isTruncationPending() // Told once flushed.
                    && partition.due() != Followed.Mention.NOTHING
                    && (partition.due() != Followed.Mention.START || credit.mayStart(key, partition))) {
                topics.computeIfAbsent(key.topicId(), _ -> new ArrayList<>()).add(mention(key, partition));
                partition.mentioned(link.nextRequest());
            }
        }
        due.clear();
        List<FetchRequest.FetchTopic> result = new ArrayList<>(topics.size());
        topics.forEach((id, list) -> result.add(new FetchRequest.FetchTopic("", id, list)));
        return result;
    }

    private FetchRequest.FetchPartition mention(PartitionKey key, Followed partition) {
        var replicaLog = partition.partition().log();
        boolean start = partition.due() == Followed.Mention.START;
        return FetchRequest.FetchPartition.builder()
                .partition(key.partition())
                .currentLeaderEpoch(partition.leaderEpoch())
                .fetchOffset(
                        start
                                ? replicaLog.logEndOffset()
                                : partition.partition().acknowledgeable())
                .lastFetchedEpoch(start ? new LogView(replicaLog).latestEpoch() : -1)
                .logStartOffset(replicaLog.logStartOffset())
                .highWatermark(CompactionProgress.toRequest(
                        replicaLog, partition.partition().isCompacted()))
                .partitionMaxBytes(start ? credit.bytesMax(partition) : 0)
                // What counts here is all that it promises: a leader that syncs waits for no disk that nobody flushes.
                .flushedOffset(shard.durability().counted(replicaLog.logEndOffset(), replicaLog.flushedOffset()))
                .build();
    }

    private List<FetchRequest.ForgottenTopic> forgottenTopics() {
        if (forgotten.isEmpty()) {
            return List.of();
        }
        Map<UUID, List<Integer>> topics = new LinkedHashMap<>();
        for (PartitionKey key : forgotten) {
            topics.computeIfAbsent(key.topicId(), _ -> new ArrayList<>()).add(key.partition());
        }
        forgotten.clear();
        List<FetchRequest.ForgottenTopic> result = new ArrayList<>(topics.size());
        topics.forEach((id, list) -> result.add(new FetchRequest.ForgottenTopic("", id, list)));
        return result;
    }

    private void send(
            int session, int epoch, List<FetchRequest.FetchTopic> topics, List<FetchRequest.ForgottenTopic> forget) {
        link.send(FetchRequest.builder()
                .replicaState(new FetchRequest.ReplicaState(shard.rules().brokerId(), brokerEpoch))
                .maxWaitMs(waitMs(heard || !(topics.isEmpty() && forget.isEmpty())))
                .minBytes(1)
                .maxBytes(settings.responseBytes())
                .sessionId(session)
                .sessionEpoch(epoch)
                .topics(topics)
                .forgottenTopicsData(forget)
                .build());
        heard = false;
    }

    // ------------------------------------------------------------------ responses

    @Override
    public void answered(long request, FetchResponse fetch) {
        if (opening && request == openedBy) {
            opening = false;
            sessionId = fetch.sessionId();
            // Without a session every request names everything.
            fresh |= sessionId == 0;
        }
        heard |= !fetch.responses().isEmpty();
        for (FetchableTopicResponse topic : fetch.responses()) {
            for (PartitionData data : topic.partitions()) {
                PartitionKey key = new PartitionKey(topic.topicId(), data.partitionIndex());
                @Nullable Followed partition = followed.get(key);
                if (partition != null && partition.takes(request)) {
                    take(key, partition, data);
                }
            }
        }
        shard.turn().queueFetch();
    }

    private void take(PartitionKey key, Followed from, PartitionData data) {
        HostedPartition partition = from.partition();
        if (!follows(partition)) {
            return;
        }
        ErrorCode error = ErrorCode.forCode(data.errorCode());
        try {
            switch (error) {
                case NONE -> takeRecords(key, from, data);
                case OFFSET_OUT_OF_RANGE -> restart(key, from, data);
                case REPLICA_NOT_AVAILABLE -> {
                    // The leader takes another session for this broker's: one whose first request came late.
                    fresh = true;
                    pause(key, from, error);
                }
                default -> pause(key, from, error);
            }
        } catch (LogException e) {
            if (e.isTransient()) {
                pause(key, from, ErrorCode.KAFKA_STORAGE_ERROR);
            } else {
                from.pause();
            }
            shard.disk().logFailed(partition.access(), e);
        }
    }

    private void takeRecords(PartitionKey key, Followed from, PartitionData data) throws LogException {
        HostedPartition partition = from.partition();
        if (data.divergingEpoch().endOffset() >= 0) {
            EpochEnd end = new EpochEnd(
                    data.divergingEpoch().epoch(), data.divergingEpoch().endOffset());
            if (!partition.truncate(end)) {
                pause(key, from, ErrorCode.OFFSET_NOT_AVAILABLE);
                return;
            }
            from.restart();
            mention(key);
            return;
        }
        if (partition.missedCompaction(CompactionProgress.of(data))) {
            restart(key, from, data);
            return;
        }
        int size = 0;
        if (data.records() instanceof ByteRecords(var bytes) && bytes.hasRemaining()) {
            size = bytes.remaining();
            if (!partition.appendFromLeader(bytes)) {
                pause(key, from, ErrorCode.CORRUPT_MESSAGE);
                return;
            }
            // One that is behind may get its next portion only for this word, and must not be as slow as its flushes.
            if (shard.durability() == Durability.PAGE_CACHE || partition.log().logEndOffset() < data.highWatermark()) {
                progress(key);
            }
        }
        credit.count(key, from, size, partition.log().logEndOffset() >= data.highWatermark());
        partition.leaderTold(from.leaderEpoch(), data.highWatermark(), data.logStartOffset());
        partition.cleanedByAll(CompactionProgress.of(data));
    }

    /** Empties the log and copies the leader's from its start. */
    private void restart(PartitionKey key, Followed from, PartitionData data) throws LogException {
        from.partition().restartAt(Math.max(0, data.logStartOffset()));
        from.restart();
        mention(key);
    }

    /** Waits for metadata to explain an error, or for a moment. */
    private void pause(PartitionKey key, Followed from, ErrorCode error) {
        LOG.debug("Fetching {} from broker {} pauses after {}.", key, leader, error);
        from.pause();
        Shard.Timer _ = shard.loop()
                .schedule(
                        () -> {
                            if (followed.get(key) == from && from.paused()) {
                                from.resume();
                                mention(key);
                            }
                        },
                        from.pauses().nanosAfter(error, settings.backoffNanos()));
    }
}
