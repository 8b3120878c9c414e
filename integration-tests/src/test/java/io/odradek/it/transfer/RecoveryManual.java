package io.odradek.it.transfer;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * Runs the commands of docs/operate/recovery.md, or of another page, in a shell. Each node's directory stands for a machine, and their parent for a
 * machine that has all nodes.
 */
final class RecoveryManual {
    private final ProcessCluster cluster;
    private final String page;
    private final Path home;

    RecoveryManual(ProcessCluster cluster) throws IOException {
        this(cluster, "recovery.md");
    }

    RecoveryManual(ProcessCluster cluster, String pageName) throws IOException {
        this.page = Files.readString(Path.of("../docs/operate", pageName));
        this.cluster = cluster;
        this.home =
                Objects.requireNonNull(cluster.nodes().getFirst().config().dir().getParent());
        Path bin = Objects.requireNonNull(
                cluster.distribution().script("kafka-storage.sh").getParent());
        Files.createSymbolicLink(home.resolve("bin"), bin);
        for (NodeProcess node : cluster.nodes()) {
            Files.createSymbolicLink(node.config().dir().resolve("bin"), bin);
            Files.createSymbolicLink(
                    home.resolve("n" + node.id() + ".properties"), node.config().file());
        }
    }

    static Path metadataDir(NodeProcess node) {
        return node.config().dir().resolve("meta");
    }

    /** The commands between a heading and the next one, with this cluster's address and paths. */
    List<String> commands(String heading) {
        List<String> commands = page.lines()
                .dropWhile(line -> !line.endsWith("# " + heading))
                .skip(1)
                .takeWhile(line -> !line.startsWith("#"))
                .filter(line -> line.startsWith("$ "))
                .map(line -> line.substring(2)
                        .replace("localhost:9092", cluster.bootstrap())
                        .replace("/tmp/odradek/n3", home.resolve("node-3/meta").toString()))
                .toList();
        assertFalse(commands.isEmpty(), heading);
        return commands;
    }

    /** Returns the output; fails unless the command succeeds. */
    String run(String command) {
        return run(home, command);
    }

    String run(NodeProcess machine, String command) {
        return run(machine.config().dir(), command);
    }

    private String run(Path directory, String command) {
        String output = Command.of("bash", "-c", "cd \"$0\" && " + command, directory.toString())
                .run()
                .ok();
        System.out.println("$ " + command + "\n" + output);
        return output;
    }

    /** Starts the command as the only process of its shell, so that a signal reaches it. */
    Process start(NodeProcess machine, String command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", "exec " + command)
                .directory(machine.config().dir().toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        return builder.start();
    }

    /** Surveys the nodes, and copies every inventory to each of them. */
    void exchangeInventories(List<NodeProcess> nodes) {
        String survey = commands("Nodes on several machines").getFirst();
        nodes.parallelStream().forEach(node -> run(node, "rm -rf inventories && " + survey));
        for (NodeProcess from : nodes) {
            nodes.stream()
                    .filter(to -> to.id() != from.id())
                    .forEach(to -> run(
                            from,
                            "cp inventories/node-%d.recovery ../node-%d/inventories".formatted(from.id(), to.id())));
        }
    }
}
