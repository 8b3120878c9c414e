package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.Address;
import io.odradek.tools.explain.facts.Broker;
import io.odradek.tools.explain.facts.Facts;
import io.odradek.tools.explain.facts.Gap;
import io.odradek.tools.explain.facts.Logs;
import io.odradek.tools.explain.facts.Partition;
import io.odradek.tools.explain.facts.Quorum;
import io.odradek.tools.explain.facts.Reach;
import io.odradek.tools.explain.facts.Sample;
import io.odradek.tools.explain.facts.Settings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/** Facts for a test: three healthy nodes, until it says otherwise. */
final class Sketch {
    static final Commands COMMANDS = new Commands("bin", "b1:9092", null);

    final Map<Integer, Broker> brokers = new TreeMap<>();
    final List<Partition> partitions = new ArrayList<>();
    final Map<String, Settings> topics = new HashMap<>();
    final List<Gap> gaps = new ArrayList<>();
    Quorum quorum = voters(0, 0, 0);
    Sample before = Sample.NONE;
    Sample after = Sample.NONE;
    Logs logs = Logs.NONE;

    Sketch() {
        IntStream.rangeClosed(1, 3).forEach(id -> broker(id, false, Reach.ANSWERS, Map.of()));
    }

    static Quorum voters(long... behindMs) {
        return new Quorum.Led(
                1,
                IntStream.range(0, behindMs.length)
                        .mapToObj(i -> new Quorum.Voter(i + 1, behindMs[i]))
                        .toList(),
                Map.of());
    }

    void broker(int id, boolean fenced, Reach reach, Map<String, String> settings) {
        brokers.put(id, new Broker(id, new Address("b" + id, 9092), fenced, reach, new Settings(settings, Set.of())));
    }

    TopicPartition partition(String topic, int minIsr, List<Integer> replicas, Integer... isr) {
        TopicPartition id = new TopicPartition(topic, 0);
        partitions.add(new Partition(
                id,
                isr.length == 0 ? -1 : isr[0],
                replicas,
                List.of(isr),
                isr.length == 0 ? replicas.subList(0, 1) : List.of()));
        topics.put(topic, new Settings(Map.of("min.insync.replicas", "" + minIsr), Set.of()));
        return id;
    }

    Answers answers() {
        return new Answers(
                new Facts(List.copyOf(brokers.values()), quorum, partitions, topics, before, after, logs, gaps),
                COMMANDS);
    }

    /** The causes of warnings and problems, the latter with a mark. */
    static String alarms(List<Finding> findings) {
        return findings.stream()
                .filter(one -> one.severity() != Severity.OK)
                .map(one -> one.cause() + (one.severity() == Severity.PROBLEM ? "!" : ""))
                .collect(Collectors.joining(" "));
    }
}
