package io.odradek.broker.coordinator.group.offsets;

import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.OffsetCommitKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Offsets committed within transactions that are still open. If several records have the same key, the last one in the
 * log wins, as it would after compaction, not the one whose transaction ends last.
 */
final class PendingOffsets {
    /** By partition, then by producer in log order. */
    private final Map<OffsetCommitKey, Map<Long, CoordinatorRecord>> byKey = new HashMap<>();

    private final Map<Long, Set<OffsetCommitKey>> byProducer = new HashMap<>();
    private final Map<String, Integer> keysOfGroup = new LinkedHashMap<>();
    private final LongConsumer account;

    PendingOffsets(LongConsumer account) {
        this.account = account;
    }

    void add(long producerId, OffsetCommitKey key, CoordinatorRecord record) {
        @Nullable Map<Long, CoordinatorRecord> held = byKey.get(key);
        if (held == null) {
            held = new LinkedHashMap<>();
            byKey.put(key, held);
            keysOfGroup.merge(key.group(), 1, Integer::sum);
        }
        release(held.remove(producerId));
        account.accept(OffsetSizes.pending(record));
        held.put(producerId, record);
        byProducer.computeIfAbsent(producerId, _ -> new LinkedHashSet<>()).add(key);
    }

    boolean has(OffsetCommitKey key) {
        return byKey.containsKey(key);
    }

    Collection<CoordinatorRecord> recordsOf(OffsetCommitKey key) {
        return byKey.getOrDefault(key, Map.of()).values();
    }

    /** The groups that have pending offsets. */
    Set<String> groupIds() {
        return keysOfGroup.keySet();
    }

    List<OffsetCommitKey> keysOf(String groupId) {
        return keysOfGroup.containsKey(groupId)
                ? byKey.keySet().stream()
                        .filter(key -> key.group().equals(groupId))
                        .toList()
                : List.of();
    }

    /** A later non-transactional record supersedes all pending records of its key. */
    void supersede(OffsetCommitKey key) {
        @Nullable Map<Long, CoordinatorRecord> held = byKey.get(key);
        if (held != null) {
            held.values().forEach(this::release);
            held.keySet().forEach(producerId -> unindex(producerId, key));
            drop(key);
        }
    }

    /** Ends a producer's transaction, and returns the records that take effect. */
    List<CoordinatorRecord> end(long producerId, boolean commit) {
        @Nullable Set<OffsetCommitKey> keys = byProducer.remove(producerId);
        List<CoordinatorRecord> committed = new ArrayList<>();
        for (OffsetCommitKey key : keys == null ? Set.<OffsetCommitKey>of() : keys) {
            Map<Long, CoordinatorRecord> held = byKey.getOrDefault(key, Map.of());
            if (commit) {
                committed.add(takeUpTo(producerId, key, held));
            } else {
                release(held.remove(producerId));
            }
            if (held.isEmpty()) {
                drop(key);
            }
        }
        return committed;
    }

    /** Removes a producer's record, and those before it. */
    private CoordinatorRecord takeUpTo(long producerId, OffsetCommitKey key, Map<Long, CoordinatorRecord> held) {
        Iterator<Map.Entry<Long, CoordinatorRecord>> entries = held.entrySet().iterator();
        while (true) {
            Map.Entry<Long, CoordinatorRecord> entry = entries.next();
            CoordinatorRecord record = entry.getValue();
            long holder = entry.getKey();
            entries.remove();
            release(record);
            if (holder == producerId) {
                return record;
            }
            unindex(holder, key);
        }
    }

    private void release(@Nullable CoordinatorRecord record) {
        account.accept(-OffsetSizes.pending(record));
    }

    private void unindex(long producerId, OffsetCommitKey key) {
        @Nullable Set<OffsetCommitKey> keys = byProducer.get(producerId);
        if (keys != null && keys.remove(key) && keys.isEmpty()) {
            byProducer.remove(producerId);
        }
    }

    private void drop(OffsetCommitKey key) {
        byKey.remove(key);
        keysOfGroup.computeIfPresent(key.group(), (_, count) -> count == 1 ? null : count - 1);
    }
}
