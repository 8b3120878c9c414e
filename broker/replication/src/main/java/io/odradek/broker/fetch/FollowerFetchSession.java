package io.odradek.broker.fetch;

import io.odradek.broker.replica.ShardReplicas;
import io.odradek.broker.replica.request.FetchWatch;
import io.odradek.broker.replica.request.PartitionReadResult;
import io.odradek.wire.message.FetchRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A follower's position advances with the records sent to it, so that several of its requests can wait here and each receives the next
 * records. A partition that it lists without a byte limit only reports its progress.
 */
final class FollowerFetchSession extends FetchSession {
    private final TransitWindow window = new TransitWindow();
    private final FollowerFetchPacer pacer = new FollowerFetchPacer(ready, window, lastUsedNanos());

    FollowerFetchSession(int id, FetchSessionCache sessions, PendingFetch first) {
        super(id, sessions, first);
    }

    @Override
    int mayStayParked(PendingFetch call) {
        return changesPositions(call) ? 0 : ParkedFetchLimit.of(call.request()) - 1;
    }

    private static boolean changesPositions(PendingFetch call) {
        if (!call.request().forgottenTopicsData().isEmpty()) {
            return true;
        }
        for (FetchRequest.FetchTopic topic : call.request().topics()) {
            for (FetchRequest.FetchPartition partition : topic.partitions()) {
                if (setsPosition(partition)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** False for a mere progress report, which no read ever sees. */
    private static boolean setsPosition(FetchRequest.FetchPartition fetched) {
        return fetched.partitionMaxBytes() > 0;
    }

    @Override
    void update(PendingFetch call) {
        window.onReceived(call.request().receivedResponses(), lastUsedNanos());
        Map<Integer, List<Runnable>> progress = new HashMap<>();
        for (FetchRequest.FetchTopic topic : call.request().topics()) {
            for (FetchRequest.FetchPartition fetched : topic.partitions()) {
                if (setsPosition(fetched)) {
                    start(FetchWatch.ReadRequest.Kind.FOLLOWER_START, topic, fetched);
                }
                @Nullable
                FetchSessionPartition known = partitions.get(topic.topic(), topic.topicId(), fetched.partition());
                if (known != null) {
                    report(known, fetched, progress);
                }
            }
        }
        progress.forEach((index, tasks) -> sessions.runOn(index, () -> tasks.forEach(Runnable::run)));
    }

    /** Queues the follower's progress for the partition's event loop. */
    private void report(
            FetchSessionPartition partition,
            FetchRequest.FetchPartition fetched,
            Map<Integer, List<Runnable>> byShard) {
        boolean starts = setsPosition(fetched);
        @Nullable FetchWatch watch = partition.watch();
        if (watch == null) {
            return;
        }
        int index = partition.shard();
        int epoch = fetched.currentLeaderEpoch();
        byShard.computeIfAbsent(index, _ -> new ArrayList<>()).add(() -> {
            ShardReplicas replicas = sessions.replicas(index);
            if (!starts) {
                replicas.followerProgress(watch, epoch, fetched.fetchOffset(), fetched.flushedOffset());
            }
            if (fetched.cleanedOffset() > 0) {
                replicas.followerCleanedTo(watch, epoch, fetched.cleanedOffset());
            }
            // A recall from the bucket can lower it to 0; the follower then starts its fetch again.
            if (fetched.logStartOffset() >= (starts ? 0 : 1)) {
                replicas.followerLogStart(watch, epoch, fetched.logStartOffset());
            }
        });
    }

    @Override
    long maxWaitNanos(long requestedNanos) {
        return pacer.maxWaitNanos(requestedNanos);
    }

    @Override
    boolean prepare(PendingFetch head) {
        if (head.expired || pacer.isRecheckDue(lastUsedNanos())) {
            pacer.recheck(lastUsedNanos());
        }
        return true;
    }

    @Override
    boolean hasOtherReads() {
        return pacer.maySendBacklog();
    }

    @Override
    List<FetchSessionPartition> takeRound(PendingFetch head) {
        return pacer.takeRound(Math.min(head.bytesMax(), window.responseBytes()));
    }

    @Override
    int loopBytesMax(int loops) {
        return window.responseBytes() / loops;
    }

    @Override
    void beforeReply(FetchResponseBuilder response) {
        boolean hasBacklog = pacer.hasBacklog() || ready.hasAny(partition -> partition.hasBacklog);
        if (window.onSent(response.recordBytes(), hasBacklog, shard().nanoTime())) {
            response.requestReceipt();
        }
    }

    @Override
    void onRead(FetchSessionPartition partition, PartitionReadResult read) {
        partition.updateCompactedOffset(read.leaderEpoch(), read.forFollower().compactedOffset());
        markIfOffsetsChanged(partition);
        partition.hasBacklog = read.more();
        pacer.onOffsetsRead(partition);
    }

    @Override
    void onSent(FetchSessionPartition partition, PartitionReadResult read) {
        if (read.requiresImmediateResponse()) {
            return;
        }
        read.countAsSent();
        pacer.onOffsetsRead(partition);
        if (read.more() || !partition.tryFollowEnd()) {
            ready.add(partition);
        }
    }

    @Override
    void close() {
        super.close();
        pacer.clear();
    }
}
