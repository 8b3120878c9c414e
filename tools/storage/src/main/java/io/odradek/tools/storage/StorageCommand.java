package io.odradek.tools.storage;

import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.Tool;
import picocli.CommandLine.Command;

/** {@code kafka-storage.sh}: generates ids, and formats, inspects, imports, exports, recovers and restores a node's log directories. */
@Command(
        name = "kafka-storage.sh",
        description = "Generates ids; formats, imports, exports, recovers and restores a node's log directories.",
        subcommands = {
            InfoCommand.class,
            FormatCommand.class,
            ImportCommand.class,
            ExportCommand.class,
            RecoverCommand.class,
            RestoreCommand.class,
            BackupCommand.class,
            VersionMappingCommand.class,
            FeatureDependenciesCommand.class,
            RandomUuidCommand.class
        })
public final class StorageCommand extends Tool {

    public static void main(String[] args) {
        Launcher.runAndExit(new StorageCommand(), args);
    }

    @Override
    public Integer call() {
        throw usage("Specify a subcommand: info, format, import, export, recover, restore, backup, version-mapping,"
                + " feature-dependencies or random-uuid");
    }
}
