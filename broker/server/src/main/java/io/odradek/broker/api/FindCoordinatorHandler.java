package io.odradek.broker.api;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.FindCoordinatorRequest;
import io.odradek.wire.message.FindCoordinatorResponse;
import io.odradek.wire.message.FindCoordinatorResponse.Coordinator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Handles FindCoordinator. The coordinator of a group or transactional id is the current leader of the partition of
 * {@code __consumer_offsets} or {@code __transaction_state} that the id hashes to. The first request triggers creation
 * of that topic.
 */
public final class FindCoordinatorHandler implements ApiHandler<FindCoordinatorRequest> {
    private static final short BATCHED_VERSION = 4;
    private static final byte GROUP = 0;
    private static final byte TRANSACTION = 1;
    private static final byte SHARE = 2;
    private static final short SHARE_KEY_VERSION = 6;
    private static final Pattern SHARE_KEY = Pattern.compile("(?s).+:[\\w-]{22}:\\d{1,10}");
    private static final String SHARE_KEY_FORMAT =
            "A share coordinator key requires version 6 and the form group:topicId:partition.";

    private static final long FAILURE_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final MetadataView metadata;
    private final InternalTopicCreator topics;
    private final Map<Byte, InternalTopicCreator.TopicSpec> specs;

    /**
     * @param groups the internal topic for group state
     * @param transactions the internal topic for transaction state
     * @param shares the internal topic for share partition state
     */
    public FindCoordinatorHandler(
            MetadataView metadata,
            InternalTopicCreator topics,
            InternalTopicCreator.TopicSpec groups,
            InternalTopicCreator.TopicSpec transactions,
            InternalTopicCreator.TopicSpec shares) {
        this.metadata = metadata;
        this.topics = topics;
        this.specs = Map.of(GROUP, groups, TRANSACTION, transactions, SHARE, shares);
    }

    @Override
    public ApiKey key() {
        return ApiKey.FIND_COORDINATOR;
    }

    @Override
    public void handle(RequestContext context, FindCoordinatorRequest request, Responder responder) {
        if (Rebootstrap.mayKeepFormerCoordinator(context, metadata.current(), responder.repeats())) {
            failure(context, request, ErrorCode.COORDINATOR_NOT_AVAILABLE, "The coordinator may have a new address.")
                    .ifPresent(responder::reply);
            return;
        }
        InternalTopicCreator.@Nullable TopicSpec spec = specs.get(request.keyType());
        boolean failedBefore = spec != null
                && !topics.lastFailure(spec).isEmpty()
                && metadata.current().topic(spec.name()).isEmpty();
        FindCoordinatorResponse response = response(
                context,
                requestedKeys(context, request).stream()
                        .map(key -> spec == null
                                ? unknownType(request.keyType(), key)
                                : request.keyType() == SHARE && !isShareKey(context, key)
                                        ? failed(key, ErrorCode.INVALID_REQUEST, SHARE_KEY_FORMAT)
                                        : find(context, spec, key))
                        .toList());
        if (!failedBefore) {
            responder.reply(response);
        } else {
            // Delay the error, because the Java admin client retries without backoff.
            context.shard().schedule(() -> responder.reply(response), FAILURE_BACKOFF_NANOS);
        }
    }

    private static List<String> requestedKeys(RequestContext context, FindCoordinatorRequest request) {
        return context.apiVersion() >= BATCHED_VERSION ? request.coordinatorKeys() : List.of(request.key());
    }

    private static boolean isShareKey(RequestContext context, String key) {
        return context.apiVersion() >= SHARE_KEY_VERSION
                && SHARE_KEY.matcher(key).matches();
    }

    private static Coordinator unknownType(byte keyType, String key) {
        return failed(key, ErrorCode.INVALID_REQUEST, "Coordinator key type " + keyType + " is not supported.");
    }

    private Coordinator find(RequestContext context, InternalTopicCreator.TopicSpec spec, String key) {
        ClusterImage image = metadata.current();
        Optional<TopicImage> topic = image.topic(spec.name());
        if (topic.isEmpty()) {
            String failure = topics.lastFailure(spec);
            topics.create(context, spec, image.brokers().size());
            return failed(
                    key,
                    ErrorCode.COORDINATOR_NOT_AVAILABLE,
                    failure.isEmpty()
                            ? "The topic " + spec.name() + " is being created."
                            : "The topic %s cannot be created: %s".formatted(spec.name(), failure));
        }
        int partitionIndex =
                CoordinatorTopics.partitionOf(key, topic.get().partitions().size());
        PartitionImage partition = topic.get().partitions().get(partitionIndex);
        @Nullable BrokerImage leader = image.brokers().get(partition.leader());
        if (leader == null || leader.fenced()) {
            return failed(
                    key,
                    ErrorCode.COORDINATOR_NOT_AVAILABLE,
                    "Partition %s-%d has no leader.".formatted(spec.name(), partitionIndex));
        }
        return leader.endpoint(context.listener())
                .map(endpoint -> coordinator(key, leader, endpoint))
                .orElseGet(() -> failed(
                        key,
                        ErrorCode.COORDINATOR_NOT_AVAILABLE,
                        "Broker %d, the coordinator, has no listener %s.".formatted(leader.id(), context.listener())));
    }

    private static Coordinator coordinator(String key, BrokerImage broker, BrokerImage.Endpoint endpoint) {
        return new Coordinator(key, broker.id(), endpoint.host(), endpoint.port(), (short) 0, "");
    }

    private static Coordinator failed(String key, ErrorCode error, String message) {
        return new Coordinator(key, -1, "", -1, error.code(), message);
    }

    private static FindCoordinatorResponse response(RequestContext context, List<Coordinator> found) {
        if (context.apiVersion() >= BATCHED_VERSION) {
            return FindCoordinatorResponse.builder().coordinators(found).build();
        }
        Coordinator one = found.getFirst();
        return FindCoordinatorResponse.builder()
                .errorCode(one.errorCode())
                // Some clients of these old versions display the message and expect Apache Kafka's text.
                .errorMessage(one.errorCode() == 0 ? ErrorCode.NONE.name() : one.errorMessage())
                .nodeId(one.nodeId())
                .host(one.host())
                .port(one.port())
                .build();
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, FindCoordinatorRequest request, ErrorCode error, String message) {
        return Optional.of(response(
                context,
                requestedKeys(context, request).stream()
                        .map(key -> failed(key, error, message))
                        .toList()));
    }
}
