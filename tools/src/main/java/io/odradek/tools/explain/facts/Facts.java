package io.odradek.tools.explain.facts;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/**
 * All that was gathered for one question.
 *
 * @param partitions those that the question is about
 * @param topics the settings of topics, where they matter to the question
 */
public record Facts(
        List<Broker> brokers,
        Quorum quorum,
        List<Partition> partitions,
        Map<String, Settings> topics,
        Sample before,
        Sample after,
        Logs logs,
        List<Gap> gaps) {
    public static final String OFFSETS_TOPIC = "__consumer_offsets";

    public Facts {
        brokers = List.copyOf(brokers);
        partitions = List.copyOf(partitions);
        topics = Map.copyOf(topics);
        gaps = List.copyOf(gaps);
    }

    public Optional<Broker> broker(int id) {
        return brokers.stream().filter(broker -> broker.id() == id).findFirst();
    }

    public boolean answers(int broker) {
        return broker(broker).filter(Broker::answers).isPresent();
    }

    /** Without a quorum nobody is fenced, so silence is all there is to go by. */
    public boolean isAway(int id) {
        return broker(id)
                .map(broker -> broker.fenced() || (!broker.answers() && quorum instanceof Quorum.Silent))
                .orElse(true);
    }

    public Settings settings(Partition partition) {
        return topics.getOrDefault(partition.topic(), Settings.UNKNOWN);
    }

    /** The settings of some broker, for keys that all share. */
    public Settings brokerSettings() {
        return brokers.stream()
                .filter(Broker::answers)
                .map(Broker::settings)
                .findFirst()
                .orElse(Settings.UNKNOWN);
    }

    /** Brokers never ask for more in-sync replicas than a partition has replicas. */
    public long minIsr(Partition partition) {
        return Math.min(
                settings(partition).number("min.insync.replicas", 1),
                partition.replicas().size());
    }

    public List<Integer> adding(Partition partition) {
        return quorum instanceof Quorum.Led led ? led.adding().getOrDefault(partition.id(), List.of()) : List.of();
    }

    public List<Partition> where(Predicate<Partition> test) {
        return partitions.stream().filter(test).toList();
    }

    public long windowMs() {
        return Math.max(1, after.atMs() - before.atMs());
    }

    /** Records committed between the samples. */
    public long written(TopicPartition partition) {
        long end = after.ends().getOrDefault(partition, 0L);
        return Math.max(0, end - before.ends().getOrDefault(partition, end));
    }
}
