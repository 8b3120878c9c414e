package io.odradek.tools.storage;

import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.log.io.NioDisk;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Tool;
import io.odradek.tools.restore.ClusterRestore;
import io.odradek.tools.restore.RestoreOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kafka-storage.sh restore}: builds a new cluster from the backups that tiered storage keeps in the bucket. */
@Command(
        name = "restore",
        description =
                "Build a new cluster from a backup in the object store. Run it instead of format, on empty directories.")
final class RestoreCommand extends Tool {

    @Option(
            names = {"-c", "--config"},
            required = true,
            paramLabel = "<server.properties>",
            description =
                    "A node's configuration, with the settings of the object store; give it once for each node on this machine.")
    private final List<Path> configs = new ArrayList<>();

    @Option(names = "--list", description = "List the clusters and backups in the object store.")
    private boolean list;

    @Option(
            names = {"-t", "--cluster-id"},
            paramLabel = "<uuid>",
            description = "The id of the new cluster, the same for all nodes; random-uuid generates one.")
    private @Nullable String clusterId;

    @Option(
            names = "--source",
            paramLabel = "<cluster>",
            description = "The cluster to restore, as --list shows it, or its cluster id. Needed if there are several.")
    private String source = "";

    @Option(
            names = "--backup",
            paramLabel = "<id>",
            description = "The backup to restore. Default: the newest complete one.")
    private @Nullable Long backup;

    @Option(
            names = "--brokers",
            split = "\\s*,\\s*",
            splitSynopsisLabel = ",",
            paramLabel = "<id>",
            description = "For nodes on several machines: all brokers of the new cluster.")
    private final List<Integer> brokers = new ArrayList<>();

    @Option(
            names = "--racks",
            split = "\\s*,\\s*",
            splitSynopsisLabel = ",",
            paramLabel = "<id=rack>",
            description =
                    "The racks of all brokers, over which the replicas are spread. Needed on several machines if the backup has min.insync.racks.")
    private final Map<Integer, String> racks = new TreeMap<>();

    @Option(
            names = "--controllers",
            split = "\\s*,\\s*",
            splitSynopsisLabel = ",",
            paramLabel = "<id@host:port>",
            description = "For nodes on several machines: the voters of a dynamic quorum.")
    private final List<String> controllers = new ArrayList<>();

    @Option(
            names = {"-S", "--add-scram"},
            paramLabel = "<credential>",
            description = "A SCRAM user to add, as for format; use the same values on all nodes.")
    private final List<String> scram = new ArrayList<>();

    @Option(
            names = "--allow-partial",
            description = "Accept a backup that lacks some objects, or in which transactions may be half visible.")
    private boolean allowPartial;

    @Option(names = "--without-secrets", description = "Leave out the backup's encrypted credentials and passwords.")
    private boolean withoutSecrets;

    @Option(
            names = "--without-authorizer",
            description = "Continue although a node would not enforce the backup's ACLs.")
    private boolean withoutAuthorizer;

    @Option(
            names = "--without-state",
            description = "Continue although compacted topics were not tiered, and come back empty.")
    private boolean withoutState;

    @Option(
            names = "--copy",
            description = "Copy all objects, so that the new cluster does not depend on the source's.")
    private boolean copy;

    @Option(
            names = "--take-over",
            description =
                    "Let the new cluster delete the source's objects and backups. The source must never run again.")
    private boolean takeOver;

    @Option(names = "--force", description = "With --take-over: do not check that the source has stopped.")
    private boolean force;

    @Option(names = "--join", description = "Restore a late node although others of the new cluster have been started.")
    private boolean join;

    @Option(names = "--dry-run", description = "Verify the backup and print the report; change nothing.")
    private boolean dryRun;

    @Override
    public Integer call() {
        @Nullable RestoreOptions options = list ? null : options();
        try (var restore = new ClusterRestore(new NioDisk(), configs, out())) {
            if (options == null) {
                restore.list();
            } else {
                restore.run(options);
            }
        } catch (IOException e) {
            throw FileFailures.explain(e);
        } catch (ObjectStoreException e) {
            throw new CommandException(String.valueOf(e.getMessage()), e);
        } catch (CompletionException e) {
            if (e.getCause() instanceof ObjectStoreException failure) {
                throw new CommandException(String.valueOf(failure.getMessage()), e);
            }
            throw e;
        }
        return 0;
    }

    private RestoreOptions options() {
        if (clusterId == null) {
            throw usage("Pass the new cluster's id with --cluster-id; kafka-storage.sh random-uuid generates one");
        }
        if (force && !takeOver) {
            throw usage("--force applies only to --take-over");
        }
        String id = clusterId.strip();
        FormatCommand.requireUsable(id);
        return new RestoreOptions(
                id,
                source,
                backup,
                brokers,
                racks,
                controllers,
                scram.stream().map(text -> ScramUserOption.parse(text, id)).toList(),
                allowPartial,
                withoutSecrets,
                withoutAuthorizer,
                withoutState,
                copy,
                takeOver,
                force,
                join,
                dryRun);
    }
}
