package io.odradek.sim.check;

import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.partition.PartitionLog;
import io.odradek.sim.node.SimHost;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Checks that a replica's high watermark never decreases within one process, and never exceeds its log end offset. It
 * may restart for a replica that is reassigned away and back, and for a follower whose log, when opened, ended below
 * the offset that all replicas had compacted, or diverged from the committed records below it. So it may for a log from before a
 * recall, and for an empty log that has missed an unclean election and is out of sync: both are copied again.
 */
public final class WatermarkNeverFalls implements ClusterChecker {
    private record Copy(int host, PartitionKey partition) {}

    private record Seen(
            PartitionLog log, long watermark, Opening opening, boolean missedRecall, boolean empty, long end) {}

    /** A log as it was first seen: its end, and where the leader epochs of its records above the high watermark begin. */
    private record Opening(long watermark, long end, NavigableMap<Long, Integer> tailEpochs) {
        static Opening of(PartitionLog log, long watermark) {
            long end = Math.min(log.endOffsetAtOpening(), log.logEndOffset());
            var opening = new Opening(watermark, end, new TreeMap<>());
            if (watermark < end) {
                opening.addEpochs(log, watermark, end - 1);
            }
            return opening;
        }

        /** Bisects, because a corrupt base offset can put the log end billions of offsets away. */
        private void addEpochs(PartitionLog log, long first, long last) {
            if (log.epochAt(first) == log.epochAt(last)) {
                tailEpochs.put(first, log.epochAt(first));
            } else {
                long middle = first + (last - first) / 2;
                addEpochs(log, first, middle);
                addEpochs(log, middle + 1, last);
            }
        }

        /** The first offset at which {@code other} has committed a different record; the end if there is none. */
        long divergesFrom(PartitionAccess other) {
            long to = Math.min(end, other.replica().highWatermark());
            long offset = Math.max(watermark, other.log().logStartOffset());
            while (offset < to) {
                int epoch =
                        Objects.requireNonNull(tailEpochs.floorEntry(offset)).getValue();
                if (other.log().epochAt(offset) != epoch) {
                    return offset;
                }
                long ownEnd = Objects.requireNonNullElse(tailEpochs.higherKey(offset), to);
                offset = Math.clamp(other.log().endOffsetForEpoch(epoch).endOffset(), offset + 1, ownEnd);
            }
            return end;
        }
    }

    private final Map<Copy, Seen> seen = new HashMap<>();
    private final Map<PartitionKey, Long> cleanedByAll = new HashMap<>();

    private final Predicate<String> mayLose;

    /** @param mayLose the topics that allow unclean elections */
    public WatermarkNeverFalls(Predicate<String> mayLose) {
        this.mayLose = mayLose;
    }

    @Override
    public void poll(List<SimHost> hosts) {
        ReplicaInspector.each(
                hosts,
                (_, replica) -> cleanedByAll.merge(
                        replica.key(),
                        Math.max(replica.replica().cleanedByAll(), replica.log().compactedByAll()),
                        Math::max));
        ReplicaInspector.each(hosts, (host, replica) -> {
            long now = replica.replica().highWatermark();
            Copy copy = new Copy(host.id(), replica.key());
            Seen before = seen.get(copy);
            if (before == null || !before.log.equals(replica.log())) {
                before = new Seen(replica.log(), now, Opening.of(replica.log(), now), false, false, 0);
            }
            boolean missedRecall = before.log.isMarkedTiered() && before.log.logStartOffset() > uploadedEnd(replica);
            boolean empty = before.log.logStartOffset() == before.log.logEndOffset();
            seen.put(copy, new Seen(before.log, now, before.opening, missedRecall, empty, before.log.logEndOffset()));
            // A follower may also have restarted at the end of the remote log, which has all its records, since the
            // last poll.
            boolean wasEmpty = before.empty || (empty && before.end <= uploadedEnd(replica));
            if (now < before.watermark
                    && !before.missedRecall
                    && !(wasEmpty && replica.replica().mayHaveDiverged())
                    && !missedCompaction(hosts, replica, before)
                    && !mayLose.test(replica.topic())) {
                throw new Violation(
                        WatermarkNeverFalls.class,
                        "the high watermark of %s-%d on node %d is %d, down from %d"
                                .formatted(
                                        replica.topic(), replica.key().partition(), host.id(), now, before.watermark));
            }
            if (now > replica.log().logEndOffset()) {
                throw new Violation(
                        WatermarkNeverFalls.class,
                        "the high watermark of %s-%d on node %d is %d, but the log ends at %d"
                                .formatted(
                                        replica.topic(),
                                        replica.key().partition(),
                                        host.id(),
                                        now,
                                        replica.log().logEndOffset()));
            }
        });
    }

    private static long uploadedEnd(PartitionAccess replica) {
        return Optional.ofNullable(replica.tier())
                .map(PartitionTier::head)
                .map(RemoteLogHead::nextUploadOffset)
                .orElse(0L);
    }

    private boolean missedCompaction(List<SimHost> hosts, PartitionAccess replica, Seen before) {
        long[] validEnd = {before.opening.end};
        ReplicaInspector.each(hosts, (_, other) -> {
            if (other.key().equals(replica.key())) {
                validEnd[0] = Math.min(validEnd[0], before.opening.divergesFrom(other));
            }
        });
        return before.watermark <= before.opening.end && validEnd[0] < cleanedByAll.getOrDefault(replica.key(), 0L);
    }
}
