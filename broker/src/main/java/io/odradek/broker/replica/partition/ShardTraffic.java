package io.odradek.broker.replica.partition;

import java.util.HashMap;
import java.util.Map;

/** The traffic of each topic that has partitions on a shard, and of all that ever had. Confined to the shard. */
public final class ShardTraffic {
    private final TopicTraffic all = new TopicTraffic(null);
    private final Map<String, TopicTraffic> topics = new HashMap<>();

    /** A partition of {@code topic} has come. */
    TopicTraffic addPartition(String topic) {
        TopicTraffic traffic = topics.computeIfAbsent(topic, _ -> new TopicTraffic(all));
        traffic.partitions++;
        return traffic;
    }

    /** One has gone. */
    void removePartition(String topic) {
        topics.computeIfPresent(topic, (_, traffic) -> --traffic.partitions == 0 ? null : traffic);
    }

    /** Of all topics, those that are gone, too. */
    public TopicTraffic.Totals totals() {
        return all.totals();
    }

    /** Of those that are here. */
    public Map<String, TopicTraffic.Totals> byTopic() {
        Map<String, TopicTraffic.Totals> found = new HashMap<>();
        topics.forEach((topic, traffic) -> found.put(topic, traffic.totals()));
        return found;
    }
}
