package io.odradek.it.chaos;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.ContainerNetwork;
import io.odradek.it.chaos.environment.ChaosEnvironment;
import io.odradek.it.chaos.environment.ChaosNode;
import io.odradek.it.chaos.environment.FaultCapability;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.utility.DockerImageName;

/**
 * Runs the nodes as containers of the project's image, started by Testcontainers. Clients reach them through published
 * ports on Docker's default network. Nodes reach each other by name on a second network, from which an isolated node is
 * disconnected; disconnecting the first would remove the published ports.
 */
final class TestcontainersEnvironment implements ChaosEnvironment {
    private static final Duration START = Duration.ofMinutes(2);

    private final Network peers = Network.newNetwork();
    private final List<TestcontainersNode> nodes = new ArrayList<>();
    private final String bootstrap;
    private final String image;
    private final Path directory;

    TestcontainersEnvironment(int count, String image, Path directory) {
        this.image = image;
        this.directory = directory;
        List<Integer> ports =
                IntStream.range(0, count).mapToObj(_ -> Ports.free()).toList();
        bootstrap = ports.stream().map(p -> "localhost:" + p).collect(Collectors.joining(","));
        String voters = IntStream.rangeClosed(1, count)
                .mapToObj(n -> n + "@" + alias(n) + ":9093")
                .collect(Collectors.joining(","));
        try {
            Files.createDirectories(directory);
            for (int id = 1; id <= count; id++) {
                var node = new TestcontainersNode(
                        id,
                        container(id, ports.get(id - 1), voters),
                        directory.resolve("node-" + id + ".log").toString());
                nodes.add(node);
                node.container().start();
                connect(node);
            }
            awaitAllBrokers();
        } catch (IOException e) {
            close();
            throw new UncheckedIOException(e);
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private static String alias(int id) {
        return "peer-" + id;
    }

    private GenericContainer<?> container(int id, int port, String voters) {
        var container = new GenericContainer<>(DockerImageName.parse(image));
        container.setPortBindings(List.of(port + ":9092"));
        return container
                .withEnv("CLUSTER_ID", "5L6g3nShT-eMCtK--X86sw")
                .withEnv("KAFKA_NODE_ID", Integer.toString(id))
                .withEnv("KAFKA_PROCESS_ROLES", "broker,controller")
                .withEnv("KAFKA_CONTROLLER_QUORUM_VOTERS", voters)
                .withEnv("KAFKA_LISTENERS", "CLIENTS://:9092,CONTROLLER://:9093,PEERS://:19092")
                .withEnv(
                        "KAFKA_ADVERTISED_LISTENERS",
                        "CLIENTS://localhost:%d,PEERS://%s:19092".formatted(port, alias(id)))
                .withEnv(
                        "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP",
                        "CLIENTS:PLAINTEXT,CONTROLLER:PLAINTEXT,PEERS:PLAINTEXT")
                .withEnv("KAFKA_INTER_BROKER_LISTENER_NAME", "PEERS")
                .withEnv("KAFKA_CONTROLLER_LISTENER_NAMES", "CONTROLLER");
    }

    private void connect(TestcontainersNode node) {
        node.container()
                .getDockerClient()
                .connectToNetworkCmd()
                .withContainerId(node.containerId())
                .withNetworkId(peers.getId())
                .withContainerNetwork(new ContainerNetwork().withAliases(alias(node.id())))
                .exec();
    }

    private void disconnect(TestcontainersNode node) {
        node.container()
                .getDockerClient()
                .disconnectFromNetworkCmd()
                .withContainerId(node.containerId())
                .withNetworkId(peers.getId())
                .exec();
    }

    private void awaitAllBrokers() {
        try (Admin admin = Admin.create(client(Map.of()))) {
            Await.until(
                    "the cluster has " + nodes.size() + " nodes",
                    START,
                    () -> admin.describeCluster().nodes().get().size() == nodes.size());
        }
    }

    @Override
    public List<ChaosNode> nodes() {
        return List.copyOf(nodes);
    }

    @Override
    public Set<FaultCapability> capabilities() {
        return EnumSet.of(FaultCapability.PROCESS, FaultCapability.ISOLATION);
    }

    @Override
    public List<String> limitations() {
        return List.of(
                "containers: no single-link faults, no disk faults, and data that was not fsynced survives a kill");
    }

    @Override
    public Map<String, Object> client(Map<String, ?> more) {
        var properties = new HashMap<String, Object>(more);
        properties.put("bootstrap.servers", bootstrap);
        return properties;
    }

    @Override
    public String description() {
        return "%d containers of %s, managed by Testcontainers".formatted(nodes.size(), image);
    }

    @Override
    public void isolate(int node) {
        disconnect(nodes.get(node - 1));
    }

    @Override
    public void rejoin(int node) {
        try {
            disconnect(nodes.get(node - 1));
        } catch (DockerException alreadyDisconnected) {
            // The node is already disconnected.
        }
        connect(nodes.get(node - 1));
    }

    @Override
    public void dropTraffic(int node, int from) {
        throw unsupported("single links");
    }

    @Override
    public void restoreTraffic(int node, int from) {
        throw unsupported("single links");
    }

    @Override
    public void fillDisk(int node) {
        throw unsupported("disks");
    }

    @Override
    public void freeDisk(int node) {
        throw unsupported("disks");
    }

    @Override
    public void hangDisk(int node) {
        throw unsupported("disks");
    }

    @Override
    public void slowDisk(int node) {
        throw unsupported("disks");
    }

    @Override
    public void unblockDisk(int node) {
        throw unsupported("disks");
    }

    @Override
    public void replaceDisk(int node) {
        throw unsupported("disks");
    }

    @Override
    public void backUpDisk(int node) {
        throw unsupported("disks");
    }

    @Override
    public void restoreDisk(int node) {
        throw unsupported("disks");
    }

    private static UnsupportedOperationException unsupported(String what) {
        return new UnsupportedOperationException("faults of " + what + " are not supported with containers");
    }

    @Override
    public void preserve() {
        for (TestcontainersNode node : nodes) {
            Command.of(
                            "docker",
                            "cp",
                            node.containerId() + ":/var/lib/kafka/data",
                            directory.resolve("node-" + node.id()).toString())
                    .run();
        }
    }

    @Override
    public void close() {
        for (TestcontainersNode node : nodes) {
            try {
                Files.writeString(Path.of(node.log()), node.container().getLogs());
            } catch (IOException | RuntimeException e) {
                System.err.println("failed to save the log of node " + node.id() + ": " + e);
            }
            node.container().stop();
        }
        peers.close();
    }
}
