package io.odradek.sim.tier;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.tiering.BackupPin;
import io.odradek.controller.image.tiering.PurgeTask;
import io.odradek.log.io.SimBucket;
import io.odradek.sim.check.ClusterChecker.Violation;
import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.TransactionAttempt;
import io.odradek.sim.client.TransactionalProducer;
import io.odradek.wire.backup.BackupKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Restores each pinned backup in memory. No transaction may be half visible in it, a group's offset must be that of the
 * last visible transaction, and none of its objects may be deleted for as long as it is listed. Only an
 * operator's purge takes a topic out of a held backup.
 */
public final class BackupsAreConsistent {

    private final SimBucket bucket;
    private List<TransactionalProducer> producers = List.of();
    private List<SimPartition> partitions = List.of();
    private @Nullable BackupPin pin;

    /** By the key of the index. */
    private final Map<String, Set<String>> listed = new HashMap<>();

    private final Set<String> purgedDirectories = new HashSet<>();

    private long backups;

    public BackupsAreConsistent(SimBucket bucket) {
        this.bucket = bucket;
    }

    public void watch(List<TransactionalProducer> transactional, List<SimPartition> written) {
        producers = transactional;
        partitions = written;
    }

    /** @param image the newest committed metadata */
    public void onMetadata(ClusterImage image) {
        image.tiering().purgeTasks().values().stream()
                .filter(PurgeTask::overridesHolds)
                .forEach(task -> purgedDirectories.add(task.directory()));
        @Nullable BackupPin newest = image.tiering().backup();
        if (Objects.equals(newest, pin)) {
            return;
        }
        pin = newest;
        listed.keySet().removeIf(key -> !bucket.contains(key));
        if (newest != null) {
            var backup = new RestoredBackup(bucket, newest.key());
            listed.put(newest.key(), backup.keys());
            backups++;
            checkTransactions(backup);
        }
    }

    void onDeletion(String key) {
        if (pin != null && pin.key().equals(key)) {
            throw violation(key + " is deleted");
        }
        listed.forEach((index, keys) -> {
            if (keys.contains(key) && bucket.contains(index) && !isPurgedFromHeld(index, key)) {
                throw violation(key + " is deleted, but is part of " + index);
            }
        });
    }

    private boolean isPurgedFromHeld(String index, String key) {
        return pin != null
                && pin.held().contains(BackupKey.parse(index).orElseThrow().id())
                && purgedDirectories.stream().anyMatch(key::startsWith);
    }

    /** A partition that is not uploaded by choice, or that has discarded records, is outside of the cut. */
    private void checkTransactions(RestoredBackup backup) {
        Set<RecordId> visible = new HashSet<>();
        Set<SimPartition> covered = new HashSet<>();
        for (SimPartition at : partitions) {
            backup.partition(at).ifPresent(entry -> {
                backup.committedRecords(entry)
                        .forEach(record -> visible.add(RecordId.read(Objects.requireNonNull(record.value()))));
                if (entry.getHead().getStartOffset() == 0
                        && entry.getHighWatermark() >= 0
                        && entry.getEndOffset() >= entry.getHighWatermark()) {
                    covered.add(at);
                }
            });
        }
        for (TransactionalProducer producer : producers) {
            long expected = -1;
            for (TransactionAttempt attempt : producer.attempts()) {
                expected =
                        isVisible(attempt, visible, covered) && attempt.commitsOffset() ? attempt.number() : expected;
            }
            long offset = backup.committedOffset(producer.group(), partitions.getFirst());
            if (covered.size() == partitions.size() && offset != expected) {
                throw violation("group %s has offset %d, but the last visible transaction set it to %d"
                        .formatted(producer.group(), offset, expected));
            }
        }
    }

    private boolean isVisible(TransactionAttempt attempt, Set<RecordId> visible, Set<SimPartition> covered) {
        if (attempt.records().keySet().stream().noneMatch(visible::contains)) {
            return false;
        }
        boolean whole = attempt.records().entrySet().stream()
                .allMatch(record -> visible.contains(record.getKey()) || !covered.contains(record.getValue()));
        if (!whole || attempt.outcome() == TransactionAttempt.Outcome.ABORTED) {
            throw violation("%s is visible as %s"
                    .formatted(
                            attempt,
                            attempt.records().keySet().stream()
                                    .filter(visible::contains)
                                    .toList()));
        }
        return true;
    }

    public long count() {
        return backups;
    }

    private Violation violation(String what) {
        return new Violation(BackupsAreConsistent.class, what + ", in " + pin);
    }
}
