package io.odradek.broker.authorizer;

import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.broker.authorizer.acl.AclOperation;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.Response;
import io.odradek.wire.control.mirror.Cut;
import io.odradek.wire.message.DescribeMirrorsRequest;
import io.odradek.wire.message.TakeCutRequest;
import io.odradek.wire.message.TakeCutResponse;
import io.odradek.wire.message.TopicOwnersRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;

/** The permissions required by the APIs of cluster mirrors. */
final class MirrorApiGuards {
    private MirrorApiGuards() {}

    static List<ApiGuard<?, ?>> all() {
        return List.of(
                new ApiGuard<>(ApiKey.ALTER_MIRRORS).requires(_ -> AclOperation.ALTER.cluster()),
                new ApiGuard<>(ApiKey.UPDATE_MIRRORS).requires(_ -> AclOperation.ALTER.cluster()),
                new ApiGuard<>(ApiKey.EXPORT_USERS).requires(_ -> AclOperation.ALTER.cluster()),
                new ApiGuard<TopicOwnersRequest, Response>(ApiKey.TOPIC_OWNERS)
                        .requiresAll(request -> Stream.concat(
                                request.topics().stream().map(AclOperation.DESCRIBE::topic),
                                request.changes().stream().map(change -> AclOperation.ALTER.topic(change.name())))),
                new ApiGuard<>(ApiKey.SYNC_MIRRORS).requires(_ -> AclOperation.CLUSTER_ACTION.cluster()),
                new ApiGuard<DescribeMirrorsRequest, Response>(ApiKey.DESCRIBE_MIRRORS)
                        .requires(request -> (request.local()
                                        ? AclOperation.CLUSTER_ACTION
                                        : AclOperation.DESCRIBE_CONFIGS)
                                .cluster()),
                new ApiGuard<TakeCutRequest, TakeCutResponse>(ApiKey.TAKE_CUT)
                        .requires(_ -> AclOperation.DESCRIBE_CONFIGS.cluster())
                        .requiresAll(request -> request.topics().stream().map(AclOperation.DESCRIBE::topic))
                        .filtersResponse((_, response, permissions) -> filter(response, permissions)));
    }

    private static TakeCutResponse filter(TakeCutResponse response, ClientPermissions permissions) {
        Cut cut;
        try {
            cut = Cut.parseFrom(response.cut());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("This broker built a malformed cut", e);
        }
        Cut.Builder visible = cut.toBuilder().clearTopics().clearOtherTopics();
        if (cut.hasHistory()) {
            visible.getHistoryBuilder()
                    .getProducersBuilderList()
                    .forEach(producer -> List.copyOf(producer.getAgesMsMap().keySet()).stream()
                            .filter(topic -> !permissions.has(AclOperation.DESCRIBE.topic(topic)))
                            .forEach(producer::removeAgesMs));
        }
        cut.getOtherTopicsList().stream()
                .filter(topic -> permissions.has(AclOperation.DESCRIBE.topic(topic)))
                .forEach(visible::addOtherTopics);
        cut.getTopicsMap()
                .forEach((name, topic) -> visible.putTopics(
                        name,
                        topic.toBuilder()
                                .clearGroups()
                                .addAllGroups(topic.getGroupsList().stream()
                                        .filter(group -> permissions.has(AclOperation.DESCRIBE.group(group.getGroup())))
                                        .toList())
                                .build()));
        return response.toBuilder()
                .cut(ByteBuffer.wrap(visible.build().toByteArray()))
                .build();
    }
}
