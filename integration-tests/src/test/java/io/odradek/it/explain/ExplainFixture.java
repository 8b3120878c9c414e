package io.odradek.it.explain;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.Ports;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.disk.FailingDisk;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.jspecify.annotations.Nullable;

/**
 * A three-node cluster with the means to inject faults and repair them between scenarios. Confined to the test thread.
 */
final class ExplainFixture implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final ProcessCluster cluster;
    private final Map<String, String> addresses = new HashMap<>();
    private final Deque<AutoCloseable> undo = new ArrayDeque<>();
    private final List<String> topics = new ArrayList<>();

    /**
     * @param autoLeaderRebalance the value of {@code auto.leader.rebalance.enable}
     */
    ExplainFixture(boolean autoLeaderRebalance) throws IOException {
        cluster = ProcessCluster.laidOut(
                ClusterSpec.combined("explain", 3)
                        .with("log.dirs", "{dir}/data,{dir}/more")
                        .with("metadata.log.dir", "{dir}/metadata")
                        .with(
                                "listener.security.protocol.map",
                                "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT,LOGIN:SASL_PLAINTEXT")
                        .with("inter.broker.listener.name", "INSIDE")
                        .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                        .with("allow.everyone.if.no.acl.found", "true")
                        .with("auto.create.topics.enable", "false")
                        .with("auto.leader.rebalance.enable", Boolean.toString(autoLeaderRebalance))
                        .with("offsets.topic.num.partitions", "3")
                        .with("transaction.state.log.num.partitions", "3")
                        .with("group.initial.rebalance.delay.ms", "0")
                        .with("share.coordinator.state.topic.num.partitions", "3")
                        .with("group.streams.initial.rebalance.delay.ms", "0")
                        .with("group.consumer.heartbeat.interval.ms", "500")
                        .with("group.consumer.min.heartbeat.interval.ms", "500")
                        .with("group.share.heartbeat.interval.ms", "500")
                        .with("group.share.min.heartbeat.interval.ms", "500")
                        .with("group.coordinator.state.max.bytes", "2000000")
                        .with("log.cleaner.backoff.ms", "500")
                        .with("quota.window.num", "2")
                        .with("replica.lag.time.max.ms", "6000")
                        .with("remote.log.storage.system.enable", "true")
                        .with("remote.log.storage.url", "{dir}/../store")
                        .with("remote.log.object.bytes", "500000")
                        .with("remote.log.manager.task.interval.ms", "500")
                        .with("remote.log.manager.task.retry.backoff.max.ms", "1000")
                        .withEnvironment(
                                "KAFKA_OPTS", "-XX:TieredStopAtLevel=1 -Dodradek.disk=" + FailingDisk.class.getName())
                        .withEnvironment("CLASSPATH", classes(FailingDisk.class)),
                Distribution.underTest());
        for (NodeProcess node : cluster.nodes()) {
            configure(node, Map.of());
        }
        cluster.format();
        cluster.nodes().forEach(NodeProcess::start);
    }

    private static String classes(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation().getPath();
    }

    ProcessCluster cluster() {
        return cluster;
    }

    Admin admin() {
        return cluster.admin();
    }

    /** The address that a node actually listens on. */
    String address(int node, String listener) {
        return addresses.computeIfAbsent(listener + node, _ -> "127.0.0.1:" + Ports.free());
    }

    private void configure(NodeProcess node, Map<String, String> advertised) throws IOException {
        configure(node, advertised, Map.of());
    }

    private void configure(NodeProcess node, Map<String, String> advertised, Map<String, String> changed)
            throws IOException {
        Map<String, String> settings = new TreeMap<>(node.config().properties());
        settings.putAll(changed);
        for (String name : List.of("INSIDE", "OUTSIDE", "LOGIN")) {
            String real = address(node.id(), name);
            settings.merge("listeners", "," + name + "://" + real, String::concat);
            settings.merge(
                    "advertised.listeners", "," + name + "://" + advertised.getOrDefault(name, real), String::concat);
        }
        settings.put("metrics.listener", address(node.id(), "metrics"));
        Files.write(
                node.config().file(),
                settings.entrySet().stream().map(Object::toString).toList());
    }

    /** Restarts a node with a different advertised address on one listener. */
    void advertise(int id, String listener, String address) throws IOException {
        restart(id, Map.of(listener, address), Map.of());
    }

    /** Restarts a node with these settings changed. */
    void restartWith(int id, Map<String, String> changed) throws IOException {
        restart(id, Map.of(), changed);
    }

    /** The directory that the nodes share as their object store. */
    Path store() {
        return cluster.node(1).config().dir().resolveSibling("store");
    }

    private void restart(int id, Map<String, String> advertised, Map<String, String> changed) throws IOException {
        NodeProcess node = cluster.node(id);
        node.stop(TIMEOUT);
        configure(node, advertised, changed);
        node.start();
        cluster.awaitWhole();
        onScenarioEnd(() -> {
            node.kill();
            configure(node, Map.of());
        });
    }

    /** A loopback port that the test holds until the scenario ends, and that refuses connections. */
    String refusingPort() throws IOException {
        Socket socket = new Socket();
        onScenarioEnd(socket);
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return "127.0.0.1:" + socket.getLocalPort();
    }

    /** A loopback port that accepts connections and never responds. */
    String silentPort() throws IOException {
        ServerSocket socket = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
        onScenarioEnd(socket);
        return "127.0.0.1:" + socket.getLocalPort();
    }

    /** Creates a topic that exists until the scenario ends; all partitions have these replicas. */
    void topic(String name, int partitions, int minIsr, Integer... replicas) throws Exception {
        topic(name, partitions, Map.of("min.insync.replicas", "" + minIsr), replicas);
    }

    void topic(String name, int partitions, Map<String, String> configs, Integer... replicas) throws Exception {
        var assignment = IntStream.range(0, partitions)
                .boxed()
                .collect(Collectors.toMap(index -> index, _ -> List.of(replicas)));
        try {
            admin().createTopics(List.of(new NewTopic(name, assignment).configs(configs)))
                    .all()
                    .get();
        } catch (ExecutionException e) {
            // The client retries after five seconds, although its first attempt may have succeeded.
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
        }
        topics.add(name);
        awaitIsr(name, replicas.length);
    }

    /** Deletes a topic that was created by other means when the scenario ends. */
    void adopt(String topic) {
        topics.add(topic);
    }

    void awaitIsr(String topic, int size) {
        cluster.awaitInSync(topic, size, TIMEOUT);
    }

    /** Injects a fault of {@link FailingDisk} into the log directory of partition 0. */
    void injectDiskFault(int node, String topic, String suffix, long value) throws IOException {
        Path marker = Files.writeString(Path.of(logDirectory(node, topic) + suffix), Long.toString(value));
        onScenarioEnd(() -> Files.deleteIfExists(marker));
    }

    /** The log directory of partition 0. */
    Path logDirectory(int node, String topic) {
        return Await.value(
                "the directory of " + topic,
                TIMEOUT,
                () -> Stream.of("data", "more")
                        .map(cluster.node(node).config().dir()::resolve)
                        .filter(one -> Files.exists(one.resolve(topic + "-0")))
                        .findAny());
    }

    void alter(ConfigResource.Type type, String name, String key, @Nullable String value) throws Exception {
        var operation = new AlterConfigOp(
                new ConfigEntry(key, value), value == null ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET);
        admin().incrementalAlterConfigs(Map.of(new ConfigResource(type, name), List.of(operation)))
                .all()
                .get();
    }

    /** Registers cleanup for the end of the scenario; actions run in reverse order. */
    void onScenarioEnd(AutoCloseable action) {
        undo.push(action);
    }

    /** Ends a scenario, and waits until the cluster is healthy. */
    void reset() throws Exception {
        undoAll();
        cluster.nodes().stream().filter(node -> !node.alive()).forEach(NodeProcess::start);
        cluster.awaitWhole();
        Await.until("the scenario's topics are deleted", TIMEOUT, () -> {
            topics.retainAll(admin().listTopics().names().get());
            admin().deleteTopics(topics).all().get();
            return topics.isEmpty();
        });
        awaitBalanced();
    }

    /** Waits until all replicas are in sync and the preferred replicas lead. */
    void awaitBalanced() {
        Await.until("all partitions are in sync and led by their preferred replica", TIMEOUT, () -> {
            admin().electLeaders(ElectionType.PREFERRED, null).partitions().get();
            Set<String> names = admin().listTopics(new ListTopicsOptions().listInternal(true))
                    .names()
                    .get();
            return admin().describeTopics(names).allTopicNames().get().values().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .allMatch(one -> one.isr().size() == one.replicas().size()
                            && one.replicas().getFirst().equals(one.leader()));
        });
    }

    private void undoAll() {
        try {
            while (!undo.isEmpty()) {
                undo.pop().close();
            }
        } catch (Exception e) {
            throw new AssertionError("failed to clean up after the scenario", e);
        }
    }

    @Override
    public void close() {
        try {
            undoAll();
        } finally {
            cluster.end();
        }
    }
}
