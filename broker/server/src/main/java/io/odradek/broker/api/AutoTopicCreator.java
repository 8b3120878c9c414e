package io.odradek.broker.api;

import io.odradek.broker.api.ControllerForwarder.Outcome;
import io.odradek.broker.net.RateLimitedLogger;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopic;
import io.odradek.wire.message.CreateTopicsResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.slf4j.LoggerFactory;

/**
 * Creates missing topics that clients name in Metadata requests ({@code auto.create.topics.enable}). Concurrent
 * requests for the same topic share one creation and all wait for it. Thread-safe.
 */
public final class AutoTopicCreator {
    private static final RateLimitedLogger REJECTION_LOG =
            new RateLimitedLogger(LoggerFactory.getLogger(AutoTopicCreator.class));
    private static final short VERSION = 7;
    private static final long TIMEOUT_MS = 5_000;
    private static final int MAX_IN_FLIGHT = 1_000;
    public static final int CONTROLLER_DEFAULT = -1;

    /**
     * A retriable error. The topic may already exist, and librdkafka fails the records of a known topic that is
     * reported as unknown.
     */
    private static final ErrorCode NOT_VISIBLE_YET = ErrorCode.LEADER_NOT_AVAILABLE;

    private final boolean enabled;
    private final int partitions;
    private final short replicationFactor;
    private final ControllerForwarder forwarder;
    private final Map<String, IntFunction<CreatableTopic>> specs;
    private final Map<String, CompletableFuture<ErrorCode>> inFlight = new ConcurrentHashMap<>();

    public AutoTopicCreator(boolean enabled, ControllerForwarder forwarder) {
        this(enabled, CONTROLLER_DEFAULT, CONTROLLER_DEFAULT, forwarder);
    }

    public AutoTopicCreator(boolean enabled, int partitions, int replicationFactor, ControllerForwarder forwarder) {
        this(enabled, partitions, replicationFactor, forwarder, Map.of());
    }

    /**
     * The partition count and replication factor are those set explicitly on this broker; they override the
     * controller's defaults.
     *
     * @param specs the topics that must not get the defaults, by name; each depends on the number of brokers
     */
    public AutoTopicCreator(
            boolean enabled,
            int partitions,
            int replicationFactor,
            ControllerForwarder forwarder,
            Map<String, IntFunction<CreatableTopic>> specs) {
        this.specs = specs;
        this.partitions = partitions;
        this.replicationFactor = (short) Math.min(replicationFactor, Short.MAX_VALUE);
        this.enabled = enabled;
        this.forwarder = forwarder;
    }

    boolean enabled() {
        return enabled;
    }

    /**
     * Creates {@code names}, then passes on the error to return for each topic that is still missing.
     *
     * @param brokers the number of registered brokers
     * @param callback called on the control event loop, or immediately if there is nothing to do
     */
    void create(RequestContext context, Set<String> names, int brokers, Consumer<Map<String, ErrorCode>> callback) {
        List<String> toCreate = new ArrayList<>();
        Map<String, CompletableFuture<ErrorCode>> results = new HashMap<>();
        for (String name : names) {
            var result = inFlight.computeIfAbsent(name, _ -> {
                if (inFlight.size() >= MAX_IN_FLIGHT) {
                    return null;
                }
                toCreate.add(name);
                return new CompletableFuture<>();
            });
            results.put(name, result == null ? CompletableFuture.completedFuture(NOT_VISIBLE_YET) : result);
        }
        var _ = CompletableFuture.allOf(results.values().toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> {
                    Map<String, ErrorCode> errors = new HashMap<>();
                    results.forEach((name, result) -> errors.put(name, result.resultNow()));
                    callback.accept(errors);
                });
        if (!toCreate.isEmpty()) {
            forward(context, toCreate, brokers);
        }
    }

    private void forward(RequestContext context, List<String> toCreate, int brokers) {
        CreateTopicsRequest request = CreateTopicsRequest.builder()
                .topics(toCreate.stream()
                        .map(name -> toCreatable(name, brokers))
                        .toList())
                .timeoutMs((int) TIMEOUT_MS)
                .build();
        forwarder.autoCreate(context, ApiKey.METADATA, request, VERSION, TIMEOUT_MS, outcome -> {
            Map<String, ErrorCode> failures = failures(outcome);
            for (String name : toCreate) {
                Objects.requireNonNull(inFlight.remove(name)).complete(failures.getOrDefault(name, NOT_VISIBLE_YET));
            }
        });
    }

    private CreatableTopic toCreatable(String name, int brokers) {
        IntFunction<CreatableTopic> spec = specs.get(name);
        return spec != null
                ? spec.apply(brokers)
                : CreatableTopic.builder()
                        .name(name)
                        .numPartitions(partitions)
                        .replicationFactor(replicationFactor)
                        .build();
    }

    private static Map<String, ErrorCode> failures(Outcome outcome) {
        Map<String, ErrorCode> failures = new HashMap<>();
        if (outcome instanceof Outcome.Responded(Response response)
                && response instanceof CreateTopicsResponse created) {
            boolean someCreated =
                    created.topics().stream().anyMatch(topic -> topic.errorCode() == ErrorCode.NONE.code());
            for (var topic : created.topics()) {
                ErrorCode error = ErrorCode.forCode(topic.errorCode());
                if (error == ErrorCode.POLICY_VIOLATION && someCreated) {
                    // The others may have used up the partitions of one request. The client's next attempt tells.
                    continue;
                }
                if (error == ErrorCode.POLICY_VIOLATION) {
                    // A Metadata response has no field for the reason.
                    REJECTION_LOG.log(
                            "Rejected automatic creation of topic {}: {}",
                            topic.name(),
                            String.valueOf(topic.errorMessage()));
                }
                // TOPIC_ALREADY_EXISTS: another request created it, and it will soon be visible here.
                if (error != ErrorCode.NONE && error != ErrorCode.TOPIC_ALREADY_EXISTS) {
                    failures.put(topic.name(), error);
                }
            }
        }
        return failures;
    }
}
