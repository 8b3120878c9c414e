package io.odradek.broker.api.group;

import io.odradek.broker.coordinator.group.GroupRequests;
import io.odradek.broker.coordinator.runtime.Coordinators;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.DelegatingHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.controller.image.FeatureLevels;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import java.util.List;
import java.util.function.Consumer;

/** Creates the handlers of the group coordinator APIs. */
public final class GroupApis {
    private GroupApis() {}

    /**
     * Deletes the state that a group has outside its coordinator, such as share partition state. The callback receives
     * the error and may run on any event loop.
     */
    public interface ExternalGroupState {
        void delete(String groupId, Consumer<ErrorCode> callback);
    }

    public static List<ApiHandler<?>> handlers(
            Coordinators<? extends GroupRequests> coordinators,
            MetadataView metadata,
            ExternalGroupState externalState) {
        return List.of(
                new SingleGroupHandler<>(new JoinGroupApi(), coordinators),
                new SingleGroupHandler<>(new SyncGroupApi(), coordinators),
                new SingleGroupHandler<>(new HeartbeatApi(), coordinators),
                new SingleGroupHandler<>(new LeaveGroupApi(), coordinators),
                new ConsumerProtocolGate<>(
                        new SingleGroupHandler<>(new ConsumerGroupHeartbeatApi(), coordinators), metadata),
                new OffsetCommitHandler(coordinators, metadata),
                new TxnOffsetCommitHandler(coordinators, metadata),
                new OffsetFetchHandler(coordinators, metadata),
                new OffsetDeleteHandler(coordinators, metadata),
                new ListGroupsHandler(coordinators),
                new DescribeGroupsHandler(coordinators),
                new ConsumerProtocolGate<>(new ConsumerGroupDescribeHandler(coordinators), metadata),
                new DeleteGroupsHandler(coordinators, externalState::delete));
    }

    /** Rejects requests of the consumer group protocol (KIP-848) while {@code group.version} is 0. */
    record ConsumerProtocolGate<Q extends Request>(ApiHandler<Q> delegate, MetadataView metadata)
            implements DelegatingHandler<Q> {
        @Override
        public void handle(RequestContext context, Q request, Responder responder) {
            if (FeatureLevels.consumerGroupsDisabled(metadata.current())) {
                responder.reply(failure(
                                context,
                                request,
                                ErrorCode.UNSUPPORTED_VERSION,
                                "The consumer group protocol is disabled: group.version is 0.")
                        .orElseThrow());
            } else {
                delegate.handle(context, request, responder);
            }
        }
    }
}
