package io.odradek.broker.tiering.backup;

import io.odradek.broker.remote.TierServices;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.log.remote.AsyncLoop;
import io.odradek.wire.backup.BackupKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the parts of expired and abandoned backups, and the partial backups that a newer one has replaced. Whatever it
 * fails to delete is deleted after the next backup.
 */
public final class BackupCleaner {
    private static final Logger LOG = LoggerFactory.getLogger(BackupCleaner.class);

    /** Bounds the memory; the oldest are listed first. */
    private static final int PARTS_MAX = 100_000;

    private BackupCleaner() {}

    /** @param lastId the attempt that has just ended. Its index may still land, so it is left alone, like later ones */
    static void run(TierServices services, String directory, long lastId) {
        ObjectStore store = services.store();
        var _ = list(store, directory)
                .thenApply(listed -> obsolete(listed, lastId))
                .thenCompose(keys -> keys.isEmpty() ? CompletableFuture.completedFuture(null) : store.delete(keys))
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        LOG.debug(
                                "Failed to delete old backups: {}",
                                ObjectStoreException.of(failure).getMessage());
                    }
                });
    }

    /** Every index, and the parts of backups that are not complete. A complete index precedes its parts. */
    public static CompletableFuture<List<BackupKey>> list(ObjectStore store, String directory) {
        List<BackupKey> listed = new ArrayList<>();
        String[] listedTo = {""};
        return AsyncLoop.untilPresent(() -> store.list(directory, listedTo[0]).thenApply(page -> {
            for (ObjectStore.Entry entry : page.entries()) {
                listedTo[0] = entry.key();
                BackupKey.parse(entry.key())
                        .filter(key -> key.isIndex() || (listed.size() < PARTS_MAX && !isOfCompleteBackup(key, listed)))
                        .ifPresent(listed::add);
            }
            return page.truncated() ? Optional.empty() : Optional.of(listed);
        }));
    }

    private static boolean isOfCompleteBackup(BackupKey part, List<BackupKey> before) {
        return !before.isEmpty()
                && before.getLast().isComplete()
                && before.getLast().id() == part.id();
    }

    /** At most as many as one request can delete. */
    private static List<String> obsolete(List<BackupKey> keys, long lastId) {
        Set<Long> kept = new HashSet<>();
        keys.reversed().stream().filter(BackupKey::isIndex).limit(1).forEach(newest -> kept.add(newest.id()));
        keys.stream().filter(BackupKey::isComplete).forEach(index -> kept.add(index.id()));
        return keys.stream()
                .filter(key -> key.id() < lastId && !kept.contains(key.id()))
                .limit(ObjectStore.MAX_KEYS)
                .map(BackupKey::toString)
                .toList();
    }
}
