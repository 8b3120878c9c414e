package io.odradek.tools.restore;

import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.log.io.NioDisk;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.transfer.NodeFiles;
import io.odradek.wire.backup.BackupKey;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import io.odradek.wire.offline.OfflineController;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Audits and deletes backups, with or without the cluster. Blocks. */
public final class BackupMaintenance implements AutoCloseable {
    private final TargetNode node;
    private final BackupCatalog catalog;
    private final String source;
    private final PrintWriter out;

    /** @param source as for {@link BackupCatalog#backupsOf} */
    public BackupMaintenance(Path config, String source, PrintWriter out) {
        this.node = TargetNode.of(config);
        this.catalog = new BackupCatalog(node.openStore(out));
        this.source = source;
        this.out = out;
    }

    /** @param id null for the newest complete backup */
    public void audit(@Nullable Long id) {
        explainFailures(() -> {
            List<BackupKey> backups = catalog.backupsOf(source);
            BackupKey key =
                    id == null ? newestComplete(backups).orElse(backups.getFirst()) : BackupCatalog.find(backups, id);
            VerifiedBackup backup = VerifiedBackup.verify(catalog, catalog.index(key), true);
            backup.logs().stream()
                    .flatMap(log -> log.survey().replaced().stream())
                    .forEach(cause -> out.println("Damaged, but other objects have its records: " + cause));
            if (!backup.losses().isEmpty()) {
                throw new CommandException(
                        "Backup %d is damaged. restore --copy --allow-partial restores all but:\n  %s"
                                .formatted(key.id(), String.join("\n  ", backup.losses())));
            }
            out.printf(
                    "Backup %d is %s and can be restored: objects: %d, bytes: %d.%n",
                    key.id(),
                    key.name(),
                    backup.logs().stream()
                            .mapToLong(log -> log.survey().objects())
                            .sum(),
                    backup.logs().stream()
                            .mapToLong(log -> log.survey().bytes())
                            .sum());
        });
    }

    public void drop(long id) {
        explainFailures(() -> {
            List<BackupKey> backups = catalog.backupsOf(source);
            BackupKey key = BackupCatalog.find(backups, id);
            if (newestComplete(backups).equals(Optional.of(key))) {
                throw new CommandException(
                        "Backup %d is the newest complete one, so it was not deleted.".formatted(id));
            }
            catalog.store().delete(List.of(key.toString())).join();
            out.printf("Deleted backup %d. The cluster deletes its objects after the next backup.%n", id);
        });
    }

    public void erase(UUID topicId) {
        List<String> gone =
                Stream.of(source.split(",")).map(BackupCatalog::name).toList();
        explainFailures(() -> new AbandonedCopies(catalog, out)
                .erase(topicId, gone, node.get("remote.log.backup.interval.ms"), this::localMetadata));
    }

    /** Empty on a node that is no controller. */
    private List<MetadataRecord> localMetadata() {
        Path log = node.storage().metadataDirectory().resolve(NodeFiles.METADATA_LOG);
        try {
            List<Path> files = new NioDisk().list(log);
            return files.isEmpty()
                    ? List.of()
                    : NodeFiles.readMetadataLog(files, NodeFiles.service(OfflineController.class))
                            .getRecordsList();
        } catch (IOException e) {
            throw new CommandException("Failed to read %s, so nothing was erased: %s".formatted(log, e), e);
        }
    }

    private static Optional<BackupKey> newestComplete(List<BackupKey> backups) {
        return backups.stream().filter(BackupKey::isComplete).findFirst();
    }

    private static void explainFailures(Runnable work) {
        try {
            work.run();
        } catch (CompletionException | ObjectStoreException e) {
            throw new CommandException(String.valueOf(ObjectStoreException.of(e).getMessage()), e);
        }
    }

    @Override
    public void close() {
        catalog.store().close();
    }
}
