package io.odradek.broker.api;

import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Collects the responses for several groups or transactions in request order, and completes when the last one arrives.
 * Thread-safe: each slot is written once, and the counter publishes the slots.
 */
public final class ResponseCollector<R> {
    private final AtomicReferenceArray<@Nullable R> responses;
    private final AtomicInteger remaining;
    private final Consumer<List<R>> callback;

    private ResponseCollector(int parts, Consumer<List<R>> callback) {
        this.responses = new AtomicReferenceArray<>(parts);
        this.remaining = new AtomicInteger(parts);
        this.callback = callback;
    }

    /** Sends the request for one key. */
    public interface KeyRequest<K, R> {
        void send(K key, ReplyTo<R> replyTo);
    }

    /**
     * @param failed builds the error response for a key
     */
    public static <K, R> void collect(
            List<K> keys,
            KeyRequest<K, R> request,
            Function<K, Function<ErrorCode, R>> failed,
            Consumer<List<R>> callback) {
        if (keys.isEmpty()) {
            callback.accept(List.of());
            return;
        }
        ResponseCollector<R> collector = new ResponseCollector<>(keys.size(), callback);
        for (int i = 0; i < keys.size(); i++) {
            int index = i;
            K key = keys.get(i);
            request.send(key, new CoordinatorCallback<>(response -> collector.put(index, response), failed.apply(key)));
        }
    }

    private void put(int index, R response) {
        responses.setPlain(index, response);
        if (remaining.decrementAndGet() > 0) {
            return;
        }
        List<R> all = new ArrayList<>(responses.length());
        for (int i = 0; i < responses.length(); i++) {
            @Nullable R part = responses.getPlain(i);
            if (part == null) {
                throw new IllegalStateException("Part " + i + " of the request has no response");
            }
            all.add(part);
        }
        callback.accept(all);
    }
}
