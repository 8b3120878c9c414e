package io.odradek.broker.coordinator.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.coordinator.group.consumer.SimulatedConsumer;
import io.odradek.broker.coordinator.group.consumer.Topics;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.ConsumerGroupDescribeResponse;
import io.odradek.wire.message.ConsumerGroupHeartbeatRequest;
import io.odradek.wire.message.ConsumerGroupHeartbeatResponse;
import java.util.List;
import java.util.stream.Collectors;

/** A consumer of the consumer protocol that calls a test coordinator directly. */
final class ConsumerClient {
    static final String GROUP = ClassicClient.GROUP;

    final TestCoordinator coordinator;
    final SimulatedConsumer self;

    ConsumerClient(TestCoordinator coordinator, String memberId, String... topics) {
        this(coordinator, new SimulatedConsumer(GROUP, memberId, null, List.of(topics)));
    }

    private ConsumerClient(TestCoordinator coordinator, SimulatedConsumer self) {
        this.coordinator = coordinator;
        this.self = self;
    }

    static ConsumerClient staticMember(TestCoordinator coordinator, String memberId, String instanceId) {
        return new ConsumerClient(coordinator, new SimulatedConsumer(GROUP, memberId, instanceId, List.of("t")));
    }

    static CapturedResponse<ConsumerGroupHeartbeatResponse> send(
            TestCoordinator coordinator, int version, ConsumerGroupHeartbeatRequest request) {
        return coordinator.submit(
                version, (to, from, reply, now, out) -> to.consumerGroupHeartbeat(from, request, reply, now, out));
    }

    ConsumerGroupHeartbeatResponse send(ConsumerGroupHeartbeatRequest request) {
        return send(coordinator, 1, request).get();
    }

    /** Sends the next heartbeat and applies the response, which must be successful. */
    ConsumerGroupHeartbeatResponse heartbeat() {
        ConsumerGroupHeartbeatResponse response = send(self.next());
        assertEquals(ErrorCode.NONE, self.onResponse(response), response.errorMessage());
        return response;
    }

    ErrorCode heartbeatError() {
        return self.onResponse(send(self.next()));
    }

    ErrorCode leave(int leaveEpoch) {
        return ErrorCode.forCode(send(self.leaving(leaveEpoch)).errorCode());
    }

    /** Such as {@code t-0 t-1}. */
    String owned() {
        return self.owned().stream()
                .map(p -> name(p) + "-" + p.partition())
                .sorted()
                .collect(Collectors.joining(" "));
    }

    private static String name(SimulatedConsumer.Partition partition) {
        for (String name : List.of("t", "u", "a", "b", "c", "d")) {
            if (Topics.id(name).equals(partition.topic())) {
                return name;
            }
        }
        return partition.topic().toString();
    }

    ConsumerGroupDescribeResponse.DescribedGroup describe() {
        return describe(coordinator);
    }

    static ConsumerGroupDescribeResponse.DescribedGroup describe(TestCoordinator coordinator) {
        return coordinator
                .<ConsumerGroupDescribeResponse.DescribedGroup>submit(
                        1, (to, from, reply, now, out) -> to.describeConsumerGroup(from, GROUP, reply, now, out))
                .get();
    }
}
