package io.odradek.broker.api;

import io.odradek.broker.api.ControllerForwarder.Outcome;
import io.odradek.broker.net.RequestContext;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopic;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopicConfig;
import io.odradek.wire.message.CreateTopicsResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the topics that coordinators keep their state in, when somebody first needs them: one
 * request at a time, however many ask. Thread-safe.
 */
public final class InternalTopicCreator {
    private static final Logger LOG = LoggerFactory.getLogger(InternalTopicCreator.class);
    private static final short VERSION = 7;
    private static final int TIMEOUT_MS = 5_000;

    /**
     * Such a topic.
     *
     * @param allowSingleReplica whether one replica will do while there is one broker: nobody asked for
     *     more, and no others are expected
     */
    public record TopicSpec(
            String name,
            int partitions,
            int replicas,
            boolean allowSingleReplica,
            Map<String, String> configs,
            String replicasKey) {

        private int replicationFactorFor(int brokers) {
            return allowSingleReplica && brokers == 1 ? 1 : replicas;
        }
    }

    private final ControllerForwarder forwarder;
    private final Set<String> inFlight = ConcurrentHashMap.newKeySet();
    private final Map<String, String> lastFailures = new ConcurrentHashMap<>();

    public InternalTopicCreator(ControllerForwarder forwarder) {
        this.forwarder = forwarder;
    }

    /** Why it could not be created when somebody asked last; empty if it could. */
    String lastFailure(TopicSpec spec) {
        return lastFailures.getOrDefault(spec.name(), "");
    }

    /**
     * Begins to create it, unless that is under way.
     *
     * @param brokers how many are registered
     */
    public void create(RequestContext context, TopicSpec spec, int brokers) {
        if (!inFlight.add(spec.name())) {
            return;
        }
        int replicas = spec.replicationFactorFor(brokers);
        CreatableTopic topic = CreatableTopic.builder()
                .name(spec.name())
                .numPartitions(spec.partitions())
                .replicationFactor((short) replicas)
                .configs(spec.configs().entrySet().stream()
                        .map(e -> new CreatableTopicConfig(e.getKey(), cappedValue(replicas, e)))
                        .toList())
                .build();
        CreateTopicsRequest request = CreateTopicsRequest.builder()
                .topics(List.of(topic))
                .timeoutMs(TIMEOUT_MS)
                .build();
        forwarder.forward(context.asInternal(), request, VERSION, TIMEOUT_MS, outcome -> {
            inFlight.remove(spec.name());
            report(spec, failure(outcome));
        });
    }

    /** With fewer replicas than have to be in sync nothing could be written. */
    private static String cappedValue(int replicas, Map.Entry<String, String> config) {
        return config.getKey().equals("min.insync.replicas")
                ? Integer.toString(Math.min(replicas, Integer.parseInt(config.getValue())))
                : config.getValue();
    }

    private static String failure(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Failed(ErrorCode _, String message) -> message;
            case Outcome.Responded(CreateTopicsResponse created) ->
                created.topics().stream()
                        .filter(t -> isFailure(ErrorCode.forCode(t.errorCode())))
                        .map(t -> ErrorCode.forCode(t.errorCode()) + ": " + t.errorMessage())
                        .collect(Collectors.joining("; "));
            case Outcome.Responded(var other) -> "an unexpected answer: " + other.apiKey();
        };
    }

    private static boolean isFailure(ErrorCode error) {
        return error != ErrorCode.NONE && error != ErrorCode.TOPIC_ALREADY_EXISTS;
    }

    /** Clients ask again and again; the operator is told once. */
    private void report(TopicSpec spec, String failure) {
        if (failure.isEmpty()) {
            lastFailures.remove(spec.name());
            LOG.info("Created the topic {}.", spec.name());
        } else if (!failure.equals(lastFailures.put(spec.name(), failure))) {
            LOG.warn(
                    "The topic {} cannot be created, so its coordinators stay unavailable: {}."
                            + " It wants {}={}; clients go on asking.",
                    spec.name(),
                    failure,
                    spec.replicasKey(),
                    spec.replicas());
        }
    }
}
