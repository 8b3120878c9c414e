package io.odradek.sim.client;

import java.util.Comparator;

/** A topic name and partition index, like Kafka's TopicPartition. */
public record SimPartition(String topic, int partition) implements Comparable<SimPartition> {
    private static final Comparator<SimPartition> ORDER =
            Comparator.comparing(SimPartition::topic).thenComparingInt(SimPartition::partition);

    @Override
    public int compareTo(SimPartition other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return topic + "-" + partition;
    }
}
