package io.odradek.it.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.ToolCall;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.tools.roll.RollingRestartCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs {@code kafka-rolling-restart.sh} on the test's node processes. The restart command only writes a marker file,
 * and the test then restarts the node.
 */
final class Roll {
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    interface Restart {
        void of(NodeProcess node) throws Exception;
    }

    private Roll() {}

    /** Returns the nodes in the order of their restarts. */
    static List<Integer> through(ProcessCluster cluster, Restart restart, String... options) throws Exception {
        Path note = cluster.node(1).config().dir().resolveSibling("restart");
        String command =
                "note='%s'; echo \"$NODE_ID $NODE_HOST $NODE_ROLES\" > \"$note.new\" && mv \"$note.new\" \"$note\""
                        .formatted(note.toString().replace("'", "'\\''"));
        var call = new ToolCall(
                new RollingRestartCommand(),
                cluster,
                Stream.concat(Stream.of("--command", command, "--timeout-seconds", "180"), Stream.of(options))
                        .toArray(String[]::new));
        List<Integer> order = new ArrayList<>();
        while (true) {
            Await.until("the next node's turn", PATIENCE, () -> Files.exists(note) || call.isDone());
            if (call.isDone()) {
                System.out.print(call.result().ok());
                return order;
            }
            String[] told = Files.readString(note).strip().split(" ");
            Files.delete(note);
            NodeProcess node = cluster.node(Integer.parseInt(told[0]));
            assertEquals(node.config().site().host(), told[1]);
            assertEquals(node.config().properties().get("process.roles"), told[2]);
            order.add(node.id());
            restart.of(node);
        }
    }
}
