package io.odradek.tools.storage;

import io.odradek.tools.cli.Tool;
import io.odradek.tools.restore.BackupMaintenance;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kafka-storage.sh backup}: verifies or deletes one of the backups that tiered storage keeps in the bucket. */
@Command(
        name = "backup",
        description = "Verify or delete a backup in the object store. restore --list shows the backups.")
final class BackupCommand extends Tool {
    private static final class Action {
        @Option(
                names = "--audit",
                required = true,
                description =
                        "Read every object of the backup, and report what a restore would lack. Fails if it would lack anything.")
        private boolean audit;

        @Option(
                names = "--drop",
                required = true,
                description = "Delete the backup. The cluster then deletes its objects.")
        private boolean drop;

        @Option(
                names = "--erase",
                required = true,
                paramLabel = "<topic-id>",
                description =
                        "Erase a purged topic from the directories of the clusters that are gone for good. --source must list all that have a copy and no recent backup.")
        private @Nullable String erase;
    }

    @Option(
            names = {"-c", "--config"},
            required = true,
            paramLabel = "<server.properties>",
            description = "A node's configuration, with the settings of the object store.")
    private Path config = Path.of("");

    @ArgGroup(multiplicity = "1")
    private Action action = new Action();

    @Option(
            names = "--source",
            paramLabel = "<cluster>",
            description = "The cluster, as restore --list shows it, or its cluster id. Needed if there are several.")
    private String source = "";

    @Option(
            names = "--backup",
            paramLabel = "<id>",
            description = "The backup. Default for --audit: the newest complete one.")
    private @Nullable Long backup;

    @Override
    public Integer call() {
        if (action.drop && backup == null) {
            throw usage("Name the backup to delete with --backup");
        }
        if (action.erase != null && backup != null) {
            throw usage("--erase applies to all backups: omit --backup");
        }
        try (var backups = new BackupMaintenance(config, source, out())) {
            if (action.erase != null) {
                backups.erase(topicId("--erase", action.erase));
            } else if (action.audit) {
                backups.audit(backup);
            } else {
                backups.drop(Objects.requireNonNull(backup));
            }
        }
        return 0;
    }
}
