package io.odradek.tools.explain.gather;

import io.odradek.tools.cli.Launcher;
import io.odradek.tools.explain.facts.Gap;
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
 * Confined to one question's thread. Calls of the admin client with a deadline. The client may hand a call to a frozen
 * broker and wait there, so what is still open after a third of the time is asked again; the first answer counts.
 */
final class Asking {
    private static final int ATTEMPTS = 3;

    private final Duration patience;
    private final Set<Gap> gaps = new LinkedHashSet<>();

    /** Starts a call about some keys, and tells where the answer for each will be. */
    interface Call<K, V> {
        Function<K, @Nullable KafkaFuture<V>> start(Set<K> keys, int timeoutMs);
    }

    /** Every key is in one of the two. */
    record Answers<K, V>(Map<K, V> values, Map<K, Throwable> failures) {}

    Asking(Duration patience) {
        this.patience = patience;
    }

    Duration patience() {
        return patience;
    }

    List<Gap> gaps() {
        return List.copyOf(gaps);
    }

    void missed(String what, String why) {
        gaps.add(new Gap(what, why, false));
    }

    /** That a topic or group does not exist is an answer, and leaves no gap. */
    void missed(String what, Throwable failure) {
        switch (failure) {
            case UnknownTopicOrPartitionException _, InvalidTopicException _, GroupIdNotFoundException _ -> {}
            case AuthorizationException _ -> gaps.add(new Gap(what, "no ACL allows it to this user", true));
            case TimeoutException _ -> missed(what, "no answer within " + patience.toMillis() + " ms");
            default -> {
                if (gaps.stream().noneMatch(gap -> gap.what().equals(what))) {
                    missed(what, Launcher.sentence(failure));
                }
            }
        }
    }

    <V> Optional<V> one(String what, IntFunction<KafkaFuture<V>> call) {
        return Optional.ofNullable(
                each(what, Set.of(what), Asking.<V>single(call)).get(what));
    }

    static <V> Call<String, V> single(IntFunction<KafkaFuture<V>> call) {
        return (_, timeoutMs) -> {
            KafkaFuture<V> answer = call.apply(timeoutMs);
            return _ -> answer;
        };
    }

    <K, V> Map<K, V> each(String what, Collection<K> keys, Call<K, V> call) {
        Answers<K, V> answers = attempt(keys, call);
        answers.failures.values().forEach(failure -> missed(what, failure));
        return answers.values;
    }

    /** Leaves it to the caller what a failure means. */
    <K, V> Answers<K, V> attempt(Collection<K> keys, Call<K, V> call) {
        Map<K, CompletableFuture<V>> results = new HashMap<>();
        keys.forEach(key -> results.put(key, new CompletableFuture<>()));
        Future<?> all = CompletableFuture.allOf(results.values().toArray(CompletableFuture<?>[]::new));
        Duration share = patience.dividedBy(ATTEMPTS);
        for (int left = ATTEMPTS; left > 0 && !all.isDone(); left--) {
            Map<K, CompletableFuture<V>> open = new HashMap<>(results);
            open.values().removeIf(Future::isDone);
            var started = call.start(open.keySet(), (int) share.toMillis() * left);
            open.forEach((key, result) -> forward(Objects.requireNonNull(started.apply(key)), result));
            Waiting.until(all, System.nanoTime() + share.toNanos());
        }
        Answers<K, V> answers = new Answers<>(new HashMap<>(), new HashMap<>());
        Throwable late = new TimeoutException();
        results.forEach((key, result) -> {
            switch (result.state()) {
                case SUCCESS -> answers.values.put(key, result.resultNow());
                case FAILED -> answers.failures.put(key, Launcher.cause(result.exceptionNow()));
                case RUNNING, CANCELLED -> answers.failures.put(key, late);
            }
        });
        return answers;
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
