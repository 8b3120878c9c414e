package io.odradek.controller.runtime;

import com.google.protobuf.ByteString;
import io.odradek.controller.image.Uuids;
import io.odradek.wire.control.metadata.Answered;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Caches recent responses by request id, for longer than any broker retries, within a byte budget. The oldest are
 * evicted first. Uses the monotonic clock, so that a wall clock jump cannot expire entries. Confined to its event loop.
 */
final class ResponseCache {
    /** Brokers stop retrying much sooner, after request.timeout.ms. */
    static final long RETENTION_NANOS = 300_000_000_000L;

    /** The approximate heap overhead of an entry. */
    private static final long ENTRY_OVERHEAD_BYTES = 200;

    private final LinkedHashMap<UUID, CachedResponse> responses = new LinkedHashMap<>();
    private final long bytesMax;
    private long bytes;

    /** By sender, which the upper half of a request id names; the longest unchanged first. */
    private final LinkedHashMap<Long, Eviction> evictedEarly = new LinkedHashMap<>();

    /** @param sequence the highest lower half of that sender's request ids whose responses were evicted */
    private record Eviction(long sequence, long atNanos) {}

    private record CachedResponse(ByteString response, long atNanos) {
        long weight() {
            return ENTRY_OVERHEAD_BYTES + response.size();
        }
    }

    ResponseCache(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    void add(UUID id, ByteString response, long nowNanos) {
        CachedResponse cached = new CachedResponse(response, nowNanos);
        if (responses.putIfAbsent(id, cached) == null) {
            bytes += cached.weight();
            evict(nowNanos);
        }
    }

    private void evict(long nowNanos) {
        while (responses.size() > 1) {
            CachedResponse oldest = responses.firstEntry().getValue();
            boolean expired = nowNanos - oldest.atNanos() > RETENTION_NANOS;
            if (!expired && bytes <= bytesMax) {
                return;
            }
            if (!expired) {
                noteEviction(responses.firstEntry().getKey(), nowNanos);
            }
            responses.pollFirstEntry();
            bytes -= oldest.weight();
        }
    }

    private void noteEviction(UUID id, long nowNanos) {
        @Nullable Eviction before = evictedEarly.get(id.getMostSignificantBits());
        long sequence = before != null && covers(before, id) ? before.sequence : id.getLeastSignificantBits();
        evictedEarly.putLast(id.getMostSignificantBits(), new Eviction(sequence, nowNanos));
        while (nowNanos - evictedEarly.firstEntry().getValue().atNanos > RETENTION_NANOS) {
            evictedEarly.pollFirstEntry();
        }
    }

    /** A sender's sequence starts at a random number, and may wrap around. */
    private static boolean covers(Eviction eviction, UUID id) {
        return eviction.sequence - id.getLeastSignificantBits() >= 0;
    }

    @Nullable
    ByteString find(UUID id) {
        @Nullable CachedResponse cached = responses.get(id);
        return cached == null ? null : cached.response();
    }

    /** Whether this request's response, or that to a later one of its sender, was evicted for lack of space. */
    boolean mayHaveEvicted(UUID id, long nowNanos) {
        @Nullable Eviction eviction = evictedEarly.get(id.getMostSignificantBits());
        return eviction != null && covers(eviction, id) && nowNanos - eviction.atNanos <= RETENTION_NANOS;
    }

    List<Answered> all(long nowNanos) {
        List<Answered> all = new ArrayList<>(responses.size());
        for (Map.Entry<UUID, CachedResponse> entry : responses.entrySet()) {
            if (nowNanos - entry.getValue().atNanos() <= RETENTION_NANOS) {
                all.add(Answered.newBuilder()
                        .setRequestId(Uuids.toProto(entry.getKey()))
                        .setAnswer(entry.getValue().response())
                        .build());
            }
        }
        return all;
    }

    void clear() {
        responses.clear();
        bytes = 0;
    }
}
