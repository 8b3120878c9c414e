package io.odradek.http.console.client;

import io.odradek.tools.explain.facts.TieringProblem;
import io.odradek.tools.explain.facts.TieringStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** What the brokers reported about tiered storage. Immutable. */
public final class TieringReport {
    /**
     * Something that keeps a health indicator from being green.
     *
     * @param partition null if it concerns the whole broker
     * @param severe whether records cannot be read
     */
    public record Fault(int broker, @Nullable TopicPartition partition, String text, boolean severe) {
        private static Fault of(TieringProblem problem) {
            return new Fault(
                    problem.broker(),
                    problem.partition(),
                    problem.summary() + ": " + problem.message(),
                    problem.failsReads());
        }

        FaultRow json() {
            return new FaultRow(
                    broker,
                    partition == null ? null : partition.topic(),
                    partition == null ? null : partition.partition(),
                    text);
        }
    }

    private final Map<Integer, TieringStatus> brokers;

    /** The severe ones first. */
    private final List<Fault> faults;

    TieringReport(Map<Integer, TieringStatus> brokers) {
        this.brokers = brokers;
        this.faults = brokers.values().stream()
                .flatMap(TieringReport::faults)
                .sorted(Comparator.comparing(fault -> !fault.severe()))
                .toList();
    }

    /** A failure of the store stands for everything that fails because of it. */
    private static Stream<Fault> faults(TieringStatus broker) {
        Optional<TieringProblem> store = broker.storeFailure();
        return Stream.concat(
                        store.stream(), broker.problems().stream().filter(one -> store.isEmpty() || one.isDamage()))
                .filter(one -> broker.problems().stream().noneMatch(one::repeats))
                .map(Fault::of);
    }

    /** A broker whose metadata lags knows an older backup. */
    private Optional<TieringStatus> freshest() {
        return brokers.values().stream()
                .min(Comparator.comparingLong(one -> one.backupAgeMs() < 0 ? Long.MAX_VALUE : one.backupAgeMs()));
    }

    List<Fault> ofBrokers(Collection<Integer> ids) {
        List<Fault> found = new ArrayList<>(where(fault -> ids.contains(fault.broker())));
        if (faults.isEmpty()) {
            freshest()
                    .filter(one -> one.isBackupStale() && ids.containsAll(brokers.keySet()))
                    .ifPresent(one -> found.add(new Fault(one.broker(), null, "The last backup is overdue.", false)));
        }
        return found;
    }

    List<Fault> ofTopic(String topic) {
        return where(fault -> {
            TopicPartition partition = fault.partition();
            return partition == null
                    ? fault.severe() && hasReplica(fault.broker(), topic)
                    : partition.topic().equals(topic);
        });
    }

    private List<Fault> where(Predicate<Fault> test) {
        return faults.stream().filter(test).toList();
    }

    /** Whether the broker has a tiered replica of that topic. */
    public boolean hasReplica(int broker, String topic) {
        TieringStatus status = brokers.get(broker);
        return status != null && status.topics().containsKey(topic);
    }

    /** The topic's size in the store; null if it is not tiered, or if the leader of a partition has not reported. */
    public @Nullable Long remoteBytes(ClusterLayout.Topic topic) {
        List<TieringStatus.Led> parts = brokers.values().stream()
                .map(broker -> broker.topics().get(topic.name()))
                .filter(Objects::nonNull)
                .toList();
        return parts.stream().mapToInt(TieringStatus.Led::partitions).sum()
                        == topic.partitions().size()
                ? parts.stream().mapToLong(TieringStatus.Led::remoteBytes).sum()
                : null;
    }

    /** The store and the last backup; null if no broker reports a store. */
    public @Nullable Store json() {
        return freshest()
                .map(store -> new Store(
                        brokers.values().stream()
                                .map(TieringStatus::location)
                                .distinct()
                                .toList(),
                        brokers.values().stream()
                                .flatMap(broker -> broker.topics().keySet().stream())
                                .distinct()
                                .count(),
                        brokers.values().stream()
                                .flatMap(broker -> broker.topics().values().stream())
                                .mapToLong(TieringStatus.Led::remoteBytes)
                                .sum(),
                        store.backupIntervalMs() >= 0,
                        store.backupAgeMs() < 0 ? null : store.backupAgeMs()))
                .orElse(null);
    }

    public record FaultRow(
            int broker, @Nullable String topic, @Nullable Integer partition, String text) {}

    public record Store(
            List<String> locations,
            long topics,
            long remoteBytes,
            boolean backups,
            @Nullable Long backupAgeMs) {}
}
