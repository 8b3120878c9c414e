package io.odradek.tools.balance.run;

import io.odradek.tools.balance.plan.PartitionMove;
import io.odradek.tools.balance.run.InFlightChanges.ThrottleSetting;
import io.odradek.tools.partitions.ReplicationThrottles;
import io.odradek.tools.partitions.ThrottlePlan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Adds the balancer's replication throttles (KIP-73) to those that an operator has set, and later removes exactly what
 * it added.
 */
record BalancerThrottles(BalancerCluster cluster) {

    static ThrottlePlan needed(List<PartitionMove> moves) {
        return ThrottlePlan.of(
                moves.stream().collect(Collectors.toMap(PartitionMove::partition, PartitionMove::from)),
                Map.of(),
                moves.stream().collect(Collectors.toMap(PartitionMove::partition, PartitionMove::to)));
    }

    /** Returns the rate configs that these brokers lack. A rate that is already set stays in effect and is reported. */
    List<ThrottleSetting> missingRates(Set<Integer> brokers, long bytesPerSecond, Consumer<String> log) {
        List<ThrottleSetting> missing = new ArrayList<>();
        cluster.throttles(brokers.stream().map(ReplicationThrottles::broker).collect(Collectors.toSet()))
                .forEach((broker, set) -> {
                    for (String key : ReplicationThrottles.RATES) {
                        if (set.containsKey(key)) {
                            log.accept(
                                    "Broker %s keeps its existing %s=%s.".formatted(broker.name(), key, set.get(key)));
                        } else {
                            missing.add(new ThrottleSetting(broker, key, Long.toString(bytesPerSecond)));
                        }
                    }
                });
        return missing;
    }

    /** Returns the replicas of these moves that are missing from their topics' throttled-replica lists. */
    List<ThrottleSetting> missingReplicas(List<PartitionMove> moves) {
        ThrottlePlan plan = needed(moves);
        var topics = plan.leaders().keySet().stream()
                .map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
                .collect(Collectors.toSet());
        var lists =
                Map.of(ReplicationThrottles.LEADERS, plan.leaders(), ReplicationThrottles.FOLLOWERS, plan.followers());
        List<ThrottleSetting> missing = new ArrayList<>();
        cluster.throttles(topics)
                .forEach((topic, set) -> lists.forEach((key, wanted) -> {
                    Set<String> present = items(set.getOrDefault(key, ""));
                    Set<String> absent = new TreeSet<>(wanted.getOrDefault(topic.name(), Set.of()));
                    absent.removeAll(present);
                    if (!present.contains("*") && !absent.isEmpty()) {
                        missing.add(new ThrottleSetting(topic, key, String.join(",", absent)));
                    }
                }));
        return missing;
    }

    void add(List<ThrottleSetting> settings) {
        change(settings, s -> Optional.of(s.isRate() ? OpType.SET : OpType.APPEND));
    }

    /** A rate that an operator has changed in the meantime is kept. */
    void remove(List<ThrottleSetting> settings) {
        var now = cluster.throttles(resources(settings));
        change(settings, s -> {
            String value = now.getOrDefault(s.resource(), Map.of()).getOrDefault(s.key(), "");
            if (items(s.value()).containsAll(items(value))) {
                return Optional.of(OpType.DELETE);
            }
            return s.isRate() ? Optional.empty() : Optional.of(OpType.SUBTRACT);
        });
    }

    /** Whether a broker still reports one of these rates, which the next run would mistake for an operator's. */
    boolean isStillVisible(List<ThrottleSetting> settings) {
        List<ThrottleSetting> rates =
                settings.stream().filter(ThrottleSetting::isRate).toList();
        var now = cluster.throttles(resources(rates));
        return rates.stream()
                .anyMatch(s -> s.value()
                        .equals(now.getOrDefault(s.resource(), Map.of()).get(s.key())));
    }

    private void change(List<ThrottleSetting> settings, Function<ThrottleSetting, Optional<OpType>> operation) {
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        for (ThrottleSetting s : settings) {
            // The journal is an ordinary topic, so do not trust it: only ever change throttle configs.
            if (ReplicationThrottles.isKey(s.key())) {
                operation
                        .apply(s)
                        .ifPresent(type -> changes.computeIfAbsent(s.resource(), _ -> new ArrayList<>())
                                .add(new AlterConfigOp(new ConfigEntry(s.key(), s.value()), type)));
            }
        }
        cluster.configure(changes);
    }

    private static Set<ConfigResource> resources(List<ThrottleSetting> settings) {
        return settings.stream().map(ThrottleSetting::resource).collect(Collectors.toSet());
    }

    private static Set<String> items(String list) {
        return Arrays.stream(list.split(","))
                .map(String::strip)
                .filter(s -> !s.isEmpty())
                .collect(Collectors.toSet());
    }
}
