package io.odradek.broker.tiering.sweep;

import io.odradek.broker.remote.TierServices;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.tiering.BackupIndexes;
import io.odradek.controller.image.BucketLayout;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.tiering.BackupPin;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.remote.AsyncLoop;
import io.odradek.log.remote.RemoteKey;
import io.odradek.wire.backup.BackupKey;
import io.odradek.wire.control.backup.BackupIndex;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The heads in the oldest backup that is kept and not held. Its index is read once for all of a broker's partitions, and only
 * when one of them asks. Thread-safe.
 */
public final class OldestBackup {
    private final TierServices services;
    private long id = -1;
    private CompletableFuture<Map<PartitionKey, RemoteLogHead>> heads = CompletableFuture.completedFuture(Map.of());

    public OldestBackup(TierServices services) {
        this.services = services;
    }

    /** Empty if there is no readable backup, or it lacks the partition. The caller has waited for the grace time. */
    synchronized CompletableFuture<Optional<SweepTarget>> targetFor(PartitionKey partition) {
        ClusterImage image = services.view().current();
        @Nullable BackupPin pin = image.tiering().backup();
        if (pin == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        if (id != pin.keptFrom() || heads.isCompletedExceptionally()) {
            id = pin.keptFrom();
            var key = new BackupKey(BucketLayout.of(image).backups(), id, BackupKey.COMPLETE);
            heads = AsyncLoop.unlessDamaged(BackupIndexes.read(services, key))
                    .thenApply(index -> index.map(OldestBackup::headsOf).orElse(Map.of()));
        }
        return heads.thenApply(all -> Optional.ofNullable(all.get(partition)).map(head -> {
            // No earlier leader than the one that wrote the root can commit again.
            int leaderEpoch = RemoteKey.parse(head.manifest().key())
                    .map(RemoteKey::leaderEpoch)
                    .orElse(0);
            return new SweepTarget(head, leaderEpoch, pin.keptFrom(), 0, null, false);
        }));
    }

    private static Map<PartitionKey, RemoteLogHead> headsOf(BackupIndex index) {
        return index.getPartitionsList().stream()
                .collect(Collectors.toMap(
                        entry -> new PartitionKey(Uuids.fromProto(entry.getTopicId()), entry.getPartition()),
                        entry -> RemoteLogHead.fromProto(entry.getHead())));
    }
}
