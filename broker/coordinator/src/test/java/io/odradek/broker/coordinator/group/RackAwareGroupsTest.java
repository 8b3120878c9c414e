package io.odradek.broker.coordinator.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.coordinator.group.consumer.Topics;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageRecords;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.message.ShareGroupHeartbeatRequest;
import io.odradek.wire.message.ShareGroupHeartbeatResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePVector;

/** Members get the partitions of their rack, also after the replicas have moved. A member's id is its rack; brokers 0 and 1 are in a and b. */
final class RackAwareGroupsTest {
    private static final List<String> RACKS = List.of("a", "b");

    private final TestCoordinator coordinator = new TestCoordinator();
    private final Map<String, Integer> shareEpochs = new HashMap<>();
    private final Map<String, List<Integer>> sharePartitions = new HashMap<>();
    private long offset;

    /** @param brokers the sole replica of each partition of t */
    private void place(int... brokers) {
        List<MetadataRecord> records = new ArrayList<>();
        for (int id = 0; id < RACKS.size(); id++) {
            records.add(ImageRecords.broker(
                    new BrokerImage(id, 1, new UUID(1, id), List.of(), RACKS.get(id), false, false, List.of())));
        }
        List<PartitionImage> partitions = IntStream.range(0, brokers.length)
                .mapToObj(i -> new PartitionImage(
                        i,
                        List.of(brokers[i]),
                        List.of(brokers[i]),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        brokers[i],
                        0,
                        0,
                        false))
                .toList();
        records.addAll(ImageRecords.topic(new TopicImage(Topics.id("t"), "t", TreePVector.from(partitions))));
        coordinator.metadata(ClusterImage.EMPTY.apply(++offset, 1, records));
    }

    @Test
    void consumersFollowTheReplicas() {
        List<ConsumerClient> members = RACKS.stream()
                .map(rack -> new ConsumerClient(coordinator, rack, "t"))
                .toList();
        place(1, 0, 0, 1);
        assertEquals(List.of("t-1 t-2", "t-0 t-3"), settle(members));
        place(0, 1, 0, 1);
        assertEquals(List.of("t-0 t-2", "t-1 t-3"), settle(members));
    }

    private List<String> settle(List<ConsumerClient> members) {
        for (int round = 0; round < 5; round++) {
            for (ConsumerClient member : members) {
                var request = member.self.next();
                member.self.onResponse(member.send(
                        request.toBuilder().rackId(request.memberId()).build()));
            }
            coordinator.advanceMs(1_000);
        }
        return members.stream().map(ConsumerClient::owned).toList();
    }

    @Test
    void shareConsumersFollowTheLeaders() {
        place(1, 0, 0, 1);
        assertEquals(Map.of("a", List.of(1, 2), "b", List.of(0, 3)), settleShareGroup());
        place(0, 1, 0, 1);
        assertEquals(Map.of("a", List.of(0, 2), "b", List.of(1, 3)), settleShareGroup());
    }

    private Map<String, List<Integer>> settleShareGroup() {
        for (int round = 0; round < 5; round++) {
            RACKS.forEach(this::shareHeartbeat);
            coordinator.advanceMs(1_000);
        }
        return sharePartitions;
    }

    private void shareHeartbeat(String member) {
        var request = ShareGroupHeartbeatRequest.builder()
                .groupId("share")
                .memberId(member)
                .memberEpoch(shareEpochs.getOrDefault(member, 0))
                .rackId(member)
                .subscribedTopicNames(List.of("t"))
                .build();
        ShareGroupHeartbeatResponse response =
                coordinator.shareHeartbeat(request).get();
        shareEpochs.put(member, response.memberEpoch());
        var assignment = response.assignment();
        if (assignment != null) {
            sharePartitions.put(
                    member,
                    assignment.topicPartitions().stream()
                            .flatMap(topic -> topic.partitions().stream())
                            .sorted()
                            .toList());
        }
    }
}
