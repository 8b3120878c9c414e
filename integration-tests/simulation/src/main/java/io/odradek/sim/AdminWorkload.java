package io.odradek.sim;

import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.PartitionMover;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.client.TopicChurn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** What operators do to a cluster while it serves: topics come and go, and partitions move. */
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

    /** Nothing new is begun. */
    void settle() {
        churns.forEach(TopicChurn::settle);
        movers.forEach(PartitionMover::settle);
    }

    /** What was done, and how it was answered; how often. */
    Map<String, Long> counts() {
        Map<String, Long> done = new TreeMap<>();
        churns.forEach(churn -> done.merge("topic created", (long) churn.incarnations(), Long::sum));
        for (PartitionMover mover : movers) {
            mover.outcomes().forEach((outcome, times) -> done.merge(outcome, times, Long::sum));
        }
        return done;
    }

    /** What is not at its end, for people; empty when all is. */
    String describePending() {
        StringBuilder text = new StringBuilder();
        churns.forEach(churn -> text.append(churn.pending()));
        return text.toString();
    }
}
