package io.odradek.controller.state.replica;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.GatedFeature;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.ControllerSettings;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.TopicPartition;
import io.odradek.controller.state.replica.PartitionEdit.Election;
import io.odradek.wire.control.metadata.MetadataRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@code leaders.preference} and {@code min.insync.racks.fallback} to partitions that no other command touches. It edits a topic's
 * partitions again whenever they, its configs or the state of the brokers have changed. Not replicated; confined to its owner.
 */
public final class RackRuleReview {
    /** Moving leaders in small batches keeps clients' pauses short. */
    private static final int ELECTIONS_MAX = 50;

    private static final int CHANGES_MAX = 1_000;
    private static final Cause CAUSE =
            CauseCode.RACK_RULES.because("leaders.preference or min.insync.racks applies differently now");

    private final StaticRackRules staticRules;
    private final Set<UUID> due = new LinkedHashSet<>();
    private Map<Integer, BrokerState> brokers = Map.of();
    private boolean first = true;

    /** What the rules depend on. */
    private record BrokerState(String rack, boolean active, boolean demoted, boolean stable) {}

    public RackRuleReview(ControllerSettings settings) {
        this.staticRules = new StaticRackRules(settings.staticConfigs());
    }

    /** @param rules those in the broker's {@code server.properties} */
    public void onRegistered(int brokerId, Map<String, String> rules) {
        staticRules.onRegistered(brokerId, rules);
    }

    public Optional<String> obstacleToStaticRules(CommandContext context) {
        return staticRules.obstacle(context);
    }

    /** Whether any topic can have a rack rule. */
    public boolean isInUse(ClusterImage image) {
        return GatedFeature.RACK_RULES.isEnabled(image);
    }

    public void onChange(ImageDelta delta) {
        ClusterImage image = delta.after();
        if (!isInUse(image)) {
            return;
        }
        due.addAll(delta.topics().keySet());
        for (ConfigResource resource : delta.configs()) {
            if (resource.equals(ConfigResource.brokerDefault())) {
                due.addAll(image.topics().keySet());
            } else if (resource.type() == ConfigResource.Type.TOPIC) {
                image.topic(resource.name()).ifPresent(topic -> due.add(topic.id()));
            }
        }
    }

    /** Whether {@link #decide} may have something to do. It waits for a gradual fencing, whose pace it would disturb. */
    public boolean isDue(CommandContext context) {
        if (first) {
            // The previous controller may not have finished, and a leader commits nothing while others are eligible.
            context.index().withElr().forEach(partition -> due.add(partition.topicId()));
            first = false;
        }
        if (isInUse(context.image())) {
            Map<Integer, BrokerState> now = new HashMap<>();
            context.image()
                    .brokers()
                    .forEach((id, broker) -> now.put(
                            id,
                            new BrokerState(
                                    broker.rack(),
                                    context.isActive(id),
                                    context.sessions().health().isDemoted(id),
                                    PreferredLeaderRebalance.isStable(context, id))));
            if (!now.equals(brokers)) {
                brokers = now;
                due.addAll(context.image().topics().keySet());
            }
        }
        return (!due.isEmpty() || staticRules.isDue(context))
                && !context.sessions().anyDraining();
    }

    /** Decides one batch, and replies with its size. A topic stays due until it needs no change. */
    public Decision<Integer> decide(CommandContext context) {
        if (staticRules.isDue(context)) {
            return staticRules.decide(context);
        }
        var edits = new PartitionEditFactory(context, context::isActive);
        Election election = context.settings().autoLeaderRebalance() ? Election.BETTER_RACK : Election.KEEP;
        List<MetadataRecord> records = new ArrayList<>();
        int elections = 0;
        for (var topics = due.iterator(); topics.hasNext(); ) {
            UUID topicId = topics.next();
            int before = records.size();
            for (PartitionImage partition :
                    toReview(context, context.image().topics().get(topicId))) {
                if (records.size() == CHANGES_MAX || elections == ELECTIONS_MAX) {
                    return Decision.of(records, records.size()).because(CAUSE);
                }
                var change = edits.of(new TopicPartition(topicId, partition.partition()))
                        .election(election)
                        .record();
                change.ifPresent(records::add);
                elections += change.filter(one -> one.getPartitionChange().hasLeader())
                                .isPresent()
                        ? 1
                        : 0;
            }
            if (records.size() == before) {
                topics.remove();
            }
        }
        return Decision.of(records, records.size()).because(CAUSE);
    }

    /** Partitions without a leader are left to the elections that are due for them. */
    private static List<PartitionImage> toReview(CommandContext context, @Nullable TopicImage topic) {
        if (topic == null) {
            return List.of();
        }
        boolean hasRules = context.configs().replicationRules(topic.name()).concernRacks();
        return topic.partitions().stream()
                .filter(partition -> context.isActive(partition.leader()))
                .filter(partition -> hasRules
                        || !partition.excusedRacks().isEmpty()
                        || !partition.eligibleLeaderReplicas().isEmpty())
                .toList();
    }
}
