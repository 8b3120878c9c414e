package io.odradek.broker.api;

import io.odradek.broker.api.ControllerForwarder.Outcome;
import io.odradek.broker.net.handler.RequestContext;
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
 * Creates the internal topics that hold coordinator state or schemas when they are first needed. At most one creation per topic is
 * in flight, however many clients trigger it. Thread-safe.
 */
public final class InternalTopicCreator {
    private static final Logger LOG = LoggerFactory.getLogger(InternalTopicCreator.class);
    private static final short VERSION = 7;
    private static final int TIMEOUT_MS = 5_000;

    /**
     * The specification of an internal topic.
     *
     * @param allowSingleReplica whether a single replica is acceptable while only one broker is registered: no
     *     replication factor is configured and no other brokers are expected
     */
    public record TopicSpec(
            String name,
            int partitions,
            int replicas,
            boolean allowSingleReplica,
            Map<String, String> configs,
            String replicasKey) {

        /** @param brokers the number of registered brokers */
        public CreatableTopic toCreatable(int brokers) {
            int factor = allowSingleReplica && brokers == 1 ? 1 : replicas;
            return CreatableTopic.builder()
                    .name(name)
                    .numPartitions(partitions)
                    .replicationFactor((short) factor)
                    .configs(configs.entrySet().stream()
                            .map(e -> new CreatableTopicConfig(e.getKey(), cappedValue(factor, e)))
                            .toList())
                    .build();
        }
    }

    private final ControllerForwarder forwarder;
    private final Set<String> inFlight = ConcurrentHashMap.newKeySet();
    private final Map<String, String> lastFailures = new ConcurrentHashMap<>();

    public InternalTopicCreator(ControllerForwarder forwarder) {
        this.forwarder = forwarder;
    }

    /** Returns why the last creation attempt failed, or an empty string if it did not. */
    String lastFailure(TopicSpec spec) {
        return lastFailures.getOrDefault(spec.name(), "");
    }

    /**
     * Starts creating the topic, unless a creation is in flight.
     *
     * @param brokers the number of registered brokers
     */
    public void create(RequestContext context, TopicSpec spec, int brokers) {
        if (!inFlight.add(spec.name())) {
            return;
        }
        CreateTopicsRequest request = CreateTopicsRequest.builder()
                .topics(List.of(spec.toCreatable(brokers)))
                .timeoutMs(TIMEOUT_MS)
                .build();
        forwarder.forward(context.asInternal(), request, VERSION, TIMEOUT_MS, outcome -> {
            inFlight.remove(spec.name());
            report(spec, failure(outcome));
        });
    }

    /** Caps min.insync.replicas at the replication factor; otherwise every write would fail. */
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
            case Outcome.Responded(var other) -> "unexpected response: " + other.apiKey();
        };
    }

    private static boolean isFailure(ErrorCode error) {
        return error != ErrorCode.NONE && error != ErrorCode.TOPIC_ALREADY_EXISTS;
    }

    /** Clients keep retrying, so each distinct failure is logged only once. */
    private void report(TopicSpec spec, String failure) {
        if (failure.isEmpty()) {
            lastFailures.remove(spec.name());
            LOG.info("Created internal topic {}", spec.name());
        } else if (!failure.equals(lastFailures.put(spec.name(), failure))) {
            LOG.warn(
                    "Failed to create internal topic {}: {}. The"
                            + " topic is configured with {}={}; clients will keep retrying.",
                    spec.name(),
                    failure,
                    spec.replicasKey(),
                    spec.replicas());
        }
    }
}
