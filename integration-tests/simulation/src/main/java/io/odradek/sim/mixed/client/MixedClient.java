package io.odradek.sim.mixed.client;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.sim.check.ClusterChecker.Violation;
import io.odradek.sim.client.CoordinatorClient;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.mixed.model.RoundTrip;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.MetadataRequest;
import io.odradek.wire.message.MetadataResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** A client process that tracks leaders by topic id, and reports which broker handled each request and when. */
public final class MixedClient {
    private static final long MS = 1_000_000;
    private static final int METADATA_VERSION = 12;
    private static final long METADATA_AGE_MS_MAX = 1_500;
    private static final long COORDINATOR_TIMEOUT_MS = 3_000;

    /** A client honours longer throttle times only in part, or it would sit out the run. */
    private static final int THROTTLE_MS_MAX = 1_000;

    private static final Set<ErrorCode> RETRIABLE = EnumSet.of(
            ErrorCode.UNKNOWN_TOPIC_ID,
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
            ErrorCode.INCONSISTENT_TOPIC_ID,
            ErrorCode.NOT_LEADER_OR_FOLLOWER,
            ErrorCode.LEADER_NOT_AVAILABLE,
            ErrorCode.FENCED_LEADER_EPOCH,
            ErrorCode.OFFSET_NOT_AVAILABLE,
            ErrorCode.NOT_ENOUGH_REPLICAS,
            ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
            ErrorCode.REQUEST_TIMED_OUT,
            ErrorCode.KAFKA_STORAGE_ERROR,
            ErrorCode.NOT_CONTROLLER,
            ErrorCode.NOT_COORDINATOR,
            ErrorCode.COORDINATOR_NOT_AVAILABLE,
            ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);

    private final SimClient process;
    private final Consumer<Supplier<String>> trace;
    private final Map<PartitionKey, Integer> leaders = new HashMap<>();
    private final Map<String, List<PartitionKey>> partitions = new TreeMap<>();
    private long refreshAtMs;
    private boolean refreshing;

    /** @param trace takes the lines that a replay prints */
    public MixedClient(SimClient process, Consumer<Supplier<String>> trace) {
        this.process = process;
        this.trace = trace;
    }

    /** The client id, which is also the user name. */
    public String id() {
        return "sim-" + process.host();
    }

    long nowMs() {
        return process.nowNanos() / MS;
    }

    int nextInt(int bound) {
        return process.random().nextInt(bound);
    }

    boolean oneIn(int times) {
        return nextInt(times) == 0;
    }

    <T> T pick(List<T> choices) {
        return choices.get(nextInt(choices.size()));
    }

    void after(long ms, Runnable task) {
        process.after(ms * MS, task);
    }

    void backOff(Runnable retry) {
        after(150 + nextInt(200), retry);
    }

    void afterThrottle(Response response, long pauseMs, Runnable task) {
        after(pauseMs + Math.min(response.throttleTimeMs(), THROTTLE_MS_MAX), task);
    }

    void trace(Supplier<String> line) {
        trace.accept(() -> id() + " " + line.get());
    }

    int anyBroker() {
        return process.anyBroker();
    }

    CoordinatorClient groupCoordinator(String group) {
        return new CoordinatorClient(process, (byte) 0, group);
    }

    CoordinatorClient transactionCoordinator(String transactionalId) {
        return new CoordinatorClient(process, (byte) 1, transactionalId);
    }

    /** Sends once. Without a response, {@code failed} runs after a backoff. */
    <R extends Response> void send(
            int broker,
            Request request,
            int version,
            Class<R> type,
            BiConsumer<R, RoundTrip> responded,
            Runnable failed) {
        long sentMs = nowMs();
        trace(() -> "to broker %d: v%d %s".formatted(broker, version, request));
        process.call(
                broker,
                request,
                version,
                response -> responded.accept(type.cast(response), received(response, broker, sentMs)),
                _ -> {
                    refreshAtMs = 0;
                    backOff(failed);
                });
    }

    /** The same, to a coordinator. Only one request to it may be in flight. */
    <R extends Response> void send(
            CoordinatorClient to,
            Request request,
            int version,
            Class<R> type,
            BiConsumer<R, RoundTrip> responded,
            Runnable failed) {
        long sentMs = nowMs();
        trace(() -> "to its coordinator: v%d %s".formatted(version, request));
        to.request(
                request,
                version,
                COORDINATOR_TIMEOUT_MS,
                response -> responded.accept(type.cast(response), received(response, to.coordinator(), sentMs)),
                _ -> backOff(failed));
    }

    private RoundTrip received(Response response, int broker, long sentMs) {
        trace(() -> "from broker %d: %s".formatted(broker, response));
        return new RoundTrip(id(), broker, sentMs, nowMs());
    }

    /** Whether the code is NONE. An error that is neither retriable nor {@code expected} fails the run. */
    boolean succeeded(short code, Response response, ErrorCode... expected) {
        ErrorCode error = ErrorCode.forCode(code);
        if (RETRIABLE.contains(error)) {
            refreshAtMs = 0;
        } else if (error != ErrorCode.NONE && !List.of(expected).contains(error)) {
            throw new Violation(
                    MixedClient.class, "%s received %s at %d ms: %s".formatted(id(), error, nowMs(), response));
        }
        return error == ErrorCode.NONE;
    }

    /** The same, and forgets a coordinator that has moved. */
    boolean succeeded(CoordinatorClient from, short code, Response response, ErrorCode... expected) {
        return !from.shouldRetry(ErrorCode.forCode(code)) && succeeded(code, response, expected);
    }

    /** Negative if unknown. */
    int leader(PartitionKey key) {
        refreshIfDue();
        return leaders.getOrDefault(key, -1);
    }

    /** According to the last Metadata response, which may be stale. */
    List<PartitionKey> partitions() {
        refreshIfDue();
        return partitions.values().stream().flatMap(List::stream).toList();
    }

    private void refreshIfDue() {
        if (refreshing || nowMs() < refreshAtMs) {
            return;
        }
        refreshing = true;
        var topics = MixedPlan.TOPICS.stream()
                .map(name -> MetadataRequest.MetadataRequestTopic.builder()
                        .name(name)
                        .build())
                .toList();
        process.call(
                anyBroker(),
                MetadataRequest.builder()
                        .topics(topics)
                        .allowAutoTopicCreation(false)
                        .build(),
                METADATA_VERSION,
                response -> update((MetadataResponse) response),
                _ -> refreshing = false);
    }

    private void update(MetadataResponse response) {
        refreshing = false;
        refreshAtMs = nowMs() + METADATA_AGE_MS_MAX;
        for (var topic : response.topics()) {
            List<PartitionKey> keys = new ArrayList<>();
            for (var partition : topic.partitions()) {
                keys.add(new PartitionKey(topic.topicId(), partition.partitionIndex()));
                leaders.put(keys.getLast(), partition.leaderId());
            }
            partitions.put(Objects.requireNonNull(topic.name()), keys);
        }
    }

    /** Groups partitions into the per-topic entries of a request. */
    static <P, T> List<T> byTopic(
            Collection<PartitionKey> keys, Function<PartitionKey, P> partition, BiFunction<UUID, List<P>, T> topic) {
        Map<UUID, List<P>> grouped = new LinkedHashMap<>();
        keys.forEach(key ->
                grouped.computeIfAbsent(key.topicId(), _ -> new ArrayList<>()).add(partition.apply(key)));
        return grouped.entrySet().stream()
                .map(entry -> topic.apply(entry.getKey(), entry.getValue()))
                .toList();
    }
}
