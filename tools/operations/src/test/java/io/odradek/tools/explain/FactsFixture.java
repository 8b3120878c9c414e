package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.BrokerFacts;
import io.odradek.tools.explain.facts.BrokerStatus;
import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.explain.facts.ClusterSample;
import io.odradek.tools.explain.facts.DamagedReplica;
import io.odradek.tools.explain.facts.LogFacts;
import io.odradek.tools.explain.facts.MissingFact;
import io.odradek.tools.explain.facts.NodeAddress;
import io.odradek.tools.explain.facts.QuorumFacts;
import io.odradek.tools.explain.facts.Reachability;
import io.odradek.tools.explain.facts.TableFacts;
import io.odradek.tools.state.ConfigView;
import io.odradek.tools.state.PartitionView;
import io.odradek.tools.state.QuorumView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/** Builds the facts for a rule test; the default is three healthy nodes. */
final class FactsFixture {
    static final SuggestedCommands COMMANDS = new SuggestedCommands("bin", "b1:9092", null);

    final Map<Integer, BrokerFacts> brokers = new TreeMap<>();
    final List<PartitionView> partitions = new ArrayList<>();
    final Map<String, ConfigView> topics = new HashMap<>();
    final List<MissingFact> gaps = new ArrayList<>();
    QuorumFacts quorum = voters(0, 0, 0);
    ClusterSample before = ClusterSample.NONE;
    ClusterSample after = ClusterSample.NONE;
    LogFacts logs = LogFacts.NONE;
    TableFacts tables = TableFacts.NONE;

    FactsFixture() {
        IntStream.rangeClosed(1, 3).forEach(id -> broker(id, false, Reachability.ANSWERS, Map.of()));
    }

    static QuorumFacts voters(long... behindMs) {
        Map<Integer, Long> caughtUpAtMs = new HashMap<>();
        for (int i = 0; i < behindMs.length; i++) {
            caughtUpAtMs.put(i + 1, 100_000 - behindMs[i]);
        }
        return new QuorumFacts.Available(new QuorumView(1, caughtUpAtMs), Map.of());
    }

    void broker(int id, boolean fenced, Reachability reach, Map<String, String> settings) {
        brokers.put(
                id,
                new BrokerFacts(
                        id,
                        new NodeAddress("b" + id, 9092),
                        fenced,
                        reach,
                        new ConfigView(settings, Set.of()),
                        settings.getOrDefault("broker.rack", "")));
    }

    TopicPartition partition(String topic, int minIsr, List<Integer> replicas, Integer... isr) {
        TopicPartition id = new TopicPartition(topic, 0);
        partitions.add(new PartitionView(
                id,
                isr.length == 0 ? -1 : isr[0],
                replicas,
                List.of(isr),
                isr.length == 0 ? replicas.subList(0, 1) : List.of()));
        topics.put(topic, new ConfigView(Map.of("min.insync.replicas", "" + minIsr), Set.of()));
        return id;
    }

    DiagnosisRules rules() {
        return new DiagnosisRules(
                new ClusterFacts(List.copyOf(brokers.values()), quorum, partitions, topics, before, after, logs, gaps),
                tables,
                COMMANDS);
    }

    /** The cause codes of warnings and problems; problems end with an exclamation mark. */
    static String alarms(List<Finding> findings) {
        return findings.stream()
                .filter(one -> one.severity() != Severity.OK)
                .map(one -> one.cause() + (one.severity() == Severity.PROBLEM ? "!" : ""))
                .collect(Collectors.joining(" "));
    }

    /** The destructive commands, without the script's directory and the bootstrap address. */
    static List<String> destructive(List<Finding> findings) {
        return findings.stream()
                .flatMap(one -> one.destructive().stream())
                .map(advice -> advice.command().replace("bin/", "").replace(" --bootstrap-server b1:9092", ""))
                .toList();
    }

    static BrokerStatus status(
            boolean inService,
            BrokerStatus.Demotion demotion,
            long fsyncMs,
            Set<Integer> unreachable,
            DamagedReplica... damaged) {
        return new BrokerStatus(
                inService,
                demotion,
                fsyncMs,
                unreachable,
                List.of(damaged),
                List.of(),
                List.of(),
                List.of(),
                null,
                Map.of(),
                List.of());
    }

    static BrokerStatus damaged(DamagedReplica... replicas) {
        return status(true, BrokerStatus.Demotion.NOT_DEMOTED, 1, Set.of(), replicas);
    }
}
