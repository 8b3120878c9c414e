package io.odradek.broker.app;

import io.odradek.broker.api.ControllerForwarder.Outcome;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopic;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopicConfig;
import io.odradek.wire.message.CreateTopicsResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the topics of {@code initial.topics} as the broker itself, which needs neither a listener nor a login. */
final class InitialTopics {
    private static final Logger LOG = LoggerFactory.getLogger(InitialTopics.class);
    private static final int TIMEOUT_MS = 5_000;
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    private final List<CreatableTopic> missing = new ArrayList<>();

    /** @param entries as the key has validated them */
    InitialTopics(List<String> entries) {
        entries.forEach(entry -> missing.add(parse(entry)));
    }

    static CreatableTopic parse(String entry) {
        String[] parts = (entry + ":::").split(":", -1);
        String policy = parts[3];
        return CreatableTopic.builder()
                .name(parts[0])
                .numPartitions(numberOrDefault(parts[1]))
                .replicationFactor((short) numberOrDefault(parts[2]))
                .configs(
                        policy.isEmpty()
                                ? List.of()
                                : List.of(new CreatableTopicConfig("cleanup.policy", policy.replace('+', ','))))
                .build();
    }

    private static int numberOrDefault(String digits) {
        return digits.isEmpty() ? -1 : Integer.parseInt(digits);
    }

    boolean isEmpty() {
        return missing.isEmpty();
    }

    /** Blocks until all topics exist or the thread is interrupted. Their replicas may need brokers that start later. */
    void create(CompletableFuture<Void> ready, Function<CreateTopicsRequest, CompletableFuture<Outcome>> controller) {
        try {
            ready.get();
            for (long seconds = 1; !missing.isEmpty(); seconds = Math.min(2 * seconds, MAX_PAUSE.toSeconds())) {
                for (CreatableTopic topic : List.copyOf(missing)) {
                    var request = CreateTopicsRequest.builder()
                            .topics(List.of(topic))
                            .timeoutMs(TIMEOUT_MS)
                            .build();
                    failure(controller.apply(request).get())
                            .ifPresentOrElse(
                                    reason -> LOG.info(
                                            "Cannot create the initial topic {} yet: {}", topic.name(), reason),
                                    () -> missing.remove(topic));
                }
                Thread.sleep(Duration.ofSeconds(seconds));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            LOG.debug("The initial topics are not created, because the broker did not start.", e);
        }
    }

    private static Optional<String> failure(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Failed(ErrorCode _, String message) -> Optional.of(message);
            case Outcome.Responded(CreateTopicsResponse response) ->
                response.topics().stream()
                        .filter(topic -> topic.errorCode() != ErrorCode.NONE.code()
                                && topic.errorCode() != ErrorCode.TOPIC_ALREADY_EXISTS.code())
                        .map(topic -> ErrorCode.forCode(topic.errorCode()) + ": " + topic.errorMessage())
                        .findFirst();
            case Outcome.Responded(var other) -> Optional.of("unexpected response: " + other.apiKey());
        };
    }
}
