package io.odradek.controller.state.replica;

import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.EffectiveConfigs;
import io.odradek.controller.state.context.ReplicationRules;
import io.odradek.controller.state.context.TopicPartition;
import io.odradek.controller.state.topic.RestoreTopic;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Creates the {@link PartitionEdit}s of one decision, looking up each topic's configs only once. Confined to the
 * decision.
 */
final class PartitionEditFactory {
    private final CommandContext context;
    private final ActiveReplicaFilter activeReplicas;
    private final EffectiveConfigs configs;
    private final Map<UUID, ElectionConfig> electionConfig = new HashMap<>();

    private record ElectionConfig(ReplicationRules replication, boolean uncleanAllowed) {}

    /**
     * @param activeReplicas which replicas are active once the decision is applied
     */
    PartitionEditFactory(CommandContext context, ActiveReplicaFilter activeReplicas) {
        this.context = context;
        this.activeReplicas = activeReplicas;
        this.configs = context.configs();
    }

    PartitionEdit of(TopicPartition tp) {
        ElectionConfig topicRules = electionConfig.computeIfAbsent(tp.topicId(), this::rulesOf);
        PartitionImage partition = BrokerStateChanges.partition(context, tp);
        return new PartitionEdit(context, tp.topicId(), partition, topicRules.replication(), activeReplicas)
                .uncleanAllowed(topicRules.uncleanAllowed() && !awaitsFirstLeader(tp, partition));
    }

    /**
     * Whether the partition is imported and unchanged since, or restored and not led since; any other partition starts with a leader. The start order
     * of the nodes must not cause data loss through an unclean election.
     */
    private boolean awaitsFirstLeader(TopicPartition tp, PartitionImage partition) {
        boolean imported = partition.partitionEpoch() == 0
                && partition.leader() == PartitionImage.NO_LEADER
                && !partition.eligibleLeaderReplicas().isEmpty();
        return imported || RestoreTopic.awaitsFirstLeader(context.image(), tp.topicId(), partition);
    }

    private ElectionConfig rulesOf(UUID topicId) {
        @Nullable TopicImage topic = context.image().topics().get(topicId);
        String name = Objects.requireNonNull(topic, "indexed topic").name();
        return new ElectionConfig(configs.replicationRules(name), configs.uncleanElection(name));
    }
}
