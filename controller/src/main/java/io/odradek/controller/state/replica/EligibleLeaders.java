package io.odradek.controller.state.replica;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.EffectiveConfigs;
import io.odradek.controller.state.context.ReplicationRules;
import io.odradek.controller.state.context.TopicPartition;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keeps the eligible leader replicas (ELR, KIP-966) correct when the configs that they depend on change. */
public final class EligibleLeaders {
    private EligibleLeaders() {}

    /**
     * With a lower minimum of replicas or racks a leader may advance the high watermark, so replicas outside its ISR leave
     * the ELR in the same batch. Where unclean elections have just been enabled, leaderless partitions get a leader.
     *
     * @param after the image with the new configs
     */
    @SuppressWarnings("ReferenceEquality") // The identity check only skips needless work.
    public static List<MetadataRecord> afterConfigChange(CommandContext context, ClusterImage after) {
        List<MetadataRecord> records = new ArrayList<>();
        if (after.configs() == context.image().configs()) {
            return records;
        }
        EffectiveConfigs before = context.configs();
        EffectiveConfigs newConfigs = new EffectiveConfigs(after, context.settings());
        List<TopicPartition> touched = new ArrayList<>(context.index().withElr());
        context.index().leaderless().stream()
                .filter(tp -> !context.index().withElr().contains(tp))
                .forEach(touched::add);
        for (TopicPartition tp : touched) {
            @Nullable TopicImage topic = context.image().topics().get(tp.topicId());
            if (topic == null) {
                continue;
            }
            ReplicationRules rules = newConfigs.replicationRules(topic.name());
            boolean uncleanNow = !before.uncleanElection(topic.name()) && newConfigs.uncleanElection(topic.name());
            if (!rules.equals(before.replicationRules(topic.name())) || uncleanNow) {
                PartitionImage partition = topic.partitions().get(tp.partition());
                new PartitionEdit(context, tp.topicId(), partition, rules, context::isActive)
                        .uncleanAllowed(newConfigs.uncleanElection(topic.name()))
                        .record()
                        .ifPresent(records::add);
            }
        }
        return records;
    }
}
