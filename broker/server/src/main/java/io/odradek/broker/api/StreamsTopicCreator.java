package io.odradek.broker.api;

import io.odradek.broker.api.ControllerForwarder.Outcome;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopic;
import io.odradek.wire.message.CreateTopicsResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Creates the internal topics of streams groups in the background. At most one creation per topic is in flight, and a
 * failed one is retried only after a backoff. Thread-safe.
 */
public final class StreamsTopicCreator {
    private static final short VERSION = 7;
    private static final int TIMEOUT_MS = 5_000;
    private static final long BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final int MAX_TRACKED_TOPICS = 1_000;

    private record Failure(String reason, long atNanos) {}

    private final ControllerForwarder forwarder;
    private final Set<String> inFlight = ConcurrentHashMap.newKeySet();
    private final Map<String, Failure> failures = new ConcurrentHashMap<>();

    public StreamsTopicCreator(ControllerForwarder forwarder) {
        this.forwarder = forwarder;
    }

    public void create(RequestContext context, List<CreatableTopic> topics) {
        long now = context.shard().nanoTime();
        List<CreatableTopic> toCreate = new ArrayList<>();
        for (CreatableTopic topic : topics) {
            @Nullable Failure last = failures.get(topic.name());
            if ((last == null || now - last.atNanos >= BACKOFF_NANOS)
                    && inFlight.size() < MAX_TRACKED_TOPICS
                    && inFlight.add(topic.name())) {
                toCreate.add(topic);
            }
        }
        if (toCreate.isEmpty()) {
            return;
        }
        CreateTopicsRequest request = CreateTopicsRequest.builder()
                .topics(toCreate)
                .timeoutMs(TIMEOUT_MS)
                .build();
        forwarder.autoCreate(context, ApiKey.STREAMS_GROUP_HEARTBEAT, request, VERSION, TIMEOUT_MS, outcome -> {
            if (failures.size() >= MAX_TRACKED_TOPICS) {
                failures.clear();
            }
            toCreate.forEach(topic -> failures.remove(topic.name()));
            if (outcome instanceof Outcome.Responded(CreateTopicsResponse created)) {
                for (var topic : created.topics()) {
                    ErrorCode error = ErrorCode.forCode(topic.errorCode());
                    if (error != ErrorCode.NONE && error != ErrorCode.TOPIC_ALREADY_EXISTS) {
                        failures.put(
                                topic.name(),
                                new Failure(Objects.requireNonNullElse(topic.errorMessage(), error.name()), now));
                    }
                }
            }
            toCreate.forEach(topic -> inFlight.remove(topic.name()));
        });
    }

    /** Returns why the last attempt to create the topic failed. */
    public Optional<String> failure(String name) {
        return Optional.ofNullable(failures.get(name)).map(Failure::reason);
    }
}
