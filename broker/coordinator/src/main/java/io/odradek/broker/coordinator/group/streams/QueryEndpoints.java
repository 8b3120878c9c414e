package io.odradek.broker.coordinator.group.streams;

import io.odradek.wire.message.StreamsGroupHeartbeatResponse.Endpoint;
import io.odradek.wire.message.StreamsGroupHeartbeatResponse.EndpointToPartitions;
import io.odradek.wire.message.StreamsGroupHeartbeatResponse.TopicPartition;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Maps the members' interactive query endpoints to the partitions that they serve.
 *
 * @param epoch a positive hash of the content, and so the same on every coordinator
 */
record QueryEndpoints(int epoch, List<EndpointToPartitions> all) {
    static QueryEndpoints of(Collection<StreamsGroupMember> members, Topology topology, TaskLayout layout) {
        List<EndpointToPartitions> all = new ArrayList<>();
        for (StreamsGroupMember member : members) {
            var endpoint = member.metadata().userEndpoint();
            if (endpoint != null) {
                TaskAssignment has = member.current().assigned();
                all.add(new EndpointToPartitions(
                        new Endpoint(endpoint.host(), endpoint.port()),
                        partitions(has.in(TaskRole.ACTIVE), topology, layout),
                        partitions(has.tasks().stream().filter(task -> !has.runs(task)), topology, layout)));
            }
        }
        // The hash codes of lists are sums, in which two members that swap tasks can cancel out.
        CRC32C hash = new CRC32C();
        hash.update(all.toString().getBytes(StandardCharsets.UTF_8));
        return new QueryEndpoints((int) (hash.getValue() % Integer.MAX_VALUE) + 1, List.copyOf(all));
    }

    private static List<TopicPartition> partitions(Stream<Task> tasks, Topology topology, TaskLayout layout) {
        SortedMap<String, List<Integer>> byTopic = new TreeMap<>();
        tasks.forEach(task -> {
            for (String topic : topology.inputsOf(task.subtopology())) {
                if (task.partition() < layout.partitionsOf(topic)) {
                    byTopic.computeIfAbsent(topic, _ -> new ArrayList<>()).add(task.partition());
                }
            }
        });
        return byTopic.entrySet().stream()
                .map(it -> new TopicPartition(it.getKey(), List.copyOf(it.getValue())))
                .toList();
    }
}
