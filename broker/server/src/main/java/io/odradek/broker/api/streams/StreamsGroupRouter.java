package io.odradek.broker.api.streams;

import io.odradek.broker.api.CoordinatorCallback;
import io.odradek.broker.coordinator.group.GroupRequests;
import io.odradek.broker.coordinator.group.streams.StreamsProtocol;
import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.CoordinatorStep;
import io.odradek.broker.coordinator.runtime.Coordinators;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.controller.image.FeatureLevels;
import io.odradek.wire.api.ErrorCode;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Routes an operation to a streams group's coordinator, or rejects it while {@code streams.version} is 0. Thread-safe.
 */
record StreamsGroupRouter(Coordinators<? extends GroupRequests> coordinators, MetadataView view) {
    private static final String DISABLED_MESSAGE =
            "Streams groups are disabled in this cluster. Enable them with kafka-features.sh upgrade"
                    + " --feature streams.version=1, or use group.protocol=classic.";

    /** One operation of the streams group protocol. */
    interface Operation<R> {
        R of(StreamsProtocol protocol, StepTime now, CoordinatorEffects out);
    }

    /** Builds the response to a request that did not reach the coordinator's state machine. */
    interface ErrorResponseFactory<R> {
        R of(ErrorCode error, @Nullable String message);
    }

    /**
     * @param callback called on any event loop
     */
    <R> void submit(
            String groupId,
            CoordinatorAccess access,
            Operation<R> operation,
            ErrorResponseFactory<R> errorResponse,
            Consumer<R> callback) {
        if (FeatureLevels.streamsGroupsDisabled(view.current())) {
            callback.accept(errorResponse.of(ErrorCode.UNSUPPORTED_VERSION, DISABLED_MESSAGE));
            return;
        }
        CoordinatorStep<StreamsProtocol, R> step =
                (protocol, to, now, out) -> out.reply(to, operation.of(protocol, now, out));
        CoordinatorStep<GroupRequests, R> groupStep = (groups, to, now, out) -> groups.streams(step, to, now, out);
        coordinators.submit(
                groupId,
                access,
                groupStep,
                new CoordinatorCallback<R>(callback, error -> errorResponse.of(error, null)));
    }
}
