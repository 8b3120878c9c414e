package io.odradek.controller.state.replica;

import io.odradek.config.RackKeys;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.GatedFeature;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.controller.state.config.RackRulesFeature;
import io.odradek.controller.state.context.CommandContext;
import io.odradek.controller.state.context.Decision;
import io.odradek.controller.state.context.DraftBatch;
import io.odradek.wire.control.metadata.MetadataRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The rack rules in the nodes' {@code server.properties}. Leaders and controllers must agree on a rule, so it takes effect by becoming
 * the cluster's default, if there is none and every node knows such rules. Not replicated; confined to its owner.
 */
final class StaticRackRules {
    private static final Cause CAUSE = CauseCode.RACK_RULES.because(
            "a node's server.properties has rack rules, and the cluster had no defaults for them");

    private final Map<String, String> ofController;
    private final Map<Integer, Map<String, String>> ofBrokers = new TreeMap<>();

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
        return rules.isEmpty() || GatedFeature.RACK_RULES.isEnabled(context.image())
                ? Optional.empty()
                : RackRulesFeature.obstacleToRaising(context)
                        .map(reason -> "The settings %s of server.properties are not in force yet. %s"
                                .formatted(rules, reason));
    }

    boolean isDue(CommandContext context) {
        return !missing(context).isEmpty() && obstacle(context).isEmpty();
    }

    /** Replies with the number of partitions changed. */
    Decision<Integer> decide(CommandContext context) {
        var batch = new DraftBatch(context.image());
        batch.addAll(RackRulesFeature.asDefaults(missing(context)));
        List<MetadataRecord> changes = EligibleLeaders.afterConfigChange(context, batch.image());
        batch.addAll(changes);
        return Decision.of(batch.records(), changes.size()).because(CAUSE);
    }
}
