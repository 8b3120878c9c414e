package io.odradek.broker.coordinator.group;

import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.group.common.TopicVisibility;
import io.odradek.broker.coordinator.group.consumer.Topics;
import io.odradek.broker.coordinator.group.streams.StreamsProtocol;
import io.odradek.broker.coordinator.group.streams.StreamsSamples;
import io.odradek.broker.coordinator.runtime.CoordinatorStep;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.ImageRecords;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.StreamsGroupDescribeResponse.DescribedGroup;
import io.odradek.wire.message.StreamsGroupHeartbeatRequest;
import io.odradek.wire.message.StreamsGroupHeartbeatRequest.TaskIds;
import io.odradek.wire.message.StreamsGroupHeartbeatRequest.TaskOffset;
import io.odradek.wire.message.StreamsGroupHeartbeatResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A stream thread that follows its assignments. Its id is its process's letter and a number. */
final class StreamsClient {
    private static final long END_OFFSET = 1_000_000;

    final String id;
    UnaryOperator<StreamsGroupHeartbeatRequest.Builder> customizer = UnaryOperator.identity();
    int epoch;

    /** The lag that it reports for each standby and warm-up task; negative to report none. */
    long lag = -1;

    private final TestCoordinator coordinator;
    private List<TaskIds> active = List.of();
    private List<TaskIds> standby = List.of();
    private List<TaskIds> warmup = List.of();
    private boolean tasksUnreported;
    private int endpointEpoch;

    StreamsClient(TestCoordinator coordinator, String id) {
        this.coordinator = coordinator;
        this.id = id;
    }

    /** An image with all topics of the word count and one group config. */
    static ClusterImage topics(int partitions, String key, String value) {
        return Topics.image(Map.of("t", partitions, "words", partitions, "counts", partitions))
                .apply(11, 1, List.of(ImageRecords.config(ConfigResource.group(ClassicClient.GROUP), key, value)));
    }

    static DescribedGroup describe(TestCoordinator coordinator) {
        return runStep(
                coordinator,
                (protocol, to, _, out) -> out.reply(to, protocol.describe(ClassicClient.GROUP, (short) 1, true)));
    }

    static <R> R runStep(TestCoordinator coordinator, CoordinatorStep<StreamsProtocol, R> step) {
        return coordinator
                .<R>submit(1, (groups, _, to, now, out) -> groups.streams(step, to, now, out))
                .get();
    }

    String process() {
        return id.substring(0, 1);
    }

    StreamsGroupHeartbeatResponse heartbeat() {
        StreamsGroupHeartbeatResponse response = send();
        if (response.errorCode() != ErrorCode.NONE.code()) {
            reset();
            return response;
        }
        epoch = response.memberEpoch();
        endpointEpoch = response.endpointInformationEpoch();
        tasksUnreported = false;
        if (response.activeTasks() != null) {
            var had = List.of(active, standby, warmup);
            active = toRequestTasks(response.activeTasks());
            standby = toRequestTasks(response.standbyTasks());
            warmup = toRequestTasks(response.warmupTasks());
            tasksUnreported = !had.equals(List.of(active, standby, warmup));
        }
        return response;
    }

    /** Sends a heartbeat without applying the response, as if the response were lost. */
    StreamsGroupHeartbeatResponse send() {
        var request = epoch == 0
                ? StreamsSamples.join(ClassicClient.GROUP, id, process()).toBuilder()
                : StreamsGroupHeartbeatRequest.builder()
                        .groupId(ClassicClient.GROUP)
                        .memberId(id)
                        .memberEpoch(epoch);
        if (tasksUnreported) {
            request.activeTasks(active).standbyTasks(standby).warmupTasks(warmup);
        }
        if (lag >= 0) {
            request.taskOffsets(offsets(END_OFFSET - lag)).taskEndOffsets(offsets(END_OFFSET));
        }
        tasksUnreported = true;
        var sent = customizer
                .apply(request.endpointInformationEpoch(endpointEpoch))
                .build();
        RequestOrigin from = new RequestOrigin((short) 1, "client", "/10.0.0.1", TopicVisibility.ALL, "User:anna");
        return runStep(
                coordinator,
                (protocol, to, now, out) ->
                        out.reply(to, protocol.heartbeat(from, sent, now, out).response()));
    }

    ErrorCode error() {
        return ErrorCode.forCode(heartbeat().errorCode());
    }

    void leave(int leaveEpoch) {
        epoch = leaveEpoch;
        var _ = send();
        reset();
    }

    void reset() {
        epoch = 0;
        active = List.of();
        standby = List.of();
        warmup = List.of();
    }

    /** Such as {@code 0_1}. */
    List<String> active() {
        return names(active);
    }

    List<String> standby() {
        return names(standby);
    }

    List<String> warmup() {
        return names(warmup);
    }

    List<TaskOffset> offsets(long offset) {
        return Stream.concat(standby.stream(), warmup.stream())
                .flatMap(ids -> ids.partitions().stream().map(p -> new TaskOffset(ids.subtopologyId(), p, offset)))
                .toList();
    }

    private static List<String> names(List<TaskIds> tasks) {
        return tasks.stream()
                .flatMap(ids -> ids.partitions().stream().map(p -> ids.subtopologyId() + "_" + p))
                .toList();
    }

    private static List<TaskIds> toRequestTasks(@Nullable List<StreamsGroupHeartbeatResponse.TaskIds> given) {
        return Objects.requireNonNull(given).stream()
                .map(ids -> new TaskIds(ids.subtopologyId(), ids.partitions()))
                .toList();
    }
}
