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

/** How long requests of one kind took, with what, and which errors they met. Thread-safe. */
public final class RequestStats {
    /** Milliseconds up to which each class of requests goes; one more class has the rest. */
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
     * @param parts kinds whose times count as this one's, too, when it is read
     */
    RequestStats(String name, boolean detailed, List<RequestStats> parts) {
        this.name = name;
        this.parts = parts;
        this.details = detailed ? new RequestDetails() : null;
    }

    /**
     * One request more.
     *
     * @param localNanos until its handler had done what can be done at once
     * @param remoteNanos until the answer was there: others had to do something, or to write
     * @param queueNanos until it was sent: those before it came first, or the client took nothing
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

    /** So many more wait for their answers. */
    void addInFlight(int delta) {
        if (details != null) {
            details.inFlight().add(delta);
        }
    }

    /** Its own and those of its parts; none where they are not measured. */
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

    /** How often each error was in an answer, or in a part of one. */
    public Map<ErrorCode, Long> errors() {
        return errors.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().sum()));
    }

    public String name() {
        return name;
    }

    /** Seconds up to which each class goes; the last has no end. */
    public static List<Double> bounds() {
        return IntStream.rangeClosed(0, BOUNDS_MS.length)
                .mapToObj(i -> i < BOUNDS_MS.length ? BOUNDS_MS[i] / 1_000 : Double.POSITIVE_INFINITY)
                .toList();
    }

    /** How many requests were in each class. */
    public List<Long> counts() {
        return IntStream.range(0, buckets.size())
                .mapToObj(i -> sum(times -> times.buckets.get(i)))
                .toList();
    }

    /** How many there were. */
    public long count() {
        return counts().stream().mapToLong(Long::longValue).sum();
    }

    /** What all of them took together. */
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
