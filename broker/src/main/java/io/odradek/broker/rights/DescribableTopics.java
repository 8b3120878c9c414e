package io.odradek.broker.rights;

import io.odradek.controller.image.ClusterImage;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which of the topics that match its regex subscriptions one client may describe, according to a plug-in. The group coordinator
 * cannot wait, so decisions are fetched in the background and it picks them up at a later heartbeat. Thread-safe: the lock is
 * never held while the plug-in runs.
 */
final class DescribableTopics {
    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(30);

    record Source(
            Function<List<Right>, CompletableFuture<Map<Right, Boolean>>> plugin, ClusterImage image, long nowNanos) {}

    private Map<Right, Boolean> decided = Map.of();
    private Object version = new Object();
    private boolean inFlight;
    private long calledAtNanos;

    /** Whether the coordinator was told that some topic is undecided. */
    private boolean awaited;

    /** Null while one of {@code topics} is undecided. */
    synchronized @Nullable List<String> among(List<String> topics, Source source) {
        List<Right> rights = topics.stream().map(Operation.DESCRIBE::topic).toList();
        if (!decided.keySet().containsAll(rights)) {
            awaited = true;
            refresh(rights, source);
            return null;
        }
        return topics.stream()
                .filter(topic -> decided.getOrDefault(Operation.DESCRIBE.topic(topic), false))
                .toList();
    }

    /** See {@link TopicRights#version}. Also refreshes decisions that are old. */
    synchronized Object version(Source source) {
        if (!decided.isEmpty() && source.nowNanos - calledAtNanos >= REFRESH_NANOS) {
            refresh(List.of(), source);
        }
        return version;
    }

    private void refresh(List<Right> more, Source source) {
        if (inFlight) {
            return;
        }
        inFlight = true;
        calledAtNanos = source.nowNanos;
        Stream<Right> existing = decided.keySet().stream()
                .filter(right -> source.image.topicIds().containsKey(right.name()));
        var _ = source.plugin
                .apply(Stream.concat(existing, more.stream()).distinct().toList())
                .thenAccept(this::received);
    }

    private synchronized void received(Map<Right, Boolean> results) {
        if (awaited || !results.equals(decided)) {
            version = new Object();
        }
        decided = results;
        awaited = false;
        inFlight = false;
    }
}
