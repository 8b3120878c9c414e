package io.odradek.broker.replica.stats;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The produce and fetch counters of each topic with partitions on one event loop, and their total, which includes
 * topics that have left. Confined to that event loop.
 */
public final class ShardTraffic {
    private final TopicTraffic all = new TopicTraffic(null);
    private final Map<String, TopicTraffic> topics = new HashMap<>();
    private final ValidationCounts validation = new ValidationCounts();

    /** Registers a partition of {@code topic}. */
    public TopicTraffic addPartition(String topic) {
        TopicTraffic traffic = topics.computeIfAbsent(topic, _ -> new TopicTraffic(all));
        traffic.partitions++;
        return traffic;
    }

    /** Unregisters a partition; the topic's counters are dropped with its last one. */
    public void removePartition(String topic) {
        topics.computeIfPresent(topic, (_, traffic) -> --traffic.partitions == 0 ? null : traffic);
    }

    /** Counts the schema validation of one batch. */
    public void validated(String topic, ValidationCounts batch) {
        validation.add(batch);
        @Nullable TopicTraffic traffic = topics.get(topic);
        if (traffic != null) {
            if (traffic.validation == null) {
                traffic.validation = new ValidationCounts();
            }
            traffic.validation.add(batch);
        }
    }

    /** A copy of the validation counters of each current topic that has any. The empty name has those of all topics. */
    public Map<String, ValidationCounts> validationByTopic() {
        Map<String, ValidationCounts> found = new HashMap<>();
        found.put("", validation.copy());
        topics.forEach((topic, traffic) -> {
            if (traffic.validation != null) {
                found.put(topic, traffic.validation.copy());
            }
        });
        return found;
    }

    /** The totals of all topics, including those that have left. */
    public TopicTraffic.Totals totals() {
        return all.totals();
    }

    /** The totals of each current topic. */
    public Map<String, TopicTraffic.Totals> byTopic() {
        Map<String, TopicTraffic.Totals> found = new HashMap<>();
        topics.forEach((topic, traffic) -> found.put(topic, traffic.totals()));
        return found;
    }
}
