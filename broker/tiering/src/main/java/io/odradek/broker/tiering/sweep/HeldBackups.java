package io.odradek.broker.tiering.sweep;

import io.odradek.broker.remote.TierServices;
import io.odradek.broker.tiering.BackupIndexes;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.ObjectStoreException.Kind;
import io.odradek.controller.image.BucketLayout;
import io.odradek.controller.image.tiering.BackupPin;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.log.remote.AsyncLoop;
import io.odradek.log.remote.RemoteKey;
import io.odradek.wire.backup.BackupKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells which keys the held backups may need. They are kept until an operator drops them, so unlike the other backups they
 * must not hold up all deletions. Thread-safe.
 */
public final class HeldBackups {
    /** By directory, the latest root of a held backup. A manifest lists no key that is later than its root. */
    record Roots(Map<String, RemoteKey> byDirectory) {
        boolean mayNeed(String key) {
            @Nullable RemoteKey root = byDirectory.get(RemoteKey.directoryOf(key));
            return root != null
                    && RemoteKey.parse(key)
                            .filter(parsed -> RemoteKey.BY_COMMIT.compare(parsed, root) <= 0)
                            .isPresent();
        }

        boolean mayNeedAnyIn(String directory) {
            return byDirectory.keySet().stream().anyMatch(held -> held.startsWith(directory));
        }
    }

    private final TierServices services;
    private List<Long> ids = List.of();
    private CompletableFuture<Roots> roots = CompletableFuture.completedFuture(new Roots(Map.of()));

    public HeldBackups(TierServices services) {
        this.services = services;
    }

    /** The ids; none while backups are off. */
    List<Long> current() {
        @Nullable BackupPin pin = services.view().current().tiering().backup();
        return pin == null || !services.settings().backupsEnabled() ? List.of() : pin.held();
    }

    /** Reads their indexes whenever the list has changed. */
    synchronized CompletableFuture<Roots> roots() {
        List<Long> now = current();
        if (!now.equals(ids) || roots.isCompletedExceptionally()) {
            ids = now;
            Map<String, RemoteKey> found = new HashMap<>();
            roots = AsyncLoop.forEach(now, id -> read(id, found)).thenApply(_ -> new Roots(found));
        }
        return roots;
    }

    /** An index that is missing or corrupt holds nothing. One that is unreadable may come back, and may need any key. */
    private CompletableFuture<?> read(long id, Map<String, RemoteKey> found) {
        var key = new BackupKey(BucketLayout.of(services.view().current()).backups(), id, BackupKey.COMPLETE);
        return AsyncLoop.unlessDamaged(BackupIndexes.read(services, key).exceptionally(failure -> {
                    ObjectStoreException cause = ObjectStoreException.of(failure);
                    throw cause.kind() != Kind.UNREADABLE
                            ? cause
                            : new ObjectStoreException(
                                    Kind.UNAVAILABLE,
                                    "Nothing is deleted until the held backup %d is readable or dropped: %s"
                                            .formatted(id, cause.getMessage()),
                                    cause);
                }))
                .thenAccept(index -> index.stream()
                        .flatMap(one -> one.getPartitionsList().stream())
                        .forEach(partition -> add(RemoteLogHead.fromProto(partition.getHead()), found)));
    }

    private static void add(RemoteLogHead head, Map<String, RemoteKey> found) {
        RemoteKey.parse(head.manifest().key())
                .ifPresent(root -> Stream.concat(Stream.of(head.directory()), head.inheritedDirectories().stream())
                        .forEach(directory -> found.merge(directory, root, BinaryOperator.maxBy(RemoteKey.BY_COMMIT))));
    }
}
