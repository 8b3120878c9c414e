package io.odradek.it.mirror;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.ApiVersionsProbe;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.BackgroundProcess;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One Apache Kafka 0.11 broker with its ZooKeeper, and the command-line tools of that release. */
final class Kafka011Broker implements AutoCloseable {
    private static final Path JARS = Path.of("kafka-0.11/target/dependency").toAbsolutePath();

    private final int port = Ports.free();
    private final int zooKeeperPort = Ports.free();
    private final List<BackgroundProcess> processes = new ArrayList<>();
    private final String java;
    private final Path directory;

    Kafka011Broker(Path javaHome, Path directory) {
        assertTrue(Files.isDirectory(JARS), "No jars: run mvn -f integration-tests/kafka-0.11 package");
        this.java = javaHome.resolve("bin/java").toString();
        this.directory = directory;
    }

    void start() throws IOException {
        startProcess("org.apache.zookeeper.server.ZooKeeperServerMain", """
            dataDir=zookeeper
            clientPortAddress=127.0.0.1
            clientPort=%d
            """.formatted(zooKeeperPort));
        startProcess("kafka.Kafka", """
            broker.id=1
            listeners=PLAINTEXT://%s
            zookeeper.connect=%s
            zookeeper.connection.timeout.ms=60000
            log.dirs=old-data
            offsets.topic.replication.factor=1
            offsets.topic.num.partitions=3
            group.initial.rebalance.delay.ms=0
            authorizer.class.name=kafka.security.auth.SimpleAclAuthorizer
            super.users=User:ANONYMOUS
            """.formatted(bootstrap(), zooKeeper()));
        Await.until("Kafka 0.11 responds", Duration.ofMinutes(1), () -> ApiVersionsProbe.responds("127.0.0.1", port));
    }

    String bootstrap() {
        return "127.0.0.1:" + port;
    }

    String zooKeeper() {
        return "127.0.0.1:" + zooKeeperPort;
    }

    /** Takes a main class and its arguments, separated by spaces. */
    Command command(String commandLine) {
        return Command.of(java, line(commandLine).stream().skip(1).toArray(String[]::new));
    }

    private List<String> line(String commandLine) {
        return Stream.concat(
                        Stream.of(java, "-Xmx512m", "-XX:TieredStopAtLevel=1", "-cp", JARS + "/*"),
                        Stream.of(commandLine.split(" ")))
                .toList();
    }

    private void startProcess(String main, String settings) throws IOException {
        Files.writeString(directory.resolve(main + ".properties"), settings);
        processes.add(BackgroundProcess.start(
                line(main + " " + main + ".properties"), directory, Map.of(), directory.resolve(main + ".out")));
    }

    @Override
    public void close() {
        processes.reversed().forEach(BackgroundProcess::close);
    }
}
