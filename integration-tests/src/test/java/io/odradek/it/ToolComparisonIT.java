package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.ToolOutput.Similarity;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs Apache Kafka's 4.4.0 admin tools and then ours through hundreds of cases on one cluster, each side with its own
 * topics, users and files. The outputs must match to the degree that {@code tool-situations.txt} specifies for each
 * case. Each side runs in a single {@link ToolRunner} process.
 */
@ExtendWith(LogTails.class)
@SideBySide
final class ToolComparisonIT {
    private static final Path JARS = Path.of(System.getProperty("it.kafkaTools", "kafka-tools/target/libs"));
    private static final Path RESOURCES = Path.of("src/test/resources");
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Pattern ARGUMENT = Pattern.compile("\\s+");
    private static final String AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    /** The main classes of each tool: Apache Kafka's, then ours. */
    private static final Map<String, List<String>> TOOLS = Map.ofEntries(
            tool("topics", "org.apache.kafka.tools.TopicCommand", "topics.TopicsCommand"),
            tool("configs", "org.apache.kafka.tools.ConfigCommand", "configs.ConfigsCommand"),
            tool("features", "org.apache.kafka.tools.FeatureCommand", "storage.FeaturesCommand"),
            tool("election", "org.apache.kafka.tools.LeaderElectionCommand", "partitions.LeaderElectionCommand"),
            tool(
                    "reassign",
                    "org.apache.kafka.tools.reassign.ReassignPartitionsCommand",
                    "partitions.ReassignPartitionsCommand"),
            tool("quorum", "org.apache.kafka.tools.MetadataQuorumCommand", "cluster.MetadataQuorumCommand"),
            tool("storage", "kafka.tools.StorageTool", "storage.StorageCommand"),
            tool("acls", "org.apache.kafka.tools.AclCommand", "acls.AclsCommand"),
            tool("tokens", "org.apache.kafka.tools.DelegationTokenCommand", "tokens.DelegationTokensCommand"),
            tool("cluster", "org.apache.kafka.tools.ClusterTool", "cluster.ClusterCommand"),
            tool("transactions", "org.apache.kafka.tools.TransactionsCommand", "transactions.TransactionsCommand"),
            tool("reset", "org.apache.kafka.tools.StreamsResetter", "groups.ApplicationResetCommand"),
            tool("groups", "org.apache.kafka.tools.GroupsCommand", "groups.GroupsCommand"),
            tool("share", "org.apache.kafka.tools.consumer.group.ShareGroupCommand", "groups.ShareGroupsCommand"),
            tool("streams", "org.apache.kafka.tools.streams.StreamsGroupCommand", "groups.StreamsGroupsCommand"),
            tool(
                    "share-read",
                    "org.apache.kafka.tools.consumer.ConsoleShareConsumer",
                    "console.ConsoleShareConsumerCommand"),
            tool("share-perf", "org.apache.kafka.tools.ShareConsumerPerformance", "perf.ShareConsumerPerfCommand"),
            tool("dump-log", "org.apache.kafka.tools.DumpLogSegments", "log.DumpLogCommand"),
            tool("produce", "org.apache.kafka.tools.ProducerPerformance", "perf.ProducerPerfCommand"),
            tool("consume", "org.apache.kafka.tools.ConsumerPerformance", "perf.ConsumerPerfCommand"),
            tool("latency", "org.apache.kafka.tools.EndToEndLatency", "perf.EndToEndLatencyCommand"));

    /** The SASL listener's port without its last digit, which is the node id. */
    private final int portPrefix = Ports.freeTen();

    @TempDir
    Path directory;

    private static Map.Entry<String, List<String>> tool(String name, String apache, String ours) {
        return Map.entry(name, List.of(apache, "io.odradek.tools." + ours));
    }

    /** One test case: a line of the situations file. */
    private record Situation(String line, Similarity expected, boolean settle, String tool, String args) {
        static Situation parse(String line) {
            String[] parts = line.split("\\s+", 3);
            boolean settle = parts[0].equals("wait");
            return new Situation(
                    line,
                    settle ? Similarity.SAME : Similarity.valueOf(parts[0].toUpperCase(Locale.ROOT)),
                    settle,
                    parts[1],
                    parts.length < 3 ? "" : parts[2]);
        }
    }

    private static List<Situation> situations(String file) throws IOException {
        try (Stream<String> lines = Files.lines(RESOURCES.resolve(file))) {
            return lines.filter(l -> !l.isBlank() && !l.startsWith("#"))
                    .map(Situation::parse)
                    .toList();
        }
    }

