package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Command.Result;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeConfig;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests what a user sees after starting a node incorrectly: one sentence, possibly a command to paste, exit status 1,
 * and no stack trace.
 */
@ExtendWith(LogTails.class)
@SideBySide
final class StartErrorsIT {
    private static final Distribution DIST = Distribution.underTest();

    @BeforeEach
    void skipForApacheKafka() {
        assumeTrue(DIST.isOdradek());
    }

    @Test
    void busyPortIsNamed() throws IOException {
        try (var cluster = ProcessCluster.formatted(ClusterSpec.combined("busy", 1), DIST);
                var taken = new ServerSocket()) {
            NodeConfig node = cluster.node(1).config();
            taken.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), node.kafkaPort()));
            assertOneSentence(serve(node.file()), String.valueOf(node.kafkaPort()));
        }
    }

    @Test
    void busyControllerPortIsNamed() throws IOException {
        try (var cluster = ProcessCluster.formatted(ClusterSpec.combined("busy-c", 1), DIST);
                var taken = new ServerSocket()) {
            NodeConfig node = cluster.node(1).config();
            taken.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), node.controllerPort()));
            assertOneSentence(serve(node.file()), String.valueOf(node.controllerPort()));
        }
    }

    @Test
    void badValueNamesKeyAndValue() {
        var spec = ClusterSpec.combined("bad-value", 1).with("min.insync.replicas", "many");
        try (var cluster = ProcessCluster.laidOut(spec, DIST)) {
            assertOneSentence(serve(cluster.node(1).config().file()), "min.insync.replicas", "many");
        }
    }

    @Test
    void interBrokerUserThatIsNotTheNodePrincipalIsNamed() {
        var spec = ClusterSpec.combined("other-user", 2)
                .with("node.principal", "User:node-{id}")
                .with("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT")
                .with("sasl.enabled.mechanisms", "PLAIN")
                .with("sasl.mechanism.inter.broker.protocol", "PLAIN")
                .with("sasl.mechanism.controller.protocol", "PLAIN")
                .with("listener.name.controller.plain.sasl.jaas.config", plainLogin("node-{node}"))
                .with("listener.name.plaintext.plain.sasl.jaas.config", plainLogin("broker"));
        try (var cluster = ProcessCluster.formatted(spec, DIST)) {
            assertOneSentence(serve(cluster.node(1).config().file()), "node.principal", "User:node-1", "PLAINTEXT");
        }
    }

    @Test
    void aRaisedMinIsrThatHasNoEffectIsNamed() throws IOException {
        var spec = ClusterSpec.combined("raised-min-isr", 1).with("min.insync.replicas", "1");
        try (var cluster = ProcessCluster.start(spec, DIST)) {
            NodeProcess node = cluster.node(1);
            assertFalse(explain(node).contains("min-isr-overridden"));
            node.kill();

            Files.writeString(node.config().file(), "\nmin.insync.replicas=2\n", StandardOpenOption.APPEND);
            node.start();
            node.awaitLog("has min.insync.replicas=2, but the cluster's dynamic default of 1 applies");
            String findings = explain(node);
            assertTrue(findings.contains("OK min-isr-overridden"), findings);
        }
    }

    private static String explain(NodeProcess node) {
        return Command.script(
                        DIST,
                        "kafka-explain.sh",
                        "--bootstrap-server",
                        node.config().kafkaAddress(),
                        "--sample-ms",
                        "500")
                .run()
                .out();
    }

    private static String plainLogin(String user) {
        return "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"%1$s\" password=\"p\" user_%1$s=\"p\";"
                .formatted(user);
    }

    @Test
    void missingFileIsNamed() {
        assertOneSentence(serve(Path.of("/nowhere/server.properties")), "/nowhere/server.properties");
    }

    @Test
    void nodeOfAnotherClusterIsRejected() {
        var spec = ClusterSpec.separate("wrong-cluster", 2, 1);
        try (var cluster = ProcessCluster.laidOut(spec, DIST)) {
            cluster.node(101).format(cluster.clusterId());
            cluster.node(1).format(cluster.clusterId());
            NodeProcess foreignNode = cluster.node(2);
            String other = Command.script(DIST, "kafka-storage.sh", "random-uuid")
                    .run()
                    .ok()
                    .strip();
            foreignNode.format(other);
            cluster.node(101).start();
            cluster.node(1).start();
            cluster.awaitBrokers(1);
            assertOneSentence(serve(foreignNode.config().file()), other, cluster.clusterId());
        }
    }

    @Test
    void formattingAgainForAnotherClusterIsRejected() {
        try (var cluster = ProcessCluster.formatted(ClusterSpec.combined("twice", 1), DIST)) {
            NodeConfig node = cluster.node(1).config();
            Result again = format(node.file(), cluster.clusterId());
            assertOneSentence(again, "already formatted");
            Result ignoring = Command.script(
                            DIST,
                            "kafka-storage.sh",
                            "format",
                            "-g",
                            "-t",
                            "5L6g3nShT-eMCtK--X86sw",
                            "-c",
                            node.file().toString())
                    .run();
            assertOneSentence(ignoring, "5L6g3nShT-eMCtK--X86sw", cluster.clusterId());
        }
    }

    @Test
    void directoryThatCannotBeCreatedIsNamed() throws IOException {
        Path file = Files.createTempFile("odradek", ".not-a-folder");
        try {
            String dir = file.resolve("data").toString();
            var spec = ClusterSpec.combined("unwritable", 1).with("log.dirs", dir);
            try (var cluster = ProcessCluster.laidOut(spec, DIST)) {
                Path properties = cluster.node(1).config().file();
                assertOneSentence(format(properties, cluster.clusterId()), dir);
                assertOneSentence(serve(properties), dir);
            }
        } finally {
            Files.delete(file);
        }
    }

    @Test
    void directoryOfARunningNodeIsLocked() throws IOException {
        try (var cluster = ProcessCluster.start(ClusterSpec.combined("locked", 1), DIST)) {
            NodeConfig node = cluster.node(1).config();
            Path moved = node.dir().resolve("second.properties");
            int port = Ports.free();
            Files.writeString(
                    moved,
                    Files.readString(node.file())
                            .replace(":" + node.kafkaPort(), ":" + port)
                            .replace(":" + node.controllerPort(), ":" + Ports.free()));
            assertOneSentence(serve(moved), node.dataDir().toString());
        }
    }

    private static Result serve(Path properties) {
        return Command.script(DIST, "kafka-server-start.sh", properties.toString())
                .within(ProcessCluster.START_DEADLINE)
                .run();
    }

    private static Result format(Path properties, String clusterId) {
        return Command.script(DIST, "kafka-storage.sh", "format", "-t", clusterId, "-c", properties.toString())
                .run();
    }

    private static void assertOneSentence(Result result, String... mustName) {
        assertEquals(1, result.status(), result::toString);
        for (String name : mustName) {
            assertTrue(result.all().contains(name), () -> "no '" + name + "' in: " + result);
        }
        String output = LoadWarnings.removeFrom(result.all());
        assertFalse(output.lines().anyMatch(l -> l.matches("\\s+at .*|.*Exception.*")), result::toString);
        List<String> sentences = result.err()
                .strip()
                .lines()
                .filter(l -> !l.contains("/kafka-storage.sh "))
                .toList();
        assertEquals(1, sentences.size(), result::toString);
    }
}
