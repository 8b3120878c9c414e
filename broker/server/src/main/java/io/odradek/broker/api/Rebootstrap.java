package io.odradek.broker.api;

import io.odradek.broker.net.handler.ClientSoftware;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.owner.TopicOwners;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.MetadataResponse;
import io.odradek.wire.message.MetadataResponse.MetadataResponseBroker;
import io.odradek.wire.message.MetadataResponse.MetadataResponseTopic;
import java.util.List;

/** Sends a client back to its {@code bootstrap.servers}, because a topic that it uses has moved to another cluster (KIP-1102). */
final class Rebootstrap {
    private static final int FIRST_VERSION = 13;

    /** No connection to it can succeed. */
    private static final int CLOSED_PORT = 0;

    private Rebootstrap() {}

    /** Returns the response to a request for named topics, changed if one of them has moved and the client can follow. */
    static MetadataResponse ifMoved(RequestContext context, ClusterImage image, MetadataResponse response) {
        if (context.apiVersion() < FIRST_VERSION || image.mirrors().owners().isEmpty()) {
            return response;
        }
        var owners = new TopicOwners(image);
        long nowMs = context.shard().wallClockMs();
        if (response.topics().stream().noneMatch(topic -> owners.redirects(topic.topicId(), nowMs))) {
            return response;
        }
        // A client that has turned rebootstrapping off, or only looks a topic up, uses the rest of the response.
        return isLibrdkafka(context.software())
                ? withoutReachableBroker(response)
                : response.toBuilder()
                        .errorCode(ErrorCode.REBOOTSTRAP_REQUIRED.code())
                        .build();
    }

    private static boolean isLibrdkafka(ClientSoftware software) {
        return software.name().contains("rdkafka")
                || software.name().startsWith("confluent-kafka")
                || software.version().contains("rdkafka");
    }

    /**
     * On the error, librdkafka adds its bootstrap servers to the brokers it knows, and goes on using the connections it
     * has. It drops them only for a list that omits them, and bootstraps once no listed broker can be reached.
     */
    private static MetadataResponse withoutReachableBroker(MetadataResponse response) {
        List<MetadataResponseBroker> unreachable = response.brokers().stream()
                .limit(1)
                .map(broker -> new MetadataResponseBroker(Integer.MAX_VALUE, broker.host(), CLOSED_PORT, null))
                .toList();
        return response.toBuilder()
                .brokers(unreachable)
                .controllerId(PartitionImage.NO_LEADER)
                .topics(response.topics().stream()
                        .map(Rebootstrap::withoutLeaders)
                        .toList())
                .build();
    }

    private static MetadataResponseTopic withoutLeaders(MetadataResponseTopic topic) {
        return topic.toBuilder()
                .partitions(topic.partitions().stream()
                        .map(partition -> partition.toBuilder()
                                .errorCode(ErrorCode.LEADER_NOT_AVAILABLE.code())
                                .leaderId(PartitionImage.NO_LEADER)
                                .build())
                        .toList())
                .build();
    }
}
