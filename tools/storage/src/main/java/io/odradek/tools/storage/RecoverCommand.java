package io.odradek.tools.storage;

import io.odradek.log.io.NioDisk;
import io.odradek.tools.cli.Tool;
import io.odradek.tools.recovery.QuorumRecovery;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kafka-storage.sh recover}: replaces a controller quorum that has lost the disks of a majority. */
@Command(
        name = "recover",
        description = "Restore a lost controller quorum from a surviving controller, or from the brokers' directories."
                + " All nodes must be stopped.")
final class RecoverCommand extends Tool {

    @Option(
            names = {"-c", "--config"},
            required = true,
            paramLabel = "<server.properties>",
            description = "A node's configuration; give it once for each node on this machine.")
    private final List<Path> configs = new ArrayList<>();

    @Option(
            names = "--inventories",
            paramLabel = "<dir>",
            description = "For nodes on several machines: the directory to which --survey writes, and from which the"
                    + " inventories of all nodes are read.")
    private @Nullable Path inventories;

    @Option(names = "--survey", description = "First step: write this node's inventory, which all other nodes need.")
    private boolean survey;

    @Option(names = "--dry-run", description = "List what would and would not be recovered; change nothing.")
    private boolean dryRun;

    @Option(
            names = "--nodes",
            split = "\\s*,\\s*",
            splitSynopsisLabel = ",",
            paramLabel = "<id>",
            description = "The nodes that take part. Default: all voters and all brokers with replicas.")
    private final List<Integer> nodes = new ArrayList<>();

    @Option(
            names = "--adopt",
            split = "\\s*,\\s*",
            splitSynopsisLabel = ",",
            paramLabel = "<topic-id>",
            description = "Recover this topic although it looks deleted, or another topic has its name.")
    private final List<String> adopted = new ArrayList<>();

    @Option(
            names = {"-S", "--add-scram"},
            paramLabel = "<credential>",
            description = "A SCRAM user to add, as for format. With --inventories, give it with --survey on one node.")
    private final List<String> scram = new ArrayList<>();

    @Option(
            names = "--trust-metadata",
            description = "Use the surviving configs, ACLs and users as they are, although they may be outdated.")
    private boolean trustMetadata;

    @Option(names = "--accept-loss", description = "Continue even if acknowledged records or credentials may be lost.")
    private boolean acceptLoss;

    @Override
    public Integer call() {
        @Nullable Path directory = inventories;
        require(!survey || !dryRun, "--survey and --dry-run are separate steps: pass one at a time");
        require(!survey || directory != null, "--survey needs --inventories, the directory to write to");
        require(
                scram.isEmpty() || survey || directory == null,
                "With --inventories, give --add-scram with --survey on one node, so that all get the same credential");
        List<UUID> topics = adopted.stream().map(id -> topicId("--adopt", id)).toList();
        QuorumRecovery recovery = new QuorumRecovery(
                new NioDisk(),
                configs,
                scram.stream().map(ScramUserOption::parse).toList(),
                out());
        try {
            if (survey && directory != null) {
                recovery.survey(directory);
            } else {
                recovery.run(new QuorumRecovery.Options(directory, nodes, topics, trustMetadata, dryRun, acceptLoss));
            }
        } catch (IOException e) {
            throw FileFailures.explain(e);
        }
        return 0;
    }
}
