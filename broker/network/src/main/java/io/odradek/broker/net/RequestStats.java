package io.odradek.broker.net;

import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Latency by stage and error counts for one request type. Thread-safe. */
public final class RequestStats {
    /** The upper bound of each histogram bucket in milliseconds. A final bucket holds the rest. */
    private static final double[] BOUNDS_MS = {0.5, 1, 2.5, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 30_000};

    private final String name;
    private final List<RequestStats> parts;
    private final @Nullable RequestDetails details;
    private final Map<ErrorCode, LongAdder> errors = new ConcurrentHashMap<>(2);
    private final IntConsumer errorRecorder = this::recordErrorCode;
    private final List<LongAdder> buckets =
            Stream.generate(LongAdder::new).limit(BOUNDS_MS.length + 1L).toList();
    private final LongAdder local = new LongAdder();
    private final LongAdder remote = new LongAdder();
    private final LongAdder queue = new LongAdder();

    /**
     * @param parts request types whose statistics are included in this one's when it is read
     */
    RequestStats(String name, boolean detailed, List<RequestStats> parts) {
        this.name = name;
        this.parts = parts;
        this.details = detailed ? new RequestDetails() : null;
    }

    /**
     * Records one request.
     *
     * @param localNanos the time until the handler returned
     * @param remoteNanos the further time until the response was ready, waiting for other brokers, clients or the
     *     disk
     * @param queueNanos the further time until it was sent, waiting for earlier responses or for the client to
     *     read
     */
    void add(short version, long localNanos, long remoteNanos, long queueNanos) {
        double ms = (localNanos + remoteNanos + queueNanos) / 1e6;
        int found = Arrays.binarySearch(BOUNDS_MS, ms);
        buckets.get(found < 0 ? -found - 1 : found).increment();
        local.add(localNanos);
        remote.add(remoteNanos);
        queue.add(queueNanos);
        if (details != null) {
            details.add(version, localNanos, remoteNanos, queueNanos);
        }
    }

    /** Adjusts the number of requests in flight. */
    void addInFlight(int delta) {
        if (details != null) {
            details.inFlight().add(delta);
        }
    }

    /** Returns the details of this type and its parts; empty if details are not measured. */
    public List<RequestDetails> details() {
        return withParts().flatMap(times -> Stream.ofNullable(times.details)).toList();
    }

    private Stream<RequestStats> withParts() {
        return Stream.concat(Stream.of(this), parts.stream());
    }

    private long sum(Function<RequestStats, LongAdder> counter) {
        long sum = counter.apply(this).sum();
        for (RequestStats part : parts) {
            sum += part.sum(counter);
        }
        return sum;
    }

    void recordErrors(Response response) {
        response.errorCodes(errorRecorder);
    }

    private void recordErrorCode(int code) {
        if (code != 0) {
            errors.computeIfAbsent(ErrorCode.forCode((short) code), _ -> new LongAdder())
                    .increment();
        } else if (details != null) {
            details.successes().increment();
        }
    }

    /** Returns how often each error occurred in a response or in part of one. */
    public Map<ErrorCode, Long> errors() {
        return errors.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().sum()));
    }

    public String name() {
        return name;
    }

    /** Returns the upper bound of each bucket in seconds; the last is infinite. */
    public static List<Double> bounds() {
        return IntStream.rangeClosed(0, BOUNDS_MS.length)
                .mapToObj(i -> i < BOUNDS_MS.length ? BOUNDS_MS[i] / 1_000 : Double.POSITIVE_INFINITY)
                .toList();
    }

    /** Returns the number of requests in each bucket. */
    public List<Long> counts() {
        return IntStream.range(0, buckets.size())
                .mapToObj(i -> sum(times -> times.buckets.get(i)))
                .toList();
    }

    /** Returns the total number of requests. */
    public long count() {
        return counts().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the sum of all request latencies. */
    public double seconds() {
        return localSeconds() + remoteSeconds() + queueSeconds();
    }

    public double localSeconds() {
        return sum(times -> times.local) / 1e9;
    }

    public double remoteSeconds() {
        return sum(times -> times.remote) / 1e9;
    }

    public double queueSeconds() {
        return sum(times -> times.queue) / 1e9;
    }
}
