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
import java.util.function.Predicate;

/** Sends a client back to its {@code bootstrap.servers}, because a topic that it uses has moved to another cluster (KIP-1102). */
final class Rebootstrap {
    private static final int FIRST_VERSION = 13;

    /** No connection to it can succeed. */
    private static final int CLOSED_PORT = 0;

    private Rebootstrap() {}

    /**
     * Returns the response, changed if one of the client's topics has moved and it can follow.
     *
     * @param all whether all topics were requested. A Java consumer with a pattern does only that, so its topics are unknown
     *     unless all have moved; librdkafka also requests them by name
     */
    static MetadataResponse ifMoved(
            RequestContext context, ClusterImage image, MetadataResponse response, boolean all) {
        if (context.apiVersion() < FIRST_VERSION || image.mirrors().owners().isEmpty()) {
            return response;
        }
        var owners = new TopicOwners(image);
        long nowMs = context.shard().wallClockMs();
        Predicate<MetadataResponseTopic> moved = topic -> owners.redirects(topic.topicId(), nowMs);
        Predicate<MetadataResponseTopic> stays =
                moved.negate().and(topic -> !String.valueOf(topic.name()).startsWith("_"));
        if (response.topics().stream().noneMatch(moved)
                || (all
                        && (isLibrdkafka(context.software())
                                || response.topics().stream().anyMatch(stays)))) {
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
