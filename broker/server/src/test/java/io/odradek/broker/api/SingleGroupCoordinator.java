package io.odradek.broker.api;

import io.odradek.broker.coordinator.group.GroupCoordinator;
import io.odradek.broker.coordinator.group.common.GroupMemory;
import io.odradek.broker.coordinator.group.common.GroupSettings;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.group.common.TopicVisibility;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.JoinGroupRequest;
import io.odradek.wire.message.JoinGroupResponse;
import java.util.List;
import java.util.SplittableRandom;

/** Test stand-in that hosts all groups in one coordinator and responds synchronously. */
final class SingleGroupCoordinator extends SingleStateMachineCoordinators<GroupCoordinator> {
    SingleGroupCoordinator(ClusterImage image) {
        super(machine(), image);
    }

    private static GroupCoordinator machine() {
        return new GroupCoordinator(
                new GroupSettings(
                        GroupSettings.Classic.DEFAULTS,
                        GroupSettings.Consumer.DEFAULTS,
                        GroupSettings.Offsets.DEFAULTS),
                new SplittableRandom(1),
                _ -> {},
                GroupMemory.unlimited());
    }

    /** Adds a member whose timeouts outlast the test. */
    void join(String groupId) {
        JoinGroupRequest request = JoinGroupRequest.builder()
                .groupId(groupId)
                .sessionTimeoutMs(1_800_000)
                .rebalanceTimeoutMs(1_800_000)
                .groupInstanceId("i")
                .protocolType("consumer")
                .protocols(List.of(GroupRequestSamples.protocol()))
                .build();
        machine.joinGroup(
                new RequestOrigin((short) 5, "c", "/h", TopicVisibility.ALL),
                request,
                new ReplyTo<>() {
                    @Override
                    public void send(JoinGroupResponse response) {
                        if (response.errorCode() != ErrorCode.NONE.code()) {
                            throw new AssertionError(response);
                        }
                    }

                    @Override
                    public void fail(ErrorCode error) {
                        throw new AssertionError(error);
                    }
                },
                now(),
                out);
        elapseMs(10_000);
    }
}
