package io.odradek.broker.mirror.source;

import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.broker.mirror.host.Async;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.mirror.TopicOwnership;
import io.odradek.wire.message.TopicOwnersRequest;
import io.odradek.wire.message.TopicOwnersResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads and changes the owners of an Odradek source's topics. Confined to its client's event loop. */
public record SourceOwners(SourceClient source, String ownClusterId) {
    private static final int TOPICS_PER_REQUEST = 200;

    /** @param mirrored whether the source itself mirrors it from elsewhere */
    public record Topic(String name, UUID id, TopicOwnership ownership, boolean mirrored, List<Integer> leaderEpochs) {}

    /** By name. Empty if the source does not know owners. */
    public CompletableFuture<Map<String, Topic>> read(Collection<String> names) {
        return source.verified()
                .thenCompose(connection -> connection.highest(ApiKey.TOPIC_OWNERS) < 0
                        ? CompletableFuture.completedFuture(Map.of())
                        : send(
                                connection,
                                List.copyOf(names),
                                chunk -> new TopicOwnersRequest(ownClusterId, chunk, List.of())));
    }

    /** Completes with the topics as they are afterwards. Fails with UNSUPPORTED_VERSION if the source does not know owners. */
    public CompletableFuture<Map<String, Topic>> change(List<TopicOwnersRequest.OwnerChange> changes) {
        return source.verified().thenCompose(connection -> {
            if (connection.highest(ApiKey.TOPIC_OWNERS) < 0) {
                throw new MirrorException(
                        ErrorCode.UNSUPPORTED_VERSION, "Only Odradek 0.5 and later can be fenced without --fence acl.");
            }
            return send(connection, changes, chunk -> new TopicOwnersRequest(ownClusterId, List.of(), chunk));
        });
    }

    private static <T> CompletableFuture<Map<String, Topic>> send(
            SourceConnection connection, List<T> items, Function<List<T>, TopicOwnersRequest> request) {
        return Async.inChunks(
                        items,
                        _ -> 1,
                        TOPICS_PER_REQUEST,
                        chunk -> SourceClient.call(
                                        connection.ready(), request.apply(chunk), 0, 0, TopicOwnersResponse.class)
                                .thenApply(SourceOwners::parse))
                .thenApply(topics ->
                        topics.stream().collect(Collectors.toMap(Topic::name, topic -> topic, (_, last) -> last)));
    }

    private static List<Topic> parse(TopicOwnersResponse response) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        if (error != ErrorCode.NONE) {
            throw new MirrorException(
                    error,
                    error == ErrorCode.TOPIC_AUTHORIZATION_FAILED
                            ? "The mirror's user needs Describe on the source's topics, and Alter to fence them."
                            : Objects.requireNonNullElse(response.errorMessage(), error + "."));
        }
        List<Topic> topics = new ArrayList<>();
        try {
            for (TopicOwnersResponse.OwnedTopic topic : response.topics()) {
                topics.add(new Topic(
                        topic.name(),
                        topic.topicId(),
                        TopicOwnership.parseFrom(topic.ownership()),
                        topic.mirrored(),
                        topic.leaderEpochs()));
            }
        } catch (InvalidProtocolBufferException _) {
            throw MirrorException.retriable("The source sent a malformed owner.");
        }
        return topics;
    }
}
