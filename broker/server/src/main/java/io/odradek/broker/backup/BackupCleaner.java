package io.odradek.broker.backup;

import io.odradek.broker.tier.TierServices;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.controller.image.BackupPin;
import io.odradek.log.remote.AsyncLoop;
import io.odradek.wire.backup.BackupKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes old backups and the parts of abandoned ones. It keeps the pinned backup, the two newest complete ones, and the
 * newest of any kind. Whatever it fails to delete is deleted after the next backup.
 */
final class BackupCleaner {

    private static final Logger LOG = LoggerFactory.getLogger(BackupCleaner.class);

    private static final int COMPLETE_KEPT = 2;

    /** Bounds the memory; the oldest backups are listed first. */
    private static final int LISTED_MAX = 10_000;

    private BackupCleaner() {}

    /** @param lastId the attempt that has just ended. Its index may still land, so it is left alone, like later ones */
    static void run(TierServices services, String directory, long lastId) {
        ObjectStore store = services.store();
        @Nullable BackupPin pin = services.view().current().tiering().backup();
        String pinned = pin == null ? "" : pin.key();
        List<String> listed = new ArrayList<>();
        var _ = AsyncLoop.<List<String>>untilPresent(() -> store.list(
                                directory, listed.isEmpty() ? "" : listed.getLast())
                        .thenApply(page -> {
                            page.entries().forEach(entry -> listed.add(entry.key()));
                            return page.truncated() && listed.size() < LISTED_MAX
                                    ? Optional.empty()
                                    : Optional.of(obsolete(listed, pinned, lastId));
                        }))
                .thenCompose(keys -> keys.isEmpty() ? CompletableFuture.completedFuture(null) : store.delete(keys))
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        LOG.debug(
                                "Failed to delete old backups: {}",
                                ObjectStoreException.of(failure).getMessage());
                    }
                });
    }

    /** At most as many as one request can delete. */
    private static List<String> obsolete(List<String> listed, String pinned, long lastId) {
        List<BackupKey> keys =
                listed.stream().flatMap(key -> BackupKey.parse(key).stream()).toList();
        List<BackupKey> indexes =
                keys.reversed().stream().filter(BackupKey::isIndex).toList();
        Set<Long> kept = new HashSet<>();
        // A newer index may have landed after its parts were deleted.
        BackupKey.parse(pinned).ifPresent(index -> kept.add(index.id()));
        indexes.stream().limit(1).forEach(newest -> kept.add(newest.id()));
        indexes.stream().filter(BackupKey::isComplete).limit(COMPLETE_KEPT).forEach(index -> kept.add(index.id()));
        return keys.stream()
                .filter(key -> key.id() < lastId && !kept.contains(key.id()))
                .limit(ObjectStore.MAX_KEYS)
                .map(BackupKey::toString)
                .toList();
    }
}
