package io.odradek.broker.coordinator.group.streams;

import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopic;
import io.odradek.wire.message.StreamsGroupHeartbeatResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a StreamsGroupHeartbeat request.
 *
 * @param missing internal topics, which the broker creates if the member is authorized to
 */
public record StreamsHeartbeatResult(StreamsGroupHeartbeatResponse response, List<CreatableTopic> missing) {
    public static StreamsHeartbeatResult failure(ErrorCode error, @Nullable String message) {
        return new StreamsHeartbeatResult(
                StreamsGroupHeartbeatResponse.builder()
                        .errorCode(error.code())
                        .errorMessage(message)
                        .status(List.of())
                        .build(),
                List.of());
    }
}
