package io.odradek.it.console;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.RawConnection;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Joins groups whose clients are not on the test class path, with raw requests. The members send no heartbeats. */
record ConsoleGroups(ConsoleCluster cluster) {
    private static final int SESSION_MS = 120_000;
    private static final int LEAVE_EPOCH = -1;

    /** Returns once the member has all tasks of the topic. */
    void joinStreams(String group, String topic) {
        var request = streamsMember(group)
                .setProcessId("process")
                .setRebalanceTimeoutMs(SESSION_MS)
                .setTopology(new Topology()
                        .setSubtopologies(
                                List.of(new Subtopology().setSubtopologyId("0").setSourceTopics(List.of(topic)))))
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of());
        Await.until("tasks are assigned", ConsoleCluster.DEADLINE, () -> {
            var response = call(group, 0, request, new StreamsGroupHeartbeatResponseData());
            Errors.forCode(response.errorCode()).maybeThrow();
            request.setMemberEpoch(response.memberEpoch()).setTopology(null);
            return response.activeTasks() != null && !response.activeTasks().isEmpty();
        });
    }

    void leaveStreams(String group) throws IOException {
        var request = streamsMember(group).setMemberEpoch(LEAVE_EPOCH);
        Errors.forCode(call(group, 0, request, new StreamsGroupHeartbeatResponseData())
                        .errorCode())
                .maybeThrow();
    }

    private static StreamsGroupHeartbeatRequestData streamsMember(String group) {
        return new StreamsGroupHeartbeatRequestData().setGroupId(group).setMemberId("streamer");
    }

    /** Joins a classic group with the protocol of Kafka Connect. */
    void joinConnect(String group) {
        var request = new JoinGroupRequestData()
                .setGroupId(group)
                .setSessionTimeoutMs(SESSION_MS)
                .setRebalanceTimeoutMs(SESSION_MS)
                .setProtocolType("connect");
        request.protocols()
                .add(new JoinGroupRequestData.JoinGroupRequestProtocol()
                        .setName("sessioned")
                        .setMetadata(new byte[1]));
        Await.until(
                "the worker joins",
                ConsoleCluster.DEADLINE,
                () -> call(group, 2, request, new JoinGroupResponseData()).errorCode() == Errors.NONE.code());
    }

    private <T extends ApiMessage> T call(String group, int version, ApiMessage request, T response)
            throws IOException {
        try (var any = new RawConnection(cluster.nodes().node(1).config().kafkaPort())) {
            var found = any.call(
                    (short) 2, new FindCoordinatorRequestData().setKey(group), new FindCoordinatorResponseData());
            Errors.forCode(found.errorCode()).maybeThrow();
            try (var coordinator = new RawConnection(found.port())) {
                return coordinator.call((short) version, request, response);
            }
        }
    }
}
