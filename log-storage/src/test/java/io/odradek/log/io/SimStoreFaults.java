package io.odradek.log.io;

import io.odradek.log.io.SimObjectStore.Fault;
import io.odradek.log.io.SimObjectStore.Operation;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.Map;
import java.util.Queue;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The latency and faults of all views of a {@link SimObjectStore}. Not thread-safe. */
public final class SimStoreFaults {
    private final RandomGenerator random;
    private final Map<Fault, Double> probabilities = new EnumMap<>(Fault.class);
    private final Map<Operation, Queue<Fault>> scripted = new EnumMap<>(Operation.class);
    private final Map<Fault, Long> injected = new EnumMap<>(Fault.class);
    private @Nullable Fault outage;
    private Predicate<String> throttledReads = _ -> false;
    private long minLatencyMs;
    private long maxLatencyMs;
    private long timeoutMs = 5_000;
    private long maxLateMs = 10_000;
    private int pageSize = SimObjectStore.MAX_KEYS;

    SimStoreFaults(RandomGenerator random) {
        this.random = random;
    }

    /** Sets the range of a request's duration; the default is 0. */
    public SimStoreFaults latency(long minMs, long maxMs) {
        minLatencyMs = minMs;
        maxLatencyMs = maxMs;
        return this;
    }

    /** Sets the time after which a stalled or late request fails; the default is 5 s. */
    public SimStoreFaults timeout(long ms) {
        timeoutMs = ms;
        return this;
    }

    /** Sets how long after its timeout a {@link Fault#LATE} request may take effect; the default is 10 s. */
    public SimStoreFaults maxLate(long ms) {
        maxLateMs = ms;
        return this;
    }

    /** Limits every page of a listing. */
    public SimStoreFaults pageSize(int keys) {
        pageSize = keys;
        return this;
    }

    /** Injects {@code fault} into this fraction of the requests to which it applies. */
    public SimStoreFaults probability(Fault fault, double probability) {
        probabilities.put(fault, probability);
        return this;
    }

    /** Injects {@code fault} into the next request of this kind. Several calls queue up. */
    public SimStoreFaults failNext(Operation operation, Fault fault) {
        if (!fault.appliesTo(operation)) {
            throw new IllegalArgumentException(fault + " does not apply to " + operation);
        }
        scripted.computeIfAbsent(operation, _ -> new ArrayDeque<>()).add(fault);
        return this;
    }

    /** Injects {@code fault} into every request to which it applies; null ends the outage. */
    public SimStoreFaults outage(@Nullable Fault fault) {
        outage = fault;
        return this;
    }

    /** Throttles every GET of these keys, and nothing else, as stores limit reads by prefix. */
    public SimStoreFaults throttleReads(Predicate<String> keys) {
        throttledReads = keys;
        return this;
    }

    /** Stops injecting faults, except for the outages of single views. Late requests still take effect. */
    public void heal() {
        probabilities.clear();
        scripted.clear();
        outage = null;
        throttledReads = _ -> false;
    }

    /** Returns how often {@code fault} was injected. */
    public long injected(Fault fault) {
        return injected.getOrDefault(fault, 0L);
    }

    @Nullable
    Fault next(Operation operation, String subject, @Nullable Fault viewOutage) {
        Fault fault = viewOutage != null && viewOutage.appliesTo(operation) ? viewOutage : choose(operation, subject);
        if (fault != null) {
            injected.merge(fault, 1L, Long::sum);
        }
        return fault;
    }

    private @Nullable Fault choose(Operation operation, String subject) {
        if (outage != null && outage.appliesTo(operation)) {
            return outage;
        }
        if (operation == Operation.GET && throttledReads.test(subject)) {
            return Fault.THROTTLED;
        }
        Queue<Fault> queue = scripted.get(operation);
        if (queue != null && !queue.isEmpty()) {
            return queue.remove();
        }
        for (var entry : probabilities.entrySet()) {
            if (entry.getKey().appliesTo(operation) && random.nextDouble() < entry.getValue()) {
                return entry.getKey();
            }
        }
        return null;
    }

    long nextLatencyMs() {
        return minLatencyMs == maxLatencyMs ? minLatencyMs : random.nextLong(minLatencyMs, maxLatencyMs + 1);
    }

    long timeoutMs() {
        return timeoutMs;
    }

    long nextLateMs() {
        return timeoutMs + 1 + random.nextLong(maxLateMs + 1);
    }

    int nextPageSize(@Nullable Fault fault) {
        return fault == Fault.SHORT_PAGE ? Math.min(pageSize, 1 + random.nextInt(3)) : pageSize;
    }

    int nextInt(int bound) {
        return random.nextInt(bound);
    }
}
