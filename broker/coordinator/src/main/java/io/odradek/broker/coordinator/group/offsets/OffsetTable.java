package io.odradek.broker.coordinator.group.offsets;

import io.odradek.broker.coordinator.runtime.TransactionTopics;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.LegacyOffsetCommitKey;
import io.odradek.wire.coordinator.LegacyOffsetCommitValue;
import io.odradek.wire.coordinator.OffsetCommitKey;
import io.odradek.wire.coordinator.OffsetCommitValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The committed offsets of all groups of one coordinator. Confined to it. */
public final class OffsetTable {
    private final Map<String, Map<String, Map<Integer, CommittedOffset>>> byGroup = new LinkedHashMap<>();
    private final PendingOffsets pending;
    private final LongConsumer account;
    private final TransactionTopics transactions = new TransactionTopics();

    /** @param account receives each change of the table's estimated size in bytes */
    public OffsetTable(LongConsumer account) {
        this.account = account;
        this.pending = new PendingOffsets(account);
    }

    /** Replays a record; records of other types than offset commits are ignored. */
    public void replay(CoordinatorRecord record) {
        @Nullable OffsetCommitKey key = keyOf(record);
        if (key != null) {
            pending.supersede(key);
            apply(key, record);
        }
    }

    private static @Nullable OffsetCommitKey keyOf(CoordinatorRecord record) {
        return switch (record.key()) {
            case OffsetCommitKey key -> key;
            case LegacyOffsetCommitKey key -> new OffsetCommitKey(key.group(), key.topic(), key.partition());
            default -> null;
        };
    }

    /** Adds a record that takes effect only if its producer's transaction commits. */
    public void addPending(long producerId, CoordinatorRecord record) {
        @Nullable OffsetCommitKey key = keyOf(record);
        if (key != null) {
            pending.add(producerId, key, record);
        }
    }

    /** Applies or discards the pending offsets of a producer whose transaction has ended. */
    public void completeTransaction(long producerId, boolean commit) {
        for (CoordinatorRecord record : pending.end(producerId, commit)) {
            @Nullable OffsetCommitKey key = keyOf(record);
            if (key != null) {
                apply(key, record);
            }
            if (key != null && record.value() instanceof OffsetCommitValue value) {
                transactions.onCommit(producerId, List.of(key.topic()), value.commitTimestamp());
            }
        }
    }

    /** The topics whose offsets were committed in transactions, each with the time of the TxnOffsetCommit. */
    public TransactionTopics transactions() {
        return transactions;
    }

    /** Whether an open transaction has committed an offset for the partition. */
    boolean isPending(String groupId, String topic, int partition) {
        return pending.has(new OffsetCommitKey(groupId, topic, partition));
    }

    List<OffsetCommitKey> pendingKeys(String groupId) {
        return pending.keysOf(groupId);
    }

    /** The offsets that open transactions have committed for a partition. */
    Stream<CommittedOffset> pendingAt(OffsetCommitKey key) {
        return pending.recordsOf(key).stream()
                .flatMap(record -> record.value() instanceof OffsetCommitValue value
                        ? Stream.of(CommittedOffset.of(value))
                        : Stream.empty());
    }

    /** The committed offset of a partition, and the pending ones. */
    Stream<CommittedOffset> allAt(OffsetCommitKey key) {
        return Stream.concat(Stream.ofNullable(find(key.group(), key.topic(), key.partition())), pendingAt(key));
    }

    private void apply(OffsetCommitKey key, CoordinatorRecord record) {
        if (record.value() instanceof OffsetCommitValue value) {
            put(key, CommittedOffset.of(value));
        } else if (record.value() instanceof LegacyOffsetCommitValue value) {
            put(
                    key,
                    CommittedOffset.of(OffsetCommitValue.builder()
                            .offset(value.offset())
                            .leaderEpoch(-1)
                            .metadata(value.metadata())
                            .commitTimestamp(value.commitTimestamp())
                            .build()));
        } else {
            remove(key);
        }
    }

