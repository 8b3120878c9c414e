package io.odradek.controller.state.replica;

import io.odradek.config.RackKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.controller.state.config.RackConfigRules;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.DraftBatch;
import io.odradek.controller.state.topic.RackAssignments;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The rack rules in the nodes' {@code server.properties}. Leaders and controllers must agree on a rule, so it takes effect by becoming
 * the cluster's default, if there is none and it blocks no partition: files are changed one node at a time, so
 * the first rule may arrive before the other brokers' racks. Not replicated; confined to its owner.
 */
final class StaticRackRules {
    private static final Cause CAUSE = CauseCode.RACK_RULES.because(
            "a node's server.properties has rack rules, and the cluster had no defaults for them");

    /** No properties file yields a value with a leading space. */
    private static final String UNKNOWN_RACK = " unknown";

    private final Map<String, String> ofController;
    private final Map<Integer, Map<String, String>> ofBrokers = new TreeMap<>();

    private @Nullable PlacementCheck lastCheck;

    private record PlacementCheck(long offset, Map<String, String> rules, Optional<String> obstacle) {}

    StaticRackRules(Map<String, String> controllerConfigs) {
        this.ofController = RackKeys.rulesIn(controllerConfigs);
    }

    void onRegistered(int brokerId, Map<String, String> configs) {
        ofBrokers.put(brokerId, RackKeys.rulesIn(configs));
        ofBrokers.values().removeIf(Map::isEmpty);
    }

    /** The rules without a default. If files disagree, the controller's counts, and then that of the lowest broker id. */
    private Map<String, String> missing(CommandContext context) {
        ofBrokers.keySet().retainAll(context.image().brokers().keySet());
        Map<String, String> rules = new TreeMap<>(ofController);
        ofBrokers.values().forEach(ofBroker -> ofBroker.forEach(rules::putIfAbsent));
        rules.keySet()
                .removeAll(context.image()
                        .configsOf(ConfigResource.brokerDefault())
                        .keySet());
        return rules;
    }

    /** Why some rules are not in force, if they cannot be yet. */
    Optional<String> obstacle(CommandContext context) {
        Map<String, String> rules = missing(context);
        if (rules.isEmpty()) {
            return Optional.empty();
        }
        return obstacleInPlacement(context, rules)
                .map(reason ->
                        "The settings %s of server.properties are not in force yet. %s".formatted(rules, reason));
    }

    /** Looks at the partitions only once for each image. */
    private Optional<String> obstacleInPlacement(CommandContext context, Map<String, String> rules) {
        ClusterImage image = context.image();
        if (lastCheck == null || lastCheck.offset != image.offset() || !lastCheck.rules.equals(rules)) {
            lastCheck = new PlacementCheck(image.offset(), rules, blockedPartition(context, rules, image::rackOf));
        }
        return lastCheck.obstacle;
    }

    private static Optional<String> blockedPartition(
            CommandContext context, Map<String, String> rules, IntFunction<String> rackOf) {
        var changed = new DraftBatch(context.image());
        changed.addAll(RackConfigRules.asDefaults(rules));
        return RackAssignments.obstacleToConfigs(
                context.configs(),
                context.withImage(changed.image()).configs(),
                context.image().topics().values(),
                rackOf);
    }

    /**
     * Refuses a starting broker whose file would block writes: by another rack, or by a rule that would become the default. The broker then
     * exits.
     */
    static Optional<ApiError> refusal(CommandContext context, BrokerRegistration broker, Map<String, String> configs) {
        ClusterImage image = context.image();
        if (broker.previousBrokerEpoch() >= 0 || !broker.clusterId().equals(image.clusterId())) {
            return Optional.empty();
        }
        IntFunction<String> rackOf = id -> id == broker.brokerId() ? broker.rack() : image.rackOf(id);
        String formerRack = image.rackOf(broker.brokerId());
        // A broker that was unregistered may have had a rack of its own.
        IntFunction<String> before =
                id -> id == broker.brokerId() && formerRack.isEmpty() ? UNKNOWN_RACK : image.rackOf(id);
        Optional<String> byRack = formerRack.equals(broker.rack())
                ? Optional.empty()
                : RackAssignments.obstacleToRacks(context, before, rackOf)
                        .map(reason -> formerRack.isEmpty()
                                ? "in rack %s. %s".formatted(broker.rack(), reason)
                                : "in another rack than %s. %s".formatted(formerRack, reason));
        Map<String, String> rules = RackKeys.rulesIn(configs);
        rules.keySet().removeAll(image.configsOf(ConfigResource.brokerDefault()).keySet());
        return byRack.or(() -> rules.isEmpty()
                        ? Optional.empty()
                        : blockedPartition(context, rules, rackOf)
                                .map(reason ->
                                        "with min.insync.racks in its server.properties; remove it for now. " + reason))
                .map(reason -> new ApiError(
                        ErrorCode.UNSUPPORTED_VERSION,
                        "Broker %d cannot start %s".formatted(broker.brokerId(), reason)));
    }

    boolean isDue(CommandContext context) {
        return !missing(context).isEmpty() && obstacle(context).isEmpty();
    }

    /** Replies with the number of partitions changed. */
    Decision<Integer> decide(CommandContext context) {
        var batch = new DraftBatch(context.image());
        batch.addAll(RackConfigRules.asDefaults(missing(context)));
        List<MetadataRecord> changes = EligibleLeaders.afterConfigChange(context, batch.image());
        batch.addAll(changes);
        return Decision.of(batch.records(), changes.size()).because(CAUSE);
    }
}
