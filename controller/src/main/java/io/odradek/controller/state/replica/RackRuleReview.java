package io.odradek.controller.state.replica;

import io.odradek.config.RackKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.ControllerSettings;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.EffectiveConfigs;
import io.odradek.controller.state.context.TopicPartition;
import io.odradek.controller.state.replica.PartitionEdit.Election;
import io.odradek.controller.state.topic.Reassignments;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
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

    private final ControllerSettings settings;
    private final StaticRackRules staticRules;
    private final Set<UUID> due = new LinkedHashSet<>();

    /** Those of {@link #due} whose preference has changed. Otherwise the order among equal racks is the operator's. */
    private final Set<UUID> toSpread = new HashSet<>();

    private Map<Integer, BrokerState> brokers = Map.of();
    private boolean first = true;
    private boolean inUse;

    /** What the rules depend on. */
    private record BrokerState(String rack, boolean active, boolean demoted, boolean stable) {}

    public RackRuleReview(ControllerSettings settings, ClusterImage image) {
        this.inUse = image.configs().values().stream().anyMatch(RackKeys::anyIn);
        this.settings = settings;
        this.staticRules = new StaticRackRules(settings.staticConfigs());
    }

    /** @param rules those in the broker's {@code server.properties} */
    public void onRegistered(int brokerId, Map<String, String> rules) {
        staticRules.onRegistered(brokerId, rules);
    }

    public Optional<String> obstacleToStaticRules(CommandContext context) {
        return staticRules.obstacle(context);
    }

    /** Whether the cluster or a topic has had a rack rule in this term. */
    public boolean isInUse() {
        return inUse;
    }

    public void onChange(ImageDelta delta) {
        ClusterImage image = delta.after();
        inUse |= delta.configs().stream().map(image::configsOf).anyMatch(RackKeys::anyIn);
        if (!inUse) {
            return;
        }
        due.addAll(delta.topics().keySet());
        for (ConfigResource resource : delta.configs()) {
            if (resource.equals(ConfigResource.brokerDefault())) {
                image.topics().values().forEach(topic -> onConfigChange(delta, topic));
            } else if (resource.type() == ConfigResource.Type.TOPIC) {
                image.topic(resource.name()).ifPresent(topic -> onConfigChange(delta, topic));
            }
        }
    }

    private void onConfigChange(ImageDelta delta, TopicImage topic) {
        due.add(topic.id());
        if (delta.before().topics().containsKey(topic.id())
                && !new EffectiveConfigs(delta.before(), settings)
                        .leaderPreference(topic.name())
                        .equals(new EffectiveConfigs(delta.after(), settings).leaderPreference(topic.name()))) {
            toSpread.add(topic.id());
        }
    }

    /** Whether {@link #decide} may have something to do. It waits for a gradual fencing, whose pace it would disturb. */
    public boolean isDue(CommandContext context) {
        if (first) {
            // The previous controller may not have finished, and a leader commits nothing while others are eligible.
            context.index().withElr().forEach(partition -> due.add(partition.topicId()));
            context.image().topics().values().stream()
                    .filter(topic -> topic.partitions().stream()
                            .anyMatch(partition -> !partition.excusedRacks().isEmpty()))
                    .forEach(topic -> due.add(topic.id()));
            first = false;
        }
        if (inUse) {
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
        var spread = new LeaderSpread(context);
        List<MetadataRecord> records = new ArrayList<>();
        int elections = 0;
        for (var topics = due.iterator(); topics.hasNext(); ) {
            UUID topicId = topics.next();
            @Nullable TopicImage topic = context.image().topics().get(topicId);
            boolean spreads = toSpread.contains(topicId);
            if (topic != null && spreads) {
                spread.begin(topic);
            }
            int before = records.size();
            for (PartitionImage partition : toReview(context, topic, spreads)) {
                if (records.size() == CHANGES_MAX || elections == ELECTIONS_MAX) {
                    return Decision.of(records, records.size()).because(CAUSE);
                }
                List<Integer> order = spreads && !Reassignments.isReassigning(partition)
                        ? spread.order(partition)
                        : partition.replicas();
                var change = edits.of(new TopicPartition(topicId, partition.partition()))
                        .replicas(order, partition.addingReplicas(), partition.removingReplicas())
                        .election(election(context, partition, order.getFirst()))
                        .record();
                change.ifPresent(records::add);
                elections += change.filter(one -> one.getPartitionChange().hasLeader())
                                .isPresent()
                        ? 1
                        : 0;
            }
            if (records.size() == before) {
                topics.remove();
                toSpread.remove(topicId);
            }
        }
        return Decision.of(records, records.size()).because(CAUSE);
    }

    private static Election election(CommandContext context, PartitionImage partition, int first) {
        // A reassignment has its own replica order, to which the preferred election would return.
        if (!context.settings().autoLeaderRebalance() || Reassignments.isReassigning(partition)) {
            return Election.KEEP;
        }
        return first != partition.replicas().getFirst()
                        && partition.isr().contains(first)
                        && PreferredLeaderRebalance.isStable(context, first)
                ? Election.PREFERRED
                : Election.BETTER_RACK;
    }

    /** Partitions without a leader are left to the elections that are due for them. */
    private static List<PartitionImage> toReview(CommandContext context, @Nullable TopicImage topic, boolean spreads) {
        if (topic == null) {
            return List.of();
        }
        boolean hasRules =
                spreads || context.configs().replicationRules(topic.name()).concernRacks();
        return topic.partitions().stream()
                .filter(partition -> context.isActive(partition.leader()))
                .filter(partition -> hasRules
                        || !partition.excusedRacks().isEmpty()
                        || !partition.eligibleLeaderReplicas().isEmpty())
                .toList();
    }
}
