package io.odradek.broker.tiering.backup;

import io.odradek.broker.remote.BrokerTierSettings;
import io.odradek.broker.remote.TierServices;
import io.odradek.broker.tiering.BackupIndexes;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.tiering.BackupPin;
import io.odradek.log.remote.AsyncLoop;
import io.odradek.wire.backup.BackupKey;
import io.odradek.wire.control.backup.BackupIndex;
import io.odradek.wire.control.metadata.PartitionRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.offline.RecoveryGeneration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which complete backups stay once a new one is published. The newest stay by count and by age. The last one from
 * before an unclean election, and all from before a quorum recovery, are held until an operator deletes them: they may have
 * the only copy of what was lost. Used once; its steps run one after the other.
 */
final class BackupRotation {
    private static final Logger LOG = LoggerFactory.getLogger(BackupRotation.class);

    /** Bounds the metadata record. */
    private static final int HELD_MAX = 100;

    /**
     * @param keptFrom the id of the oldest backup that stays and is not held
     * @param expired the indexes to delete
     */
    record Plan(long keptFrom, List<Long> held, List<String> expired) {}

    private final TierServices services;
    private final ClusterImage image;
    private final BackupKey next;
    private final SortedSet<Long> held = new TreeSet<>();

    /** The complete backups before the new one, by id. */
    private final NavigableMap<Long, BackupKey> older = new TreeMap<>();

    private final List<String> expired = new ArrayList<>();

    /** Create it after everything that the new backup has was read. */
    BackupRotation(TierServices services, BackupKey next) {
        this.services = services;
        this.image = services.view().current();
        this.next = next;
    }

    CompletableFuture<Plan> plan() {
        return BackupCleaner.list(services.store(), next.directory())
                .thenCompose(keys -> {
                    keys.stream()
                            .filter(key -> key.isComplete() && key.id() < next.id())
                            .forEach(key -> older.put(key.id(), key));
                    return holdIfUnclean(older.descendingMap().values().iterator());
                })
                .thenCompose(_ -> {
                    holdEarlierOnes();
                    return AsyncLoop.untilPresent(this::expireOldest);
                })
                .thenApply(_ -> new Plan(older.isEmpty() ? next.id() : older.firstKey(), List.copyOf(held), expired));
    }

    /** Compares the newest readable backup with the present. */
    private CompletableFuture<Boolean> holdIfUnclean(Iterator<BackupKey> newestFirst) {
        boolean possible = image.topicIds().values().stream()
                .flatMap(id -> image.topic(id).stream())
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.uncleanLeaderEpoch() > 0);
        return AsyncLoop.untilPresent(() -> !possible || !newestFirst.hasNext()
                ? AsyncLoop.done(true)
                : AsyncLoop.unlessDamaged(BackupIndexes.read(services, newestFirst.next()))
                        .thenApply(found -> found.map(index -> {
                            // Its pin may have failed.
                            held.addAll(index.getHeldBackupsList());
                            if (index.getRecordsList().stream().anyMatch(this::wasElectedUncleanlySince)) {
                                held.add(index.getId());
                            }
                            return true;
                        })));
    }

    private boolean wasElectedUncleanlySince(MetadataRecord record) {
        PartitionRecord then = record.getPartition();
        return record.hasPartition()
                && image.partition(Uuids.fromProto(then.getTopicId()), then.getPartition())
                        .filter(now -> now.uncleanLeaderEpoch() > then.getLeaderEpoch())
                        .isPresent();
    }

    private void holdEarlierOnes() {
        @Nullable BackupPin pin = image.tiering().backup();
        held.addAll(pin == null ? List.of() : pin.held());
        held.addAll(older.headMap(RecoveryGeneration.firstOffset(RecoveryGeneration.ofOffset(next.id())))
                .keySet());
        held.retainAll(older.keySet());
        while (held.size() > HELD_MAX) {
            LOG.warn(
                    "Backup {} is from before a data loss, but {} earlier ones are held already",
                    held.last(),
                    HELD_MAX);
            held.removeLast();
        }
        older.keySet().removeAll(held);
    }

    private CompletableFuture<Optional<Boolean>> expireOldest() {
        BrokerTierSettings settings = services.settings();
        @Nullable BackupPin pin = image.tiering().backup();
        if (older.size() < settings.backupRetentionCount() || expired.size() == ObjectStore.MAX_KEYS) {
            return AsyncLoop.done(true);
        }
        BackupKey oldest = older.firstEntry().getValue();
        if (pin != null && pin.key().equals(oldest.toString())) {
            return AsyncLoop.done(true);
        }
        long nowMs = services.control().wallClockMs();
        CompletableFuture<Optional<BackupIndex>> index = settings.backupRetentionMs() == 0
                ? CompletableFuture.completedFuture(Optional.empty())
                : AsyncLoop.unlessDamaged(BackupIndexes.read(services, oldest));
        return index.thenApply(found -> {
            // An index that is archived can be brought back, so its age is estimated from the number of later backups.
            double ageMs = found.map(one -> (double) (nowMs - one.getTimeMs()))
                    .orElse((double) older.size() * settings.backupIntervalMs());
            if (settings.backupRetentionMs() > 0 && ageMs < (double) settings.backupRetentionMs()) {
                return Optional.of(true);
            }
            expired.add(older.pollFirstEntry().getValue().toString());
            return Optional.empty();
        });
    }
}
