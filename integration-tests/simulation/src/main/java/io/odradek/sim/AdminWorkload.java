package io.odradek.sim;

import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.PartitionMover;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.TopicChurn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The admin operations of a run: topic creation and deletion, and partition reassignment. */
final class AdminWorkload {
    private final List<TopicChurn> churns = new ArrayList<>();
    private final List<PartitionMover> movers = new ArrayList<>();

    AdminWorkload(
            ClusterSwarm.Load load,
            List<SimPartition> partitions,
            List<Integer> brokers,
            ClientHistory history,
            Supplier<SimClient> clients) {
        ClusterSwarm.AdminLoad adminLoad = load.adminLoad();
        for (int i = 0; i < adminLoad.churns(); i++) {
            churns.add(new TopicChurn(clients.get(), history, "churn" + i, load.replicas(), adminLoad.lifeMsMax()));
        }
        if (adminLoad.moveEveryMsMax() > 0) {
            movers.add(new PartitionMover(
                    clients.get(), history, partitions, brokers, load.replicas(), adminLoad.moveEveryMsMax()));
        }
    }

    void begin() {
        churns.forEach(TopicChurn::begin);
        movers.forEach(PartitionMover::begin);
    }

    /** Starts no further operations. */
    void settle() {
        churns.forEach(TopicChurn::settle);
        movers.forEach(PartitionMover::settle);
    }

    /** Counts the operations by kind and outcome. */
    Map<String, Long> counts() {
        Map<String, Long> done = new TreeMap<>();
        churns.forEach(churn -> done.merge("topic created", (long) churn.incarnations(), Long::sum));
        for (PartitionMover mover : movers) {
            mover.outcomes().forEach((outcome, times) -> done.merge(outcome, times, Long::sum));
        }
        return done;
    }

    /** Describes the unfinished operations; empty if there are none. */
    String describePending() {
        StringBuilder text = new StringBuilder();
        churns.forEach(churn -> text.append(churn.pending()));
        return text.toString();
    }
}
