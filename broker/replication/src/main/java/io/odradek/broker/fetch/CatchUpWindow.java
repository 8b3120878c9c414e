package io.odradek.broker.fetch;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The chunks of lagging partitions that a follower has not received yet, and how many each partition may have. One is
 * enough on a short link. On a long link the number grows until the chunks begin to queue, and so to delay the records
 * that producers wait for. Pure.
 */
final class CatchUpWindow {
    static final int MAX_CHUNKS = 16;

    /** One more chunk is allowed for each such part of the round trip. */
    private static final long NANOS_PER_CHUNK = 4_000_000;

    private record Chunk(long endOffset, long sentNanos) {}

    private final Map<FetchSessionPartition, ArrayDeque<Chunk>> inTransit = new HashMap<>();
    private long fastestNanos = Long.MAX_VALUE;
    private int size = 1;

    void onSent(FetchSessionPartition partition, long endOffset, long nowNanos) {
        inTransit.computeIfAbsent(partition, _ -> new ArrayDeque<>(2)).add(new Chunk(endOffset, nowNanos));
    }

    void onReceived(FetchSessionPartition partition, long logEnd, long nowNanos) {
        @Nullable ArrayDeque<Chunk> chunks = inTransit.get(partition);
        while (chunks != null && !chunks.isEmpty() && chunks.element().endOffset <= logEnd) {
            resize(nowNanos - chunks.remove().sentNanos);
        }
    }

    private void resize(long elapsedNanos) {
        fastestNanos = Math.min(fastestNanos, elapsedNanos);
        if (elapsedNanos <= fastestNanos * 5 / 4) {
            size++;
        } else if (elapsedNanos > fastestNanos * 3 / 2) {
            size--;
        }
        size = Math.clamp(size, 1, (int) Math.min(MAX_CHUNKS, 1 + fastestNanos / NANOS_PER_CHUNK));
    }

    boolean isFull(FetchSessionPartition partition) {
        @Nullable ArrayDeque<Chunk> chunks = inTransit.get(partition);
        return chunks != null && chunks.size() >= size;
    }

    /** Forgets the chunks in transit, whose receipt may never be reported. */
    void clear() {
        inTransit.clear();
    }
}
