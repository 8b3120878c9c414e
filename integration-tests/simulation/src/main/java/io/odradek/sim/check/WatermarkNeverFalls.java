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
 * As long as one process holds a replica, and never beyond the end of its log. A replica that is
 * moved away and comes back starts again. So does a follower whose log, when it was opened, ended below what all replicas had compacted.
 */
public final class WatermarkNeverFalls implements ClusterChecker {
    private final IdentityHashMap<PartitionLog, Long> watermarks = new IdentityHashMap<>();
    private final IdentityHashMap<PartitionLog, Long> endsAtOpening = new IdentityHashMap<>();
    private final Map<PartitionKey, Long> cleanedByAll = new HashMap<>();

    @Override
    public void poll(List<SimHost> hosts) {
        ReplicaInspector.each(
                hosts,
                (_, replica) ->
                        cleanedByAll.merge(replica.key(), replica.replica().cleanedByAll(), Math::max));
        ReplicaInspector.each(hosts, (host, replica) -> {
            endsAtOpening.putIfAbsent(replica.log(), replica.log().endOffsetAtOpening());
            long now = replica.replica().highWatermark();
            Long before = watermarks.put(replica.log(), now);
            if (before != null && now < before && !missedCompaction(replica, before)) {
                throw new Violation(
                        WatermarkNeverFalls.class,
                        "of %s-%d at node %d: %d after %d"
                                .formatted(replica.topic(), replica.key().partition(), host.id(), now, before));
            }
            if (now > replica.log().logEndOffset()) {
                throw new Violation(
                        WatermarkNeverFalls.class,
                        "of %s-%d at node %d: %d, but its log ends at %d"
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
