package io.odradek.http.console.client;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.odradek.tools.explain.facts.DamagedReplica;
import io.odradek.tools.explain.gather.DataIntegrity;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * What the brokers reported about corrupt and incomplete replicas and about tiered storage, by topic and by broker. A broker that gave no report
 * counts as unchecked, never as healthy. Immutable.
 */
public final class IntegrityReport {
    private static final int REPLICAS_SHOWN = 10;

    /**
     * The part of a report that concerns a cluster, broker or topic.
     *
     * @param unchecked by broker id, why it gave no report
     */
    public record Scope(
            List<DamagedReplica> damaged, Map<Integer, String> unchecked, List<TieringReport.Fault> tiering) {
        public List<Integer> damagedBrokers(TopicPartition partition) {
            return damaged.stream()
                    .filter(replica -> replica.partition().equals(partition))
                    .map(DamagedReplica::broker)
                    .toList();
        }

        /** The fields that a health indicator needs. */
        public Counts counts() {
            int severe =
                    (int) tiering.stream().filter(TieringReport.Fault::severe).count();
            return new Counts(damaged.size(), unchecked.size(), severe, tiering.size() - severe);
        }

        public Details json() {
            var reasons = unchecked.entrySet().stream()
                    .collect(Collectors.groupingBy(
                            Map.Entry::getValue,
                            TreeMap::new,
                            Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
            return new Details(
                    counts(),
                    damaged.stream().limit(REPLICAS_SHOWN).map(Scope::replica).toList(),
                    tiering.stream()
                            .limit(REPLICAS_SHOWN)
                            .map(TieringReport.Fault::json)
                            .toList(),
                    reasons.entrySet().stream()
                            .map(e -> new Reason(e.getKey(), e.getValue()))
                            .toList());
        }

        private static Replica replica(DamagedReplica replica) {
            return new Replica(
                    replica.partition().topic(), replica.partition().partition(), replica.broker(), replica.describe());
        }
    }

    private final Set<Integer> requested;
    private final DataIntegrity integrity;
    private final Map<String, List<DamagedReplica>> byTopic;
    private final TieringReport tiering;

    /**
     * @param requested the brokers that a report was requested from
     */
    IntegrityReport(Set<Integer> requested, DataIntegrity integrity) {
        this.requested = Set.copyOf(requested);
        this.integrity = integrity;
        this.tiering = new TieringReport(integrity.tiering());
        this.byTopic = integrity.damaged().stream()
                .collect(Collectors.groupingBy(replica -> replica.partition().topic()));
    }

    public Scope ofBrokers(Collection<Integer> brokers) {
        return new Scope(
                integrity.damaged().stream()
                        .filter(replica -> brokers.contains(replica.broker()))
                        .toList(),
                unchecked(brokers),
                tiering.ofBrokers(brokers));
    }

    public Scope ofTopic(ClusterLayout.Topic topic) {
        return new Scope(
                byTopic.getOrDefault(topic.name(), List.of()),
                unchecked(topic.partitions().stream()
                        .flatMap(partition -> partition.replicas().stream())
                        .collect(Collectors.toSet())),
                tiering.ofTopic(topic.name()));
    }

    public boolean isDamaged(String topic) {
        return byTopic.containsKey(topic) || !tiering.ofTopic(topic).isEmpty();
    }

    public TieringReport tiering() {
        return tiering;
    }

    private Map<Integer, String> unchecked(Collection<Integer> brokers) {
        Map<Integer, String> reasons = new TreeMap<>();
        for (int id : brokers) {
            String reason = requested.contains(id) ? integrity.unchecked().get(id) : "not running";
            if (reason != null) {
                reasons.put(id, reason);
            }
        }
        return reasons;
    }

    public record Reason(String reason, List<Integer> brokers) {}

    public record Replica(String topic, int partition, int broker, String text) {}

    public record Counts(int damaged, int unchecked, int storeFailures, int storeWarnings) {}

    public record Details(
            @JsonUnwrapped Counts counts,
            List<Replica> replicas,
            List<TieringReport.FaultRow> storeFaults,
            List<Reason> reasons) {}
}
