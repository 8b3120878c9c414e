package io.odradek.tools.cluster;

import io.odradek.log.io.NioDisk;
import io.odradek.tools.cli.BrokerOrControllerConnection;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.TablePrinter;
import io.odradek.tools.cli.Tool;
import java.nio.file.Path;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.Uuid;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code kafka-metadata-quorum.sh}: describes the controller quorum, and adds and removes voters. */
@Command(
        name = "kafka-metadata-quorum.sh",
        description = "Describe and change the controller quorum.",
        subcommands = {
            MetadataQuorumCommand.Describe.class,
            MetadataQuorumCommand.AddController.class,
            MetadataQuorumCommand.RemoveController.class
        })
public final class MetadataQuorumCommand extends Tool {

    @Mixin
    private final BrokerOrControllerConnection connection = new BrokerOrControllerConnection();

    public static void main(String[] args) {
        Launcher.runAndExit(new MetadataQuorumCommand(), args);
    }

    @Override
    public Integer call() {
        throw usage("A subcommand is required: describe, add-controller or remove-controller");
    }

    private Admin connect() {
        if (!connection.hasAddress()) {
            throw usage("one of the arguments --bootstrap-server --bootstrap-controller is required");
        }
        return connection.connect();
    }

    /** The {@code describe} subcommand. */
    @Command(name = "describe", description = "Show the quorum's members and their replication progress.")
    static final class Describe extends Tool {

        @ParentCommand
        @SuppressWarnings("NullAway.Init") // Injected before call().
        private MetadataQuorumCommand parent;

        @Option(names = "--status", description = "Show a summary of the quorum.")
        private boolean status;

        @Option(names = "--replication", description = "Show every replica of the metadata log.")
        private boolean replication;

        @Option(
                names = {"--human-readable", "-hr"},
                description = "With --replication: show ages instead of timestamps.")
        private boolean readable;

        @Override
        public Integer call() throws Exception {
            if (status && replication) {
                throw new CommandException(
                        "Only one of --status or --replication should be specified with describe sub-command");
            }
            if (readable && !replication) {
                throw new CommandException("The option --human-readable is only supported along with --replication");
            }
            if (!status && !replication) {
                throw new CommandException(
                        "One of --status or --replication must be specified with describe sub-command");
            }
            try (Admin admin = parent.connect()) {
                QuorumInfo quorum = admin.describeMetadataQuorum().quorumInfo().get();
                if (status) {
                    String clusterId = admin.describeCluster().clusterId().get();
                    QuorumText.status(clusterId, quorum).forEach(out()::println);
                } else {
                    TablePrinter.print(
                            out(),
                            QuorumText.REPLICATION_HEADERS,
                            QuorumText.replication(quorum, readable, System.currentTimeMillis()));
                }
                return 0;
            }
        }
    }

    /**
     * The {@code add-controller} subcommand. It must run on the new controller's host, because it reads that
     * controller's files.
     */
    @Command(
            name = "add-controller",
            description = "Add the controller that --command-config describes as a voter (KIP-853).")
    static final class AddController extends Tool {

        @ParentCommand
        @SuppressWarnings("NullAway.Init") // Injected before call().
        private MetadataQuorumCommand parent;

        @Option(names = "--dry-run", description = "Only show what would be done.")
        private boolean dryRun;

        @Override
        public Integer call() throws Exception {
            Path config = parent.connection
                    .commandConfig()
                    .orElseThrow(
                            () -> new CommandException(
                                    "You must supply the configuration file of the controller you are adding when using add-controller."));
            try (Admin admin = parent.connect()) {
                NewController added = NewController.read(new NioDisk(), config);
                if (dryRun) {
                    out().println("DRY RUN of adding " + added);
                    return 0;
                }
                admin.addRaftVoter(added.id(), added.directoryId(), Set.of(added.endpoint()))
                        .all()
                        .get();
                out().println("Added " + added);
                return 0;
            }
        }
    }

    /** The {@code remove-controller} subcommand. */
    @Command(name = "remove-controller", description = "Remove a controller from the voters (KIP-853).")
    static final class RemoveController extends Tool {

        @ParentCommand
        @SuppressWarnings("NullAway.Init") // Injected before call().
        private MetadataQuorumCommand parent;

        @Option(
                names = {"--controller-id", "-i"},
                required = true,
                paramLabel = "<id>",
                description = "The controller to remove.")
        private int id;

        @Option(
                names = {"--controller-directory-id", "-d"},
                required = true,
                paramLabel = "<uuid>",
                description = "The controller's directory id, as describe shows it.")
        @SuppressWarnings("NullAway.Init") // Required.
        private String directory;

        @Option(names = "--dry-run", description = "Only show what would be done.")
        private boolean dryRun;

        @Override
        public Integer call() throws Exception {
            if (id < 0) {
                throw new CommandException("Invalid negative --controller-id: " + id);
            }
            Uuid directoryId;
            try {
                directoryId = Uuid.fromString(directory);
            } catch (IllegalArgumentException e) {
                throw new CommandException("Failed to parse --controller-directory-id: " + e.getMessage(), e);
            }
            String what = " KRaft controller %d with directory id %s".formatted(id, directoryId);
            try (Admin admin = parent.connect()) {
                if (dryRun) {
                    out().println("DRY RUN of removing" + what);
                    return 0;
                }
                admin.removeRaftVoter(id, directoryId).all().get();
                out().println("Removed" + what);
                return 0;
            }
        }
    }
}
