package io.odradek.sim.mixed.client;

import io.odradek.sim.client.TierSwitch;
import io.odradek.sim.mixed.model.ClusterModel;
import io.odradek.sim.mixed.model.Feature;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * The features that the mixed workload of a run uses. Each run omits some, because one feature can erase the evidence of a
 * bug in another: retention deletes a record that compaction got wrong.
 *
 * @param tierSwitches the tiering configs that its topics may have; empty without an object store
 */
public record MixedPlan(Set<Feature> features, List<TierSwitch> tierSwitches) {
    /** No mixed workload. */
    public static final MixedPlan NONE = new MixedPlan(Set.of(), List.of());

    static final List<String> TOPICS = List.of(ClusterModel.TOPIC_PREFIX + 0, ClusterModel.TOPIC_PREFIX + 1);

    /** Every third seed has a mixed workload. */
    public static MixedPlan of(long seed) {
        if (seed % 3 != 0) {
            return NONE;
        }
        SplittableRandom random = new SplittableRandom(seed ^ 0x6a09e667f3bcc909L);
        // The consumers are always there, and failovers come from the faults.
        Set<Feature> features = EnumSet.of(Feature.CONSUMER_GROUPS, Feature.FAILOVER);
        for (Feature feature : EnumSet.range(Feature.TRANSACTIONS, Feature.PURGE)) {
            if (random.nextInt(5) > 0) {
                features.add(feature);
            }
        }
        return new MixedPlan(features, List.of());
    }

    public MixedPlan withTiering(List<TierSwitch> switches) {
        return new MixedPlan(features, switches);
    }

    boolean isTiered() {
        return !tierSwitches.isEmpty();
    }

    public boolean has(Feature feature) {
        return features.contains(feature);
    }

    public boolean isEmpty() {
        return features.isEmpty();
    }

    /** The values that each topic config may take, at creation and later. */
    SortedMap<String, List<String>> topicConfigs() {
        SortedMap<String, List<String>> choices = new TreeMap<>();
        choices.put("segment.ms", List.of("300", "1000", "3000"));
        choices.put("compression.type", List.of("producer", "producer", "uncompressed", "gzip"));
        choices.put("message.timestamp.type", List.of("CreateTime", "LogAppendTime"));
        choices.put("index.interval.bytes", List.of("100", "4096"));
        if (has(Feature.COMPACTION)) {
            choices.put(
                    "cleanup.policy",
                    List.of("compact", "compact,delete", "compact,delete", "compact,delete", "delete"));
            choices.put("min.cleanable.dirty.ratio", List.of("0.01", "0.2"));
            choices.put("delete.retention.ms", List.of("0", "500", "5000"));
            choices.put("min.compaction.lag.ms", List.of("0", "0", "0", "1500"));
            choices.put("max.compaction.lag.ms", List.of("2000", "600000"));
        }
        if (has(Feature.RETENTION)) {
            choices.put("retention.ms", List.of("-1", "1500", "4000", "15000"));
            choices.put("retention.bytes", List.of("-1", "-1", "-1", "-1", "2000"));
        }
        if (has(Feature.DELAY)) {
            choices.put("delivery.delay.ms", List.of("0", "0", "700", "3000"));
        }
        return choices;
    }
}
