package io.odradek.controller.state;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Moves leadership off demoted brokers wherever a healthy replica is in sync, and takes them out of every ISR that has
 * {@code min.insync.replicas} without them. A slow partition is better than an unavailable one.
 */
final class DemotedReplicas {
    private DemotedReplicas() {}

    /** Decides one batch and replies with its size; the next review continues. */
    static Decision<Integer> withdraw(View view) {
        Set<Integer> demoted = view.sessions().health().demoted();
        Set<Integer> unheard = view.sessions().unheard(view.nowMs());
        Edits edits = new Edits(view, view::isActive);
        Batch batch = new Batch(view);
        for (TopicPartition tp : inSyncOn(view, demoted)) {
            if (batch.full()) {
                break;
            }
            List<Integer> rest = BrokerLife.partition(view, tp).isr().stream()
                    .filter(id -> !demoted.contains(id))
                    .toList();
            // A broker that misses heartbeats may be dead, and then the demoted one is needed.
            if (!rest.isEmpty() && Collections.disjoint(rest, unheard)) {
                edits.of(tp).isrIfSufficient(rest).record().ifPresent(batch::add);
            }
        }
        return Decision.of(batch.records(), batch.records().size());
    }

    private static Set<TopicPartition> inSyncOn(View view, Set<Integer> brokers) {
        Set<TopicPartition> partitions = new LinkedHashSet<>();
        for (int id : brokers) {
            for (TopicPartition tp : view.index().of(id)) {
                if (BrokerLife.partition(view, tp).isr().contains(id)) {
                    partitions.add(tp);
                }
            }
        }
        return partitions;
    }
}
