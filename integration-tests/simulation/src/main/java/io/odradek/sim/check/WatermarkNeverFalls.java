package io.odradek.sim.check;

import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.partition.PartitionLog;
import io.odradek.sim.node.SimHost;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that a replica's high watermark never decreases within one process, and never exceeds its log end offset. It
 * may restart for a replica that is reassigned away and back, and for a follower whose log, when opened, ended below
 * the offset that all replicas had compacted.
 */
public final class WatermarkNeverFalls implements ClusterChecker {
    private final IdentityHashMap<PartitionLog, Long> watermarks = new IdentityHashMap<>();
    private final IdentityHashMap<PartitionLog, Long> endsAtOpening = new IdentityHashMap<>();
    private final Map<PartitionKey, Long> cleanedByAll = new HashMap<>();

    @Override
    public void poll(List<SimHost> hosts) {
        ReplicaInspector.each(
                hosts,
                (_, replica) -> cleanedByAll.merge(
                        replica.key(),
                        Math.max(replica.replica().cleanedByAll(), replica.log().compactedByAll()),
                        Math::max));
        ReplicaInspector.each(hosts, (host, replica) -> {
            endsAtOpening.putIfAbsent(replica.log(), replica.log().endOffsetAtOpening());
            long now = replica.replica().highWatermark();
            Long before = watermarks.put(replica.log(), now);
            if (before != null && now < before && !missedCompaction(replica, before)) {
                throw new Violation(
                        WatermarkNeverFalls.class,
                        "the high watermark of %s-%d on node %d is %d, down from %d"
                                .formatted(replica.topic(), replica.key().partition(), host.id(), now, before));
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

    private boolean missedCompaction(PartitionAccess replica, long watermarkBefore) {
        long openedAt = endsAtOpening.getOrDefault(replica.log(), 0L);
        return watermarkBefore <= openedAt && openedAt < cleanedByAll.getOrDefault(replica.key(), 0L);
    }
}
