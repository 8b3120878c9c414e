package io.odradek.tools.explain.facts;

import io.odradek.tools.state.ConfigView;
import io.odradek.tools.state.PartitionView;
import io.odradek.tools.state.RackSettings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Everything that was collected from the cluster for one diagnosis.
 *
 * @param partitions the partitions that the question is about
 * @param topics topic configs, where the question needs them
 */
public record ClusterFacts(
        List<BrokerFacts> brokers,
        QuorumFacts quorum,
        List<PartitionView> partitions,
        Map<String, ConfigView> topics,
        ClusterSample before,
        ClusterSample after,
        LogFacts logs,
        List<MissingFact> gaps) {

    public ClusterFacts {
        brokers = List.copyOf(brokers);
        partitions = List.copyOf(partitions);
        topics = Map.copyOf(topics);
        gaps = List.copyOf(gaps);
    }

    public Optional<BrokerFacts> broker(int id) {
        return brokers.stream().filter(broker -> broker.id() == id).findFirst();
    }

    public boolean responds(int broker) {
        return broker(broker).filter(BrokerFacts::responds).isPresent();
    }

    /** Without a quorum no broker gets fenced, so a missing response is the only sign of a failure. */
    public boolean isUnavailable(int id) {
        return broker(id)
                .map(broker -> broker.fenced() || (!broker.responds() && quorum instanceof QuorumFacts.Unresponsive))
                .orElse(true);
    }

    public ConfigView settings(PartitionView partition) {
        return topics.getOrDefault(partition.topic(), ConfigView.UNKNOWN);
    }

    /** The config of any responsive broker, for keys that all brokers share. */
    public ConfigView brokerSettings() {
        return brokers.stream()
                .filter(BrokerFacts::responds)
                .map(BrokerFacts::settings)
                .findFirst()
                .orElse(ConfigView.UNKNOWN);
    }

    /** Brokers cap {@code min.insync.replicas} at the partition's {@link #replicationFactor}. */
    public long minIsr(PartitionView partition) {
        return Math.min(settings(partition).number("min.insync.replicas", 1), replicationFactor(partition));
    }

    /** The number of replicas without those that a reassignment is adding. */
    public int replicationFactor(PartitionView partition) {
        return partition.replicas().size() - adding(partition).size();
    }

    /** The racks whose brokers are all fenced. */
    public Set<String> racksDown() {
        Set<String> down = new HashSet<>();
        brokers.forEach(broker -> down.add(broker.rack()));
        brokers.stream().filter(broker -> !broker.fenced()).forEach(broker -> down.remove(broker.rack()));
        return down;
    }

    public RackSettings rackSettings(ConfigView topic) {
        return RackSettings.of(
                topic,
                brokers.stream()
                        .map(BrokerFacts::settings)
                        .filter(settings -> !settings.values().isEmpty())
                        .findFirst()
                        .orElse(ConfigView.UNKNOWN));
    }

    /** The rack of each broker; empty if it has none, or is not registered. */
    public IntFunction<String> racks() {
        Map<Integer, String> racks = new HashMap<>();
        return id ->
                racks.computeIfAbsent(id, _ -> broker(id).map(BrokerFacts::rack).orElse(""));
    }

    public List<Integer> adding(PartitionView partition) {
        return quorum instanceof QuorumFacts.Available available
                ? available.adding().getOrDefault(partition.id(), List.of())
                : List.of();
    }

    public List<PartitionView> where(Predicate<PartitionView> test) {
        return partitions.stream().filter(test).toList();
    }

    public long windowMs() {
        return Math.max(1, after.atMs() - before.atMs());
    }

    /** The offset below which a consumer could read throughout the time between the samples. */
    public long deliverable(TopicPartition partition) {
        return Math.min(
                before.stable().getOrDefault(partition, 0L), logs.due().getOrDefault(partition, Long.MAX_VALUE));
    }

    /** Whether the broker's status report passed the test in both samples. */
    public boolean reportedTwice(int broker, Predicate<BrokerStatus> test) {
        return Stream.of(before, after)
                .map(sample -> sample.reports().status().get(broker))
                .allMatch(status -> status != null && test.test(status));
    }

    /** Whether a broker serves clients, but has no contact with the controllers that the others reach. */
    public boolean isIsolated(int broker) {
        return reportedTwice(broker, status -> !status.inService()) && !(quorum instanceof QuorumFacts.Unresponsive);
    }

    public boolean isDamaged(int broker, TopicPartition partition) {
        BrokerStatus status = after.reports().status().get(broker);
        return status != null
                && status.damaged().stream().anyMatch(one -> one.partition().equals(partition));
    }

    public TieringFacts tiering() {
        return after.reports().tiering();
    }

    /** The size of a partition's whole log on its leader, including what is only in the object store. */
    public long logBytes(PartitionView partition) {
        return tiering()
                .leader(partition.id())
                .map(TieredReplica::totalBytes)
                .orElseGet(() -> after.size(partition.leader(), partition.id()));
    }

    /** Records committed between the samples. */
    public long written(TopicPartition partition) {
        long end = after.ends().getOrDefault(partition, 0L);
        return Math.max(0, end - before.ends().getOrDefault(partition, end));
    }
}
