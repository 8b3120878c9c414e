package io.odradek.broker.api.group;

import io.odradek.broker.coordinator.group.GroupRequests;
import io.odradek.broker.coordinator.runtime.Coordinators;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.ApiHandler;
import io.odradek.wire.api.ErrorCode;
import java.util.List;
import java.util.function.Consumer;

/** The APIs that group coordinators answer. */
public final class GroupApis {
    private GroupApis() {}

    /** Deletes what a group has outside of its coordinator, and tells on any shard whether that failed. */
    public interface Belongings {
        void delete(String groupId, Consumer<ErrorCode> then);
    }

    public static List<ApiHandler<?>> handlers(
            Coordinators<? extends GroupRequests> coordinators, MetadataView metadata, Belongings belongings) {
        return List.of(
                new OneGroupHandler<>(new JoinGroup(), coordinators),
                new OneGroupHandler<>(new SyncGroup(), coordinators),
                new OneGroupHandler<>(new Heartbeat(), coordinators),
                new OneGroupHandler<>(new LeaveGroup(), coordinators),
                new ConsumerProtocolGate<>(new OneGroupHandler<>(new ConsumerGroupHeartbeat(), coordinators), metadata),
                new OffsetCommitHandler(coordinators, metadata),
                new TxnOffsetCommitHandler(coordinators, metadata),
                new OffsetFetchHandler(coordinators, metadata),
                new OffsetDeleteHandler(coordinators, metadata),
                new ListGroupsHandler(coordinators),
                new DescribeGroupsHandler(coordinators),
                new ConsumerProtocolGate<>(new ConsumerGroupDescribeHandler(coordinators), metadata),
                new DeleteGroupsHandler(coordinators, belongings::delete));
    }
}
