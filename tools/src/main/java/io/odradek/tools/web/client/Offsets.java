package io.odradek.tools.web.client;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** ListOffsets, once to each leader. A partition whose leader does not tell is left out. */
public final class Offsets {
    private static final int VERSION = 7;

    private Offsets() {}

    public static Map<TopicPartition, Long> starts(Link link, List<Layout.Partition> partitions) {
        return at(link, partitions, ListOffsetsRequest.EARLIEST_TIMESTAMP);
    }

    /** The high watermarks. */
    public static Map<TopicPartition, Long> ends(Link link, List<Layout.Partition> partitions) {
        return at(link, partitions, ListOffsetsRequest.LATEST_TIMESTAMP);
    }

    /** Of the first record of that time or later; -1 where there is none. */
    public static Map<TopicPartition, Long> at(Link link, List<Layout.Partition> partitions, long timestamp) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        partitions.stream()
                .filter(p -> !p.isOffline())
                .collect(Collectors.groupingBy(Layout.Partition::requireLeader))
                .forEach((leader, led) -> {
                    try {
                        for (var topic : link.ask(
                                        leader, request(led, timestamp), VERSION, ListOffsetsResponseData.class)
                                .topics()) {
                            for (var p : topic.partitions()) {
                                if (p.errorCode() == Errors.NONE.code()) {
                                    offsets.put(new TopicPartition(topic.name(), p.partitionIndex()), p.offset());
                                }
                            }
                        }
                    } catch (NetworkException _) {
                        // Shown as unknown.
                    }
                });
        return offsets;
    }

    private static ListOffsetsRequestData request(List<Layout.Partition> partitions, long timestamp) {
        Map<TopicPartition, ListOffsetsRequestData.ListOffsetsPartition> asked = new HashMap<>();
        partitions.forEach(p -> asked.put(
                p.id(),
                new ListOffsetsRequestData.ListOffsetsPartition()
                        .setPartitionIndex(p.id().partition())
                        .setTimestamp(timestamp)));
        return new ListOffsetsRequestData()
                .setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID)
                .setTopics(ListOffsetsRequest.toListOffsetsTopics(asked));
    }
}
