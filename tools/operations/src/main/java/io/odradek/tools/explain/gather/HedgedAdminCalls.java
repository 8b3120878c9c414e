package io.odradek.tools.explain.gather;

import io.odradek.tools.cli.Launcher;
import io.odradek.tools.explain.facts.MissingFact;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * Runs admin client calls with a deadline, and records those that fail. The client may send a call to a frozen broker
 * and wait there, so calls still pending after a third of the timeout are sent again; the first response wins. Confined
 * to the thread of one diagnosis.
 */
final class HedgedAdminCalls {
    private static final int ATTEMPTS = 3;

    private final Duration timeout;
    private final Set<MissingFact> gaps = new LinkedHashSet<>();

    /** Starts a call for some keys, and returns the future of each key. */
    interface Call<K, V> {
        Function<K, @Nullable KafkaFuture<V>> start(Set<K> keys, int timeoutMs);
    }

    /** Every key is in exactly one of the two maps. */
    record Results<K, V>(Map<K, V> values, Map<K, Throwable> failures) {}

    HedgedAdminCalls(Duration timeout) {
        this.timeout = timeout;
    }

    Duration timeout() {
        return timeout;
    }

    List<MissingFact> gaps() {
        return List.copyOf(gaps);
    }

    void recordMissing(String what, String reason) {
        gaps.add(new MissingFact(what, reason, false));
    }

    /** A topic or group that does not exist is a valid result, not a missing fact. */
    void recordMissing(String what, Throwable failure) {
        switch (failure) {
            case UnknownTopicOrPartitionException _, InvalidTopicException _, GroupIdNotFoundException _ -> {}
            case AuthorizationException _ -> gaps.add(new MissingFact(what, "this user is not authorized", true));
            case TimeoutException _ -> recordMissing(what, "no response within " + timeout.toMillis() + " ms");
            default -> {
                if (gaps.stream().noneMatch(gap -> gap.what().equals(what))) {
                    recordMissing(what, Launcher.errorMessage(failure));
                }
            }
        }
    }

    <V> Optional<V> one(String what, IntFunction<KafkaFuture<V>> call) {
        return Optional.ofNullable(
                each(what, Set.of(what), HedgedAdminCalls.<V>single(call)).get(what));
    }

    static <V> Call<String, V> single(IntFunction<KafkaFuture<V>> call) {
        return (_, timeoutMs) -> {
            KafkaFuture<V> future = call.apply(timeoutMs);
            return _ -> future;
        };
    }

    <K, V> Map<K, V> each(String what, Collection<K> keys, Call<K, V> call) {
        Results<K, V> outcomes = attempt(keys, call);
        outcomes.failures.values().forEach(failure -> recordMissing(what, failure));
        return outcomes.values;
    }

    /** Returns failures to the caller instead of recording them. */
    <K, V> Results<K, V> attempt(Collection<K> keys, Call<K, V> call) {
        Map<K, CompletableFuture<V>> futures = new HashMap<>();
        keys.forEach(key -> futures.put(key, new CompletableFuture<>()));
        Future<?> all = CompletableFuture.allOf(futures.values().toArray(CompletableFuture<?>[]::new));
        Duration slice = timeout.dividedBy(ATTEMPTS);
        for (int left = ATTEMPTS; left > 0 && !all.isDone(); left--) {
            Map<K, CompletableFuture<V>> pending = new HashMap<>(futures);
            pending.values().removeIf(Future::isDone);
            var started = call.start(pending.keySet(), (int) slice.toMillis() * left);
            pending.forEach((key, result) -> forward(Objects.requireNonNull(started.apply(key)), result));
            DeadlineWaits.until(all, System.nanoTime() + slice.toNanos());
        }
        Results<K, V> outcomes = new Results<>(new HashMap<>(), new HashMap<>());
        Throwable timedOut = new TimeoutException();
        futures.forEach((key, result) -> {
            switch (result.state()) {
                case SUCCESS -> outcomes.values.put(key, result.resultNow());
                case FAILED -> outcomes.failures.put(key, Launcher.cause(result.exceptionNow()));
                case RUNNING, CANCELLED -> outcomes.failures.put(key, timedOut);
            }
        });
        return outcomes;
    }

    private static <V> void forward(KafkaFuture<V> from, CompletableFuture<V> to) {
        var _ = from.whenComplete((value, failure) -> {
            if (failure == null) {
                to.complete(value);
            } else {
                to.completeExceptionally(failure);
            }
        });
    }
}
