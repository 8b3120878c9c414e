package io.odradek.sim.check;

import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.tier.TierMode;
import io.odradek.log.partition.PartitionLog;
import io.odradek.sim.client.ShareEvent.LeaderTerm;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.SimHost;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Names the period in which a broker keeps a partition's acquisition locks. They end with the process, with the leader
 * epoch, and when a recall from the bucket swaps in a new log, which counts as a restart.
 */
public final class LeaderTermTracker {
    private record Copy(int broker, SimPartition at) {}

    private record Opening(PartitionLog log, int swaps) {}

    private final List<SimHost> hosts;
    private final Map<Copy, Opening> openings = new HashMap<>();

    public LeaderTermTracker(List<SimHost> hosts) {
        this.hosts = hosts;
    }

    public LeaderTerm of(int broker, SimPartition at) {
        LeaderTerm[] found = {LeaderTerm.UNKNOWN};
        ReplicaInspector.each(hosts.stream().filter(host -> host.id() == broker).toList(), (host, replica) -> {
            if (replica.key().partition() == at.partition() && replica.topic().equals(at.topic())) {
                int incarnation = host.startCount() + swaps(new Copy(broker, at), replica);
                found[0] = new LeaderTerm(broker, incarnation, replica.replica().leaderEpoch());
            }
        });
        return found[0];
    }

    private int swaps(Copy copy, PartitionAccess replica) {
        Opening last = openings.getOrDefault(copy, new Opening(replica.log(), 0));
        boolean swapped = !last.log.equals(replica.log()) && replica.tierMode() == TierMode.RECALLING;
        var current = new Opening(replica.log(), last.swaps + (swapped ? 1 : 0));
        openings.put(copy, current);
        return current.swaps;
    }
}
