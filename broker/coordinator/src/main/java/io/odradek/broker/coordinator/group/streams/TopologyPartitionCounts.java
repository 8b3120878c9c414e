package io.odradek.broker.coordinator.group.streams;

import io.odradek.wire.coordinator.StreamsGroupTopologyValue.CopartitionGroup;
import io.odradek.wire.coordinator.StreamsGroupTopologyValue.Subtopology;
import io.odradek.wire.coordinator.StreamsGroupTopologyValue.TopicInfo;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToIntFunction;

/** How many partitions each topic of a topology must have, given those of its sources. */
final class TopologyPartitionCounts {
    private final Topology topology;
    private final Map<String, Integer> counts;
    private final SortedSet<String> conflicts = new TreeSet<>();

    TopologyPartitionCounts(Topology topology, ToIntFunction<String> ofSource) {
        this.topology = topology;
        this.counts = inherited(topology, ofSource);
        for (Subtopology part : topology.subtopologies()) {
            part.copartitionGroups().forEach(group -> copartition(part, group));
        }
        for (Subtopology part : topology.subtopologies()) {
            for (TopicInfo changelog : part.stateChangelogTopics()) {
                if (topology.readerOf(changelog.name()) == null) {
                    counts.merge(changelog.name(), tasksOf(part), Math::max);
                }
            }
        }
    }

    /**
     * A repartition topic without a configured count gets the largest count among its writers' inputs. It is omitted if
     * no such input has a count.
     */
    static Map<String, Integer> inherited(Topology topology, ToIntFunction<String> ofSource) {
        Map<String, Integer> counts = new HashMap<>();
        topology.sources().forEach(topic -> counts.put(topic, ofSource.applyAsInt(topic)));
        Set<String> open = new HashSet<>();
        for (TopicInfo topic : topology.repartitions()) {
            if (topic.partitions() > 0) {
                counts.put(topic.name(), topic.partitions());
            } else {
                open.add(topic.name());
            }
        }
        boolean grown = true;
        while (grown) {
            grown = false;
            for (Subtopology part : topology.subtopologies()) {
                int read = largest(topology.inputsOf(part.subtopologyId()), counts);
                for (String sink : part.repartitionSinkTopics()) {
                    if (open.contains(sink) && counts.getOrDefault(sink, 0) < read) {
                        counts.put(sink, read);
                        grown = true;
                    }
                }
            }
        }
        return counts;
    }

    /** Co-partitioned topics need the same count: those without a fixed count adopt that of the others. */
    private void copartition(Subtopology part, CopartitionGroup group) {
        SortedSet<String> fixed = new TreeSet<>();
        List<String> free = new ArrayList<>();
        group.sourceTopics().forEach(index -> fixed.add(part.sourceTopics().get(index)));
        for (short index : group.repartitionSourceTopics()) {
            TopicInfo topic = part.repartitionSourceTopics().get(index);
            (topic.partitions() > 0 ? fixed : free).add(topic.name());
        }
        int count = largest(fixed.isEmpty() ? free : fixed, counts);
        free.forEach(topic -> counts.put(topic, count));
        if (fixed.stream().anyMatch(topic -> of(topic) != count)) {
            fixed.forEach(topic -> conflicts.add(topic + " has " + of(topic)));
        }
    }

    private static int largest(Collection<String> topics, Map<String, Integer> counts) {
        int largest = 0;
        for (String topic : topics) {
            largest = Math.max(largest, counts.getOrDefault(topic, 0));
        }
        return largest;
    }

    int of(String topic) {
        return counts.getOrDefault(topic, 0);
    }

    int tasksOf(Subtopology part) {
        return largest(topology.inputsOf(part.subtopologyId()), counts);
    }

    /** Describes the co-partitioned topics whose counts differ. */
    SortedSet<String> conflicts() {
        return conflicts;
    }
}