    @Test
    void ourToolsMatchApacheKafkasOutput() throws IOException {
        List<Situation> situations = situations("tool-situations.txt");
        List<ToolOutput> theirs;
        List<ToolOutput> ours;
        var spec = ClusterSpec.combined("tool-words", 3)
                .with("authorizer.class.name", AUTHORIZER)
                .with("authorizer.audit.only", "true")
                .with(
                        "listeners",
                        "PLAINTEXT://127.0.0.1:{port},CONTROLLER://127.0.0.1:{controller},SHY://127.0.0.1:%d{node}"
                                .formatted(portPrefix))
                .with(
                        "advertised.listeners",
                        "PLAINTEXT://127.0.0.1:{port},SHY://127.0.0.1:%d{node}".formatted(portPrefix))
                .with("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SHY:SASL_PLAINTEXT")
                .with("inter.broker.listener.name", "PLAINTEXT")
                .with("listener.name.shy.sasl.enabled.mechanisms", "PLAIN")
                .with(
                        "listener.name.shy.plain.sasl.jaas.config",
                        "org.apache.kafka.common.security.plain.PlainLoginModule required user_anna=\"a\";")
                .with("delegation.token.secret.key", "secret");
        try (var cluster = ProcessCluster.start(spec)) {
            theirs = run(cluster, situations, 0, JARS + "/*");
            ours = run(cluster, situations, 1, cluster.distribution().home() + "/libs/*");
        }
        compare(situations, theirs, ours);
    }

    /** Uses one node, so that the groups of both sides have the same coordinator. */
    @Test
    void ourShareAndStreamsGroupToolsMatchApacheKafkasOutput() throws Exception {
        List<Situation> situations = situations("group-tool-situations.txt");
        List<List<ToolOutput>> outputs = new ArrayList<>();
        var spec = ClusterSpec.combined("group-tool-words", 1)
                .withFastCoordinators()
                .with("offsets.topic.replication.factor", "1")
                .with("share.coordinator.state.topic.replication.factor", "1")
                .with("share.coordinator.state.topic.min.isr", "1");
        try (var cluster = ProcessCluster.start(spec)) {
            List<String> jars = List.of(JARS + "/*", cluster.distribution().home() + "/libs/*");
            for (int side = 0; side < jars.size(); side++) {
                try (var _ = new ToolGroups(cluster.node(1).config().kafkaPort(), suffix(side))) {
                    outputs.add(run(cluster, situations, side, jars.get(side)));
                }
            }
        }
        compare(situations, outputs.getFirst(), outputs.getLast());
    }

    private static void compare(List<Situation> situations, List<ToolOutput> theirs, List<ToolOutput> ours) {
        assertEquals(situations.size(), theirs.size());
        assertEquals(situations.size(), ours.size());
        List<String> mismatches = new ArrayList<>();
        for (int i = 0; i < situations.size(); i++) {
            Similarity found = ToolOutput.similarity(theirs.get(i), ours.get(i));
            if (found.compareTo(situations.get(i).expected()) < 0) {
                mismatches.add("%s%n  matches only at level %s%n  Apache: %s%n  ours: %s"
                        .formatted(situations.get(i).line(), found, theirs.get(i), ours.get(i)));
            }
        }
        System.out.println(situations.size() + " situations, " + mismatches.size() + " mismatches");
        assertTrue(mismatches.isEmpty(), () -> String.join(System.lineSeparator(), mismatches));
    }

    private List<ToolOutput> run(ProcessCluster cluster, List<Situation> situations, int side, String jars)
            throws IOException {
        String suffix = suffix(side);
        Path files = Files.createDirectory(directory.resolve("files" + side));
        ToolFiles.write(files, suffix);
        List<String> lines = new ArrayList<>();
        for (Situation situation : situations) {
            String args = situation
                    .args()
                    .replace("$B", "--bootstrap-server " + cluster.bootstrap())
                    .replace(
                            "$S",
                            "--bootstrap-server 127.0.0.1:%d1 --command-config $D/anna.properties"
                                    .formatted(portPrefix))
                    .replace("$D", files.toString())
                    .replace("@", suffix)
                    .strip();
            lines.add((situation.settle() ? "?" : "")
                    + Objects.requireNonNull(TOOLS.get(situation.tool()), situation.line())
                            .get(side));
            lines.add(ARGUMENT.matcher(args).replaceAll("\u001f"));
        }
        Path in = Files.write(directory.resolve("in" + side), lines);
        Path out = directory.resolve("out" + side);
        Command.java(List.of(jars, classes()), ToolRunner.class.getName(), in.toString(), out.toString())
                .environment(Map.of("JAVA_TOOL_OPTIONS", "-Dorg.apache.logging.log4j.level=OFF"))
                .within(TIMEOUT)
                .run()
                .ok();
        return ToolOutput.read(Files.readString(out), suffix, files.toString());
    }

    /**
     * The name suffix of one side. Both have the same length, so that columns are equally wide, and no other name ends
     * in them.
     */
    private static String suffix(int side) {
        return side == 0 ? "zA" : "zO";
    }

    private static String classes() {
        var source = ToolRunner.class.getProtectionDomain().getCodeSource();
        return Path.of(URI.create(source.getLocation().toString())).toString();
    }
}
