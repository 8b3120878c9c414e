package io.odradek.sim.check;

import io.odradek.broker.app.BrokerCore;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.sim.client.ShareEvent.LeaderTerm;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.SimHost;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Names the period in which a broker keeps a partition's acquisition locks. It ends with the process and with the leader
 * epoch, but not while the leader's log is closed for a swap.
 */
public final class LeaderTermTracker {
    private record Copy(int broker, SimPartition at) {}

    private record Seen(PartitionKey key, LeaderTerm term) {}

    private final List<SimHost> hosts;
    private final Map<Copy, Seen> lastSeen = new HashMap<>();

    public LeaderTermTracker(List<SimHost> hosts) {
        this.hosts = hosts;
    }

    public LeaderTerm of(int broker, SimPartition at) {
        List<SimHost> target =
                hosts.stream().filter(host -> host.id() == broker).toList();
        var copy = new Copy(broker, at);
        LeaderTerm[] found = {LeaderTerm.UNKNOWN};
        ReplicaInspector.each(target, (host, replica) -> {
            if (replica.key().partition() == at.partition() && replica.topic().equals(at.topic())) {
                found[0] = new LeaderTerm(
                        broker, host.startCount(), replica.replica().leaderEpoch());
                lastSeen.put(copy, new Seen(replica.key(), found[0]));
            }
        });
        Seen last = lastSeen.get(copy);
        return !found[0].isKnown() && last != null && leadsOffline(target.getFirst(), last) ? last.term : found[0];
    }

    private static boolean leadsOffline(SimHost host, Seen last) {
        BrokerCore broker = host.broker();
        return broker != null
                && host.startCount() == last.term.incarnation()
                && IntStream.range(0, broker.replicas().shards().count())
                        .anyMatch(
                                i -> broker.replicas().replicas(i).isOfflineLeader(last.key, last.term.leaderEpoch()));
    }
}
