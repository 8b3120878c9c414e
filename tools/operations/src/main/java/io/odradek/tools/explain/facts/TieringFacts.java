package io.odradek.tools.explain.facts;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * What the brokers report about tiered storage.
 *
 * @param brokers by id; only those that have an object store
 * @param recalling the replicas, in any role, of the partitions that are being recalled
 */
public record TieringFacts(
        Map<Integer, TieringStatus> brokers,
        Map<TopicPartition, TieredReplica> leaders,
        List<TieredReplica> recalling) {
    public static final TieringFacts NONE = of(Map.of(), List.of());

    public TieringFacts {
        brokers = Collections.unmodifiableMap(new TreeMap<>(brokers));
        leaders = Map.copyOf(leaders);
        recalling = List.copyOf(recalling);
    }

    /** During a leader change, two brokers may both claim a partition. */
    public static TieringFacts of(Map<Integer, TieringStatus> brokers, List<TieredReplica> replicas) {
        return new TieringFacts(
                brokers,
                replicas.stream()
                        .filter(TieredReplica::leader)
                        .collect(Collectors.toMap(
                                TieredReplica::partition,
                                one -> one,
                                (a, b) -> a.remoteEnd() >= b.remoteEnd() ? a : b)),
                replicas.stream()
                        .filter(one -> one.mode() == TieredReplica.Mode.RECALLING)
                        .toList());
    }

    public Optional<TieredReplica> leader(TopicPartition partition) {
        return Optional.ofNullable(leaders.get(partition));
    }

    public boolean isTiered(String topic) {
        return brokers.values().stream().anyMatch(broker -> broker.topics().containsKey(topic));
    }

    /** Whether reading this offset needs the object store. */
    public boolean isRemote(TopicPartition partition, long offset) {
        return leader(partition).filter(one -> one.isRemote(offset)).isPresent();
    }

    public Stream<TieringProblem> problems() {
        return brokers.values().stream().flatMap(broker -> broker.problems().stream());
    }

    /** Why some broker cannot use the store. An idle broker notices an outage only minutes after the others. */
    public Optional<TieringProblem> storeFailure() {
        return brokers.values().stream()
                .flatMap(broker -> broker.storeFailure().stream())
                .findFirst();
    }

    /** The broker that knows the newest backup; empty if there is none. */
    public Optional<TieringStatus> newestBackup() {
        return brokers.values().stream()
                .filter(broker -> broker.backupAgeMs() >= 0)
                .min(Comparator.comparingLong(TieringStatus::backupAgeMs));
    }

    /** The problems of this partition on its leader, beginning with that of the leader's store. */
    public Stream<TieringProblem> problemsOf(TopicPartition partition) {
        return leader(partition).map(one -> brokers.get(one.broker())).stream()
                .flatMap(broker -> Stream.concat(broker.storeFailure().stream(), broker.problems().stream()))
                .filter(one -> one.concerns(partition));
    }

    /** Whether the partition's leader fails to read some or all of its remote records. */
    public boolean failsReads(TopicPartition partition) {
        return problemsOf(partition).anyMatch(TieringProblem::failsReads);
    }
}
