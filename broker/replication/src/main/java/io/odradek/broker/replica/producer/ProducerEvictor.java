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
 * on whichever event loop they are, but none that may still retry a batch. If that is not enough, {@link ProducerLimit}
 * refuses new ones. A round first samples the idle times, and then evicts up to one common time.
 * Thread-safe; one round runs at a time, from the control event loop.
 */
public final class ProducerEvictor {
    /** No producer is evicted for this long after its last write. Clients retry for 2 to 5 minutes by default. */
    static final long PROTECTED_MS = 15 * 60_000;

    /** The least charge for a producer id in one replica: what it usually grows to, with five remembered batches. */
    static final long PRODUCER_BYTES = 80;

    private static final int SAMPLES = 4096;

    /** A round visits every producer, so it frees this fraction (1/n) of them beyond the excess. */
    private static final int SLACK_DIVISOR = 8;

    private static final long RETRY_NANOS = 2_000_000_000;

    /** The producers of one replica. Confined to its event loop. */
    public interface Producers {
        /** Passes on when each producer without undecided writes was last active. */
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

    /** Whether memory is short, and the last round could not change that. */
    boolean isStuck() {
        return stuck;
    }

    long nowMs() {
        return control.wallClockMs();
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

    private void onRoundEnded(@Nullable Long evicted, @Nullable Throwable failure) {
        if (failure != null) {
            warnings.log("Failed to evict idle producers", failure);
        }
        logEviction(evicted == null ? 0 : evicted);
        stuck = excessBytes() > 0;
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
     * @return how many were evicted
     */
    private CompletableFuture<Long> evict(List<List<Long>> samples, long rank) {
        List<Long> times = samples.stream().flatMap(List::stream).sorted().toList();
        long wantedMs = rank < times.size() ? times.get((int) rank) : Long.MAX_VALUE;
        long seenUpToMs = Math.min(wantedMs, nowMs() - PROTECTED_MS);
        return replicas.gather(all -> all.stream()
                        .mapToLong(producers -> producers.evict(seenUpToMs))
                        .sum())
                .thenApply(counts -> counts.stream().reduce(0L, Long::sum));
    }

    void logEviction(long count) {
        if (count > 0) {
            warnings.log(
                    "Forgot {} producer ids that had not written for {} minutes or longer, to stay within producer.state.max.bytes.",
                    count,
                    PROTECTED_MS / 60_000);
        }
    }
}
