package io.odradek.tools.mirror;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.PropertyArguments;
import io.odradek.tools.mirror.compare.FindingKind;
import io.odradek.tools.mirror.read.ComparisonScope;
import io.odradek.tools.mirror.read.LegacyClientLauncher;
import io.odradek.tools.mirror.read.MirrorCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The command-line options that connect a mirror command to its source and target clusters, and select the topics and
 * groups.
 */
final class MirrorClusterOptions {
    @Option(
            names = "--source-bootstrap-server",
            required = true,
            paramLabel = "<host:port,...>",
            description = "Brokers of the source cluster.")
    private String sourceServer = "";

    @Option(
            names = "--target-bootstrap-server",
            required = true,
            paramLabel = "<host:port,...>",
            description = "Brokers of the target cluster.")
    private String targetServer = "";

    @Option(
            names = "--source-command-config",
            paramLabel = "<file>",
            description = "A properties file for the clients of the source.")
    private @Nullable Path sourceConfig;

    @Option(
            names = "--target-command-config",
            paramLabel = "<file>",
            description = "A properties file for the clients of the target.")
    private @Nullable Path targetConfig;

    @Option(
            names = "--topic",
            paramLabel = "<regex,...>",
            description = "Topics, by their names on the source. Default: all.")
    private List<String> topics = new ArrayList<>();

    @Option(
            names = "--group",
            paramLabel = "<regex,...>",
            description = "Groups. Default: all that have committed offsets in these topics.")
    private List<String> groups = new ArrayList<>();

    @Option(
            names = "--prefix",
            paramLabel = "<text>",
            description = "The topic name prefix that DefaultReplicationPolicy adds, such as 'A.'.")
    private String prefix = "";

    @Option(
            names = "--skip",
            split = ",",
            paramLabel = "<part>",
            description = "Do not compare: ${COMPLETION-CANDIDATES}.")
    private Set<ComparisonScope.Part> skipped = new HashSet<>();

    @Option(
            names = "--ignore-setting",
            split = "\\s*,\\s*",
            splitSynopsisLabel = ",",
            paramLabel = "<key>",
            description = "Topic configs that are allowed to differ.")
    private Set<String> ignoredSettings = new HashSet<>();

    @Option(
            names = "--allow",
            split = ",",
            paramLabel = "<kind>",
            description = "Differences to accept: duplicates, source-duplicates, appended, superseded.")
    private Set<FindingKind> allowed = new HashSet<>();

    @Option(
            names = "--isolation-level",
            paramLabel = "<level>",
            description = "read_committed (default), or read_uncommitted to include aborted records.")
    private IsolationLevel isolation = IsolationLevel.READ_COMMITTED;

    @Option(
            names = "--wait",
            paramLabel = "<seconds>",
            description = "How long to wait for the mirror to catch up and for transactions to complete. Default: 30.")
    private int waitSeconds = 30;

    @Option(
            names = "--threads",
            paramLabel = "<n>",
            description = "The number of partitions read in parallel. Default: 4.")
    private int threads = 4;

    @Option(
            names = "--work-dir",
            paramLabel = "<dir>",
            description = "Where to spill the record hashes of large partitions. Default: Java's temporary directory.")
    private @Nullable Path workDir;

    /** The work that a command does with the two clusters; returns its exit status. */
    interface Work {
        int run(MirrorCluster source, MirrorCluster target) throws InterruptedException, ExecutionException;
    }

    ComparisonScope scope(ComparisonScope.Depth depth) {
        for (FindingKind kind : allowed) {
            check(
                    kind.category() == FindingKind.Category.ALLOWABLE,
                    "--allow takes duplicates, source-duplicates, appended and superseded, not " + kind);
        }
        check(waitSeconds >= 0, "--wait must be 0 or more seconds");
        check(threads >= 1, "--threads must be 1 or more");
        check(
                groups.isEmpty() || !skipped.contains(ComparisonScope.Part.GROUPS),
                "--group and --skip groups contradict each other");
        check(
                workDir == null || (Files.isDirectory(workDir) && Files.isWritable(workDir)),
                "--work-dir " + workDir + " is not a writable directory");
        Path directory = workDir == null ? Path.of(System.getProperty("java.io.tmpdir")) : workDir;
        return new ComparisonScope(
                joined(topics),
                joined(groups),
                prefix,
                skipped,
                ignoredSettings,
                allowed,
                isolation,
                Duration.ofSeconds(waitSeconds),
                depth,
                threads,
                directory);
    }

    /**
     * Connects and runs the work. If either cluster has old brokers, reruns {@code command} on a client library that
     * supports them instead.
     */
    int run(Class<?> command, List<String> arguments, Work work) throws Exception {
        try (MirrorCluster source = side("the source", sourceServer, sourceConfig);
                MirrorCluster target = side("the target", targetServer, targetConfig)) {
            if (LegacyClientLauncher.isOldClient() || !(source.isOld() || target.isOld())) {
                // Compare broker addresses, not cluster ids: an import keeps the cluster id.
                check(
                        !prefix.isEmpty() || Collections.disjoint(brokers(source), brokers(target)),
                        "%s and %s lead to the same brokers; check both addresses and advertised.listeners"
                                .formatted(sourceServer, targetServer));
                return work.run(source, target);
            }
        }
        LegacyClientLauncher.rerun(command, arguments);
        throw new IllegalStateException("the rerun command did not exit the process");
    }

    private static List<String> brokers(MirrorCluster side) {
        return side.await("connect", side.admin().describeCluster().nodes()).stream()
                .map(node -> node.host() + ":" + node.port())
                .toList();
    }

    private static MirrorCluster side(String name, String server, @Nullable Path config) {
        Properties properties = PropertyArguments.load(config);
        properties.setProperty("bootstrap.servers", server);
        return new MirrorCluster(name, properties);
    }

    private static @Nullable String joined(List<String> expressions) {
        return expressions.isEmpty() ? null : String.join(",", expressions);
    }

    private static void check(boolean condition, String errorMessage) {
        if (!condition) {
            throw new CommandException(errorMessage);
        }
    }
}
