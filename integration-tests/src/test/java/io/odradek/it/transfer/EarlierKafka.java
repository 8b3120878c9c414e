package io.odradek.it.transfer;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.BackgroundProcess;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs an Apache Kafka release before 4.0 on the node directories of a test cluster, with the {@code java} on the PATH.
 */
public final class EarlierKafka implements AutoCloseable {

    private final Path libs;
    private final ProcessCluster cluster;
    private final List<BackgroundProcess> brokers = new ArrayList<>();
    private @Nullable BackgroundProcess zooKeeper;

    public EarlierKafka(String version, ProcessCluster cluster) {
        this.libs = Path.of("kafka-earlier/target", version).toAbsolutePath();
        this.cluster = cluster;
        assertTrue(
                Files.isDirectory(libs),
                "Run mvn -f integration-tests/kafka-earlier -Dkafka.version=" + version + " package");
    }

    /** Starts ZooKeeper, configures the nodes as its brokers, and returns its address. */
    public String withZooKeeper() throws IOException {
        Path home = cluster.node(1).config().dir().resolveSibling("zookeeper");
        int port = Ports.free();
        Path config = Files.writeString(
                Files.createDirectories(home).resolve("zoo.cfg"),
                "dataDir=%s\nclientPortAddress=127.0.0.1\nclientPort=%d\nadmin.enableServer=false\nforceSync=no\n"
                        .formatted(home, port));
        zooKeeper = BackgroundProcess.start(
                java("org.apache.zookeeper.server.ZooKeeperServerMain", config.toString()),
                home,
                Map.of(),
                home.resolve("log"));
        for (NodeProcess node : cluster.nodes()) {
            Files.writeString(
                    node.config().file(),
                    Files.readString(node.config().file())
                                    .replaceAll("(?m)^(process.roles|controller\\.|authorizer).*\n|,CONTROLLER:.*", "")
                                    .replace("node.id", "broker.id")
                            + "authorizer.class.name=kafka.security.authorizer.AclAuthorizer\nzookeeper.connect=127.0.0.1:"
                            + port + "\n");
        }
        return "127.0.0.1:" + port;
    }

    private List<String> java(String... arguments) {
        return Stream.concat(
                        Stream.of(
                                "java",
                                "-Xmx512m",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-Dzookeeper.jmx.log4j.disable=true",
                                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                                "-cp",
                                libs + "/*"),
                        Stream.of(arguments))
                .toList();
    }

    String tool(String... arguments) {
        return Command.of("env", java(arguments).toArray(String[]::new)).run().ok();
    }

    public void start() {
        for (NodeProcess node : cluster.nodes()) {
            brokers.add(launch(node));
        }
        TransferSteps.awaitInSync(cluster);
    }

    private BackgroundProcess launch(NodeProcess node) {
        return BackgroundProcess.start(
                java("kafka.Kafka", node.config().file().toString()),
                node.config().dir(),
                Map.of(),
                node.logFile());
    }

    /** kill -9. */
    public void kill(NodeProcess node) throws InterruptedException {
        brokers.get(cluster.nodes().indexOf(node)).kill();
    }

    /** Starts a broker that was killed. ZooKeeper must have ended its session. */
    public void start(NodeProcess node) {
        brokers.set(cluster.nodes().indexOf(node), launch(node)).close();
    }

    /** Stops the nodes one at a time, dedicated controllers last. */
    void stop() {
        brokers.reversed().forEach(BackgroundProcess::close);
        brokers.clear();
    }

    @Override
    public void close() {
        stop();
        if (zooKeeper != null) {
            zooKeeper.close();
        }
    }
}
