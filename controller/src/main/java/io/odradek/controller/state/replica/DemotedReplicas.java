package io.odradek.controller.state.replica;

import io.odradek.controller.image.Demotions;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.MetadataBatchBuilder;
import io.odradek.controller.state.context.TopicPartition;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Moves leadership off the affected replicas of demoted brokers wherever a healthy replica is in sync, and removes them from every ISR that
 * still has {@code min.insync.replicas} without them. A slow partition is better than an unavailable one.
 */
public final class DemotedReplicas {
    private DemotedReplicas() {}

    /** Decides one batch and replies with its size; the next review continues. */
    public static Decision<Integer> moveOff(CommandContext context) {
        Set<Integer> demoted = context.sessions().health().demoted();
        Demotions demotions = context.sessions().health().demotions();
        Set<Integer> unresponsive = context.sessions().unresponsive(context.nowMs());
        PartitionEditFactory partitionEditFactory = new PartitionEditFactory(context, context::isActive);
        MetadataBatchBuilder metadataBatchBuilder = new MetadataBatchBuilder(context);
        for (TopicPartition tp : inSyncOn(context, demoted)) {
            if (metadataBatchBuilder.full()) {
                break;
            }
            PartitionImage partition = BrokerStateChanges.partition(context, tp);
            List<Integer> healthyIsr = partition.isr().stream()
                    .filter(id -> !demotions.ofReplica(partition, id))
                    .toList();
            // A broker that misses heartbeats may be dead, and then the demoted one is needed.
            if (!healthyIsr.isEmpty() && Collections.disjoint(healthyIsr, unresponsive)) {
                partitionEditFactory.of(tp).isrIfSufficient(healthyIsr).record().ifPresent(metadataBatchBuilder::add);
            }
        }
        return Decision.of(
                        metadataBatchBuilder.records(),
                        metadataBatchBuilder.records().size())
                .because(context.sessions().health().demotionCauses().values().stream()
                        .findFirst()
                        .orElse(Cause.UNKNOWN));
    }

    private static Set<TopicPartition> inSyncOn(CommandContext context, Set<Integer> brokers) {
        Set<TopicPartition> partitions = new LinkedHashSet<>();
        for (int id : brokers) {
            for (TopicPartition tp : context.index().of(id)) {
                if (BrokerStateChanges.partition(context, tp).isr().contains(id)) {
                    partitions.add(tp);
                }
            }
        }
        return partitions;
    }
}
