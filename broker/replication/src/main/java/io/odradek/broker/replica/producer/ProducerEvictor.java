package io.odradek.broker.replica.producer;

import io.odradek.broker.limit.AllocationKind;
import io.odradek.broker.limit.HeapBudget;
import io.odradek.broker.net.RateLimitedLogger;
import io.odradek.log.shard.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Keeps a broker within {@code producer.state.max.bytes}: its replicas forget the producers that have been idle longest,
 * on whichever event loop they are. A round first samples the idle times, and then evicts up to one common time.
 * Thread-safe; one round runs at a time, from the control event loop.
 */
public final class ProducerEvictor {
    /** One producer id in one replica, with five remembered batches. */
    static final long PRODUCER_BYTES = 320;

    private static final int SAMPLES = 4096;

    /** A round visits every producer, so it frees this fraction (1/n) of them beyond the excess. */
    private static final int SLACK_DIVISOR = 8;

    private static final long RETRY_NANOS = 1_000_000_000;

    /** The producers of one replica. Confined to its event loop. */
    public interface Producers {
        /** Passes on when each producer that may be evicted was last active. */
        void forEachEvictable(LongConsumer lastSeenMs);

        /** Evicts those that were not active after that time, and returns their number. */
        int evict(long seenUpToMs);
    }

    /** The broker's open replicas. */
    public interface Replicas {
        /** Runs the query on every event loop, with that loop's replicas. */
        <T> CompletableFuture<List<T>> gather(Function<List<Producers>, T> query);
    }

    private final RateLimitedLogger warnings = new RateLimitedLogger(LoggerFactory.getLogger(ProducerEvictor.class));
    private final HeapBudget budget;
    private final Shard control;
    private final Replicas replicas;
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile boolean stuck;

    public ProducerEvictor(HeapBudget budget, Shard control, Replicas replicas) {
        this.budget = budget;
        this.control = control;
        this.replicas = replicas;
    }

    public HeapBudget budget() {
        return budget;
    }

    /** Whether memory is short, and the last round failed or found no producer that it may evict. */
    boolean isStuck() {
        return stuck;
    }

    void onGrowth() {
        if (excessBytes() > 0 && running.compareAndSet(false, true)) {
            control.execute(this::round);
        }
    }

    private long excessBytes() {
        return -budget.freeBytes(AllocationKind.NEW);
    }

    private void round() {
        long excessBytes = excessBytes();
        if (excessBytes <= 0) {
            stuck = false;
            running.set(false);
            onGrowth(); // Growth since the check has found this round running.
            return;
        }
        long wanted = Math.ceilDiv(excessBytes + budget.usedBytes() / SLACK_DIVISOR, PRODUCER_BYTES);
        long stride = 1 + budget.usedBytes() / PRODUCER_BYTES / SAMPLES;
        var _ = replicas.gather(all -> sample(all, stride))
                .thenComposeAsync(samples -> evict(samples, (wanted - 1) / stride), control::execute)
                .whenCompleteAsync(this::onRoundEnded, control::execute);
    }

    private void onRoundEnded(@Nullable Boolean evicted, @Nullable Throwable failure) {
        if (failure != null) {
            warnings.log("Failed to evict idle producers", failure);
        }
        stuck = !Boolean.TRUE.equals(evicted);
        if (stuck) {
            Shard.Timer _ = control.schedule(this::round, RETRY_NANOS);
        } else {
            round();
        }
    }

    private static List<Long> sample(List<Producers> all, long stride) {
        List<Long> sample = new ArrayList<>();
        long[] seen = {0};
        for (Producers producers : all) {
            producers.forEachEvictable(lastSeenMs -> {
                if (seen[0]++ % stride == 0) {
                    sample.add(lastSeenMs);
                }
            });
        }
        return sample;
    }

    /**
     * @param rank of the most recently active producer to evict, among the samples
     * @return whether there was a producer to evict
     */
    private CompletableFuture<Boolean> evict(List<List<Long>> samples, long rank) {
        List<Long> times = samples.stream().flatMap(List::stream).sorted().toList();
        if (times.isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        long seenUpToMs = times.get((int) Math.min(rank, times.size() - 1));
        return replicas.gather(all -> all.stream()
                        .mapToLong(producers -> producers.evict(seenUpToMs))
                        .sum())
                .thenApplyAsync(
                        counts -> {
                            logEviction(counts, seenUpToMs);
                            return true;
                        },
                        control::execute);
    }

    private void logEviction(List<Long> counts, long seenUpToMs) {
        warnings.log(
                "Forgot {} producer ids that were idle for {} ms or longer, to stay within producer.state.max.bytes.",
                counts.stream().reduce(0L, Long::sum),
                Math.max(0, control.wallClockMs() - seenUpToMs));
    }
}