    private void put(OffsetCommitKey key, CommittedOffset offset) {
        Map<Integer, CommittedOffset> partitions = byGroup.computeIfAbsent(key.group(), _ -> new LinkedHashMap<>())
                .computeIfAbsent(key.topic(), _ -> new TreeMap<>());
        if (partitions.isEmpty()) {
            account.accept(OffsetSizes.topic(key.topic()));
        }
        account.accept(OffsetSizes.offset(offset) - OffsetSizes.offset(partitions.put(key.partition(), offset)));
    }

    private void remove(OffsetCommitKey key) {
        Map<String, Map<Integer, CommittedOffset>> topics = byGroup.get(key.group());
        Map<Integer, CommittedOffset> partitions = topics == null ? null : topics.get(key.topic());
        if (topics == null || partitions == null) {
            return;
        }
        account.accept(-OffsetSizes.offset(partitions.remove(key.partition())));
        if (partitions.isEmpty()) {
            topics.remove(key.topic());
            account.accept(-OffsetSizes.topic(key.topic()));
        }
        if (topics.isEmpty()) {
            byGroup.remove(key.group());
        }
    }

    public @Nullable CommittedOffset find(String groupId, String topic, int partition) {
        return of(groupId).getOrDefault(topic, Map.of()).get(partition);
    }

    /** How many offsets are committed. */
    public long size() {
        return byGroup.values().stream()
                .flatMap(topics -> topics.values().stream())
                .mapToLong(Map::size)
                .sum();
    }

    /** By topic and partition; a view. */
    public Map<String, Map<Integer, CommittedOffset>> of(String groupId) {
        return Collections.unmodifiableMap(byGroup.getOrDefault(groupId, Map.of()));
    }

    /** The next offset to read, by topic and partition. */
    public Map<String, Map<Integer, Long>> positions(String groupId) {
        Map<String, Map<Integer, Long>> positions = new HashMap<>();
        of(groupId).forEach((topic, partitions) -> {
            Map<Integer, Long> offsets = new HashMap<>();
            partitions.forEach((partition, committed) -> {
                if (!committed.isHiddenUnder(topic)) {
                    offsets.put(partition, committed.offset());
                }
            });
            if (!offsets.isEmpty()) {
                positions.put(topic, offsets);
            }
        });
        return positions;
    }

    /** The records that restore the committed offsets; those of open transactions are left out. */
    public List<CoordinatorRecord> snapshot() {
        List<CoordinatorRecord> records = new ArrayList<>();
        byGroup.forEach((group, topics) -> topics.forEach((topic, partitions) -> partitions.forEach(
                (partition, offset) -> records.add(offset.record(new OffsetCommitKey(group, topic, partition))))));
        return records;
    }

    /** The groups with at least one committed or pending offset. */
    public Set<String> groupIds() {
        Set<String> all = new LinkedHashSet<>(byGroup.keySet());
        all.addAll(pending.groupIds());
        return all;
    }

    /** Whether the group has an offset, or one that is pending. */
    public boolean hasAny(String groupId) {
        return byGroup.containsKey(groupId) || pending.groupIds().contains(groupId);
    }

    /** The tombstones for all offsets of a group, including pending ones. */
    public List<CoordinatorRecord> tombstones(String groupId) {
        List<CoordinatorRecord> tombstones = new ArrayList<>();
        of(groupId)
                .forEach((topic, partitions) ->
                        partitions.keySet().forEach(partition -> tombstones.add(tombstone(groupId, topic, partition))));
        pending.keysOf(groupId).stream()
                .filter(key -> find(groupId, key.topic(), key.partition()) == null)
                .forEach(key -> tombstones.add(CoordinatorRecord.tombstone(key)));
        return tombstones;
    }

    static CoordinatorRecord tombstone(String groupId, String topic, int partition) {
        return CoordinatorRecord.tombstone(new OffsetCommitKey(groupId, topic, partition));
    }
}
