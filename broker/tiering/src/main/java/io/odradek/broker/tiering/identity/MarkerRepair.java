package io.odradek.broker.tiering.identity;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.odradek.broker.remote.TierServices;
import io.odradek.broker.tiering.BackupIndexes;
import io.odradek.broker.tiering.backup.BackupCleaner;
import io.odradek.broker.tiering.identity.StoreVerifier.StoreMarker;
import io.odradek.controller.image.BucketLayout;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.tiering.BackupPin;
import io.odradek.log.remote.AsyncLoop;
import io.odradek.wire.backup.BackupKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Writes a lost or damaged marker again, if the bucket proves to be the cluster's and no other cluster can have taken it over.
 * {@code restore --take-over} deletes the marker in order to stop this cluster. The new cluster then has no backup at first,
 * later one that lists this cluster's backups for deletion, and finally it has deleted them. Used once.
 */
final class MarkerRepair {
    private final TierServices services;
    private final ClusterImage image;
    private final BucketLayout own;
    private final List<String> obstacles = new ArrayList<>();

    MarkerRepair(TierServices services) {
        this.services = services;
        this.image = services.view().current();
        this.own = BucketLayout.of(image);
    }

    /** Completes with the reason if the marker is not written. The checks follow the stages of a take-over, so none slips through. */
    CompletableFuture<Optional<String>> run() {
        @Nullable BackupPin pin = image.tiering().backup();
        Optional<BackupKey> lastBackup = pin == null ? Optional.empty() : BackupKey.parse(pin.key());
        if (services.settings().readOnly() || lastBackup.isEmpty()) {
            return completedFuture(Optional.of(
                    lastBackup.isEmpty()
                            ? "the cluster has no backup to recognize the store by"
                            : "remote.log.read.only is set"));
        }
        return services.store()
                .listDirectories("")
                .thenCompose(names -> AsyncLoop.forEach(names, name -> checkOther(new BucketLayout(name + "/"))))
                .thenCompose(_ -> AsyncLoop.unlessDamaged(BackupIndexes.read(services, lastBackup.get())))
                .thenCompose(index -> {
                    if (index.isEmpty()) {
                        obstacles.addFirst("the store lacks the cluster's last backup too");
                    }
                    return obstacles.isEmpty() ? write() : completedFuture(Optional.of(obstacles.getFirst()));
                });
    }

    private CompletableFuture<?> checkOther(BucketLayout other) {
        if (other.equals(own) || !obstacles.isEmpty()) {
            return completedFuture(true);
        }
        return services.store()
                .list(other.marker(), "")
                .thenCompose(marker -> marker.entries().isEmpty() ? completedFuture(true) : isUnrelated(other))
                .thenAccept(unrelated -> {
                    if (!unrelated) {
                        obstacles.add("the cluster in " + other.root() + " may have taken this one over");
                    }
                });
    }

    private CompletableFuture<Boolean> isUnrelated(BucketLayout other) {
        return BackupCleaner.list(services.store(), other.backups())
                .thenCompose(keys -> keys.reversed().stream()
                        .filter(BackupKey::isComplete)
                        .findFirst()
                        .map(newest -> AsyncLoop.unlessDamaged(BackupIndexes.read(services, newest)))
                        .orElse(completedFuture(Optional.empty())))
                .thenApply(index -> index.filter(
                                one -> !one.getAdoptedDirectoriesList().contains(own.backups()))
                        .isPresent());
    }

    private CompletableFuture<Optional<String>> write() {
        return services.store()
                .put(
                        own.marker(),
                        List.of(StoreMarker.encode(
                                image.clusterId(), image.tiering().storeId())))
                .thenApply(_ -> Optional.empty());
    }
}
