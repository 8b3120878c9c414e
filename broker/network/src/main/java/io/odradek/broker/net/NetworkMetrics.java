package io.odradek.broker.net;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.odradek.wire.api.ApiKey;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Counters and gauges of the Kafka listeners: connections, bytes, memory and requests. Thread-safe. */
public final class NetworkMetrics {
    private final LongAdder connections = new LongAdder();
    private final LongAdder accepted = new LongAdder();
    private final LongAdder rejected = new LongAdder();
    private final LongAdder bytesIn = new LongAdder();
    private final LongAdder bytesOut = new LongAdder();
    private final LongAdder memoryWaits = new LongAdder();
    private volatile LongSupplier requestBytes = () -> 0;
    private volatile LongSupplier responseBytes = () -> 0;
    private final Map<ApiKey, RequestStats> requests = new EnumMap<>(ApiKey.class);
    private final RequestStats consumers;
    private final RequestStats followers;

    public NetworkMetrics() {
        this(false);
    }

    /** @param detailed whether {@link RequestDetails} are measured */
    public NetworkMetrics(boolean detailed) {
        consumers = new RequestStats("FetchConsumer", detailed, List.of());
        followers = new RequestStats("FetchFollower", detailed, List.of());
        for (ApiKey key : ApiKey.values()) {
            requests.put(
                    key,
                    new RequestStats(
                            key.apiName(), detailed, key == ApiKey.FETCH ? List.of(consumers, followers) : List.of()));
        }
    }

    void connectionOpened() {
        connections.increment();
        accepted.increment();
    }

    void connectionClosed() {
        connections.decrement();
    }

    void rejected() {
        rejected.increment();
    }

    void received(int bytes) {
        bytesIn.add(bytes);
    }

    void sent(int bytes) {
        bytesOut.add(bytes);
    }

    void waitedForMemory() {
        memoryWaits.increment();
    }

    RequestStats times(ApiKey key) {
        return Objects.requireNonNull(requests.get(key), "every API key has an entry");
    }

    /** Returns the statistics of each API. */
    public Collection<RequestStats> times() {
        return requests.values();
    }

    /** Like {@link #times()}, plus separate entries for consumer and follower fetches. */
    public Collection<RequestStats> timesWithFetchers() {
        return Stream.concat(times().stream(), Stream.of(consumers, followers)).toList();
    }

    RequestStats fetchTimes(boolean fromFollower) {
        return fromFollower ? followers : consumers;
    }

    /** Sets the sources of the memory gauges. */
    void trackMemory(LongSupplier requests, LongSupplier responses) {
        requestBytes = requests;
        responseBytes = responses;
    }

    /** Registers all metrics in {@code registry}, named after Kafka's MBeans. */
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("kafka.network.connections", connections, LongAdder::sum)
                .description("Open connections")
                .register(registry);
        counter(registry, "kafka.network.connections.accepted", accepted, "Connections accepted");
        counter(
                registry,
                "kafka.network.connections.rejected",
                rejected,
                "Connections closed by the broker because of a limit or a protocol error");
        counter(registry, "kafka.network.bytes.in", bytesIn, "Bytes of requests");
        counter(registry, "kafka.network.bytes.out", bytesOut, "Bytes of responses");
        counter(
                registry,
                "kafka.network.memory.waits",
                memoryWaits,
                "Times that reading a request waited for queued.max.request.bytes");
        Gauge.builder("kafka.network.memory.requests", this, it -> it.requestBytes.getAsLong())
                .description("Bytes of requests whose records are not in the log yet")
                .baseUnit("bytes")
                .register(registry);
        Gauge.builder("kafka.network.memory.answers", this, it -> it.responseBytes.getAsLong())
                .description(
                        "Bytes of responses that clients have not read yet, and of requests that wait in their connections")
                .baseUnit("bytes")
                .register(registry);
        for (ApiKey key : ApiKey.values()) {
            FunctionCounter.builder("kafka.network.requests", times(key), RequestStats::count)
                    .tag("request", key.apiName())
                    .description("Requests completed")
                    .register(registry);
            TimeGauge.builder("kafka.network.requests.time", times(key), TimeUnit.SECONDS, RequestStats::seconds)
                    .tag("request", key.apiName())
                    .description("Sum of the times from request to response")
                    .register(registry);
        }
    }

    private static void counter(MeterRegistry registry, String name, LongAdder adder, String doc) {
        FunctionCounter.builder(name, adder, LongAdder::doubleValue)
                .description(doc)
                .register(registry);
    }
}
