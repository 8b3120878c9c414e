package io.odradek.broker.coordinator.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.coordinator.group.consumer.Topics;
import io.odradek.wire.coordinator.ConsumerGroupTargetAssignmentMetadataKey;
import io.odradek.wire.coordinator.ShareGroupTargetAssignmentMetadataKey;
import io.odradek.wire.message.ShareGroupHeartbeatRequest;
import io.odradek.wire.message.ShareGroupHeartbeatResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When many members join at once, the target assignment is not recomputed for each of them. */
final class LargeGroupsTest {
    private static final int MEMBERS = 200;
    private static final int HEARTBEAT_MS = 5_000;

    private final TestCoordinator coordinator = new TestCoordinator();

    @BeforeEach
    void topic() {
        coordinator.metadata(Topics.image(Map.of("t", MEMBERS)));
    }

    private void assertFewAssignments(Class<?> key) {
        long made = coordinator.log().stream()
                .filter(record -> key.isInstance(record.key()))
                .count();
        assertTrue(made > 1 && made < 0.6 * MEMBERS, made + " assignments");
    }

    @Test
    void everyConsumerGetsItsPartition() {
        List<ConsumerClient> consumers = IntStream.range(0, MEMBERS)
                .mapToObj(i -> new ConsumerClient(coordinator, "member-" + i, "t"))
                .toList();
        for (int round = 0; round < 4; round++) {
            consumers.forEach(ConsumerClient::heartbeat);
            coordinator.advanceMs(HEARTBEAT_MS);
        }
        consumers.forEach(member -> assertEquals(1, member.self.owned().size()));
        assertFewAssignments(ConsumerGroupTargetAssignmentMetadataKey.class);
    }

    @Test
    void everyShareConsumerGetsItsPartition() {
        int[] epochs = IntStream.range(0, MEMBERS)
                .map(worker -> heartbeat(worker, 0).memberEpoch())
                .toArray();
        coordinator.advanceMs(HEARTBEAT_MS);
        var partitions = IntStream.range(0, MEMBERS)
                .mapToObj(worker ->
                        Objects.requireNonNull(heartbeat(worker, epochs[worker]).assignment()))
                .flatMap(assignment -> assignment.topicPartitions().stream())
                .flatMap(topic -> topic.partitions().stream());
        assertEquals(
                IntStream.range(0, MEMBERS).boxed().toList(),
                partitions.sorted().toList());
        assertFewAssignments(ShareGroupTargetAssignmentMetadataKey.class);
    }

    private ShareGroupHeartbeatResponse heartbeat(int worker, int epoch) {
        var request = new ShareGroupHeartbeatRequest("crew", "worker-" + worker, epoch, null, List.of("t"));
        return coordinator.shareHeartbeat(request).get();
    }
}
