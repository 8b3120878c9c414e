package io.odradek.broker.api;

import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.owner.TopicOwners;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.MetadataResponse;
import io.odradek.wire.message.MetadataResponse.MetadataResponseBroker;
import io.odradek.wire.message.MetadataResponse.MetadataResponseTopic;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Makes a client follow a topic that has moved to another cluster, by way of its {@code bootstrap.servers} (KIP-1102). */
final class Rebootstrap {
    private static final int FIRST_VERSION = 13;

    /** If librdkafka handles a response just after it has lost its last connection, it cancels the bootstrap for good. */
    private static final int DISCONNECT_DELAY_MS = 1_000;

    /** A client that reaches its coordinator looks it up twice. */
    private static final int LOOKUPS_PER_REFUSAL = 4;

    private Rebootstrap() {}

    /**
     * Sends the response, changed if one of the client's topics has moved and it can follow.
     *
     * @param all whether all topics were requested. A Java consumer with a pattern does only that, so its topics are unknown
     *     unless all have moved; librdkafka also requests them by name
     * @param nodeId this broker
     */
    static void reply(
            RequestContext context,
            ClusterImage image,
            MetadataResponse response,
            boolean all,
            int nodeId,
            Responder responder) {
        if (!applies(context, image, response, all)) {
            responder.reply(response);
        } else if (context.software().isLibrdkafka()) {
            responder.disconnectAfter(DISCONNECT_DELAY_MS);
            responder.reply(withOneBroker(response, nodeId));
        } else {
            // A client that has turned rebootstrapping off, or only looks a topic up, uses the rest of the response.
            responder.reply(response.toBuilder()
                    .errorCode(ErrorCode.REBOOTSTRAP_REQUIRED.code())
                    .build());
        }
    }

    /**
     * Whether a FindCoordinator request has to fail, so that the client forgets its coordinator. If that had the same node id in
     * the cluster that it came from, librdkafka keeps the address, and repeats the request every second without end.
     */
    static boolean mayKeepFormerCoordinator(RequestContext context, ClusterImage image, int repeats) {
        return (repeats + 1) % LOOKUPS_PER_REFUSAL == 0
                && context.software().isLibrdkafka()
                && !image.mirrors().owners().isEmpty();
    }

    private static boolean applies(RequestContext context, ClusterImage image, MetadataResponse response, boolean all) {
        if (context.apiVersion() < FIRST_VERSION || image.mirrors().owners().isEmpty()) {
            return false;
        }
        var owners = new TopicOwners(image);
        long nowMs = context.shard().wallClockMs();
        Predicate<MetadataResponseTopic> moved = topic -> owners.redirects(topic.topicId(), nowMs);
        Predicate<MetadataResponseTopic> stays =
                moved.negate().and(topic -> !String.valueOf(topic.name()).startsWith("_"));
        return response.topics().stream().anyMatch(moved)
                && !(all
                        && (context.software().isLibrdkafka()
                                || response.topics().stream().anyMatch(stays)));
    }

    /**
     * On the error, librdkafka adds its bootstrap servers to the brokers it knows, and goes on using the connections it
     * has. It drops them only for a list that omits them, and bootstraps at the moment when the last listed broker goes down.
     * It can miss that moment, so the broker must be one that it can reach again.
     */
    private static MetadataResponse withOneBroker(MetadataResponse response, int nodeId) {
        List<MetadataResponseBroker> one = response.brokers().stream()
                .sorted(Comparator.comparing(broker -> broker.nodeId() != nodeId))
                .limit(1)
                .toList();
        return response.toBuilder()
                .brokers(one)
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
