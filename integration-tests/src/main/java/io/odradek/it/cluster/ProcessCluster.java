package io.odradek.it.cluster;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TopicExistsException;

/**
 * A cluster of local processes. It formats, starts, kills and queries its nodes through the distribution's scripts,
 * signals and Apache Kafka's AdminClient. Confined to the test's thread.
 */
public final class ProcessCluster implements AutoCloseable {
    public static final Duration START_DEADLINE = Duration.ofMinutes(2);

    /** Short timeouts, so that one request to a frozen node does not use up the caller's whole deadline. */
    private static final Map<String, String> ADMIN_SETTINGS =
            Map.of("request.timeout.ms", "5000", "default.api.timeout.ms", "20000");

    private static final Set<ProcessCluster> open = new CopyOnWriteArraySet<>();

    private final ClusterSpec spec;
    private final Distribution dist;
    private final List<NodeProcess> nodes;
    private final Admin admin;
    private final String clusterId;

    private ProcessCluster(ClusterSpec spec, Distribution dist, List<NodeConfig> configs) {
        this.spec = spec;
        this.dist = dist;
        this.nodes = configs.stream().map(c -> new NodeProcess(dist, c, spec)).toList();
        this.clusterId = Uuid.randomUuid().toString();
        this.admin = Admin.create(client(ADMIN_SETTINGS));
    }

    /** Formats and starts a cluster of the distribution under test, and waits until all brokers are registered. */
    public static ProcessCluster start(ClusterSpec spec) {
        return start(spec, Distribution.underTest());
    }

    public static ProcessCluster start(ClusterSpec spec, Distribution dist) {
        var cluster = formatted(spec, dist);
        try {
            cluster.nodes.forEach(NodeProcess::start);
            cluster.awaitWhole();
            return cluster;
        } catch (RuntimeException | Error e) {
            cluster.printLogTails();
            cluster.end();
            throw e;
        }
    }

    /**
     * A cluster of combined nodes {@linkplain ClusterSpec#withFastCoordinators with fast coordinators}, which outlives
     * the test class: {@link #close} empties it for the next one. For tests that inject no fault.
     */
    public static ProcessCluster shared(int nodes) {
        ProcessCluster cluster = SharedClusters.lease(nodes);
        open.add(cluster);
        return cluster;
    }

    /** Formats the nodes without starting them. */
    public static ProcessCluster formatted(ClusterSpec spec, Distribution dist) {
        var cluster = laidOut(spec, dist);
        cluster.format();
        return cluster;
    }

    /** Formats the nodes of a cluster that was only {@link #laidOut}. */
    public void format() {
        switch (spec.quorum()) {
            case CONFIGURED, NAMED -> nodes.parallelStream().forEach(n -> n.format(clusterId));
            case INITIAL -> {
                String initial = nodes.stream()
                        .filter(n -> n.config().isController())
                        .map(n -> n.config().initialController())
                        .collect(Collectors.joining(","));
                nodes.parallelStream().forEach(n -> n.format(clusterId, "--initial-controllers", initial));
            }
            case STANDALONE -> {
                NodeProcess first = nodes.getFirst();
                nodes.parallelStream()
                        .forEach(n -> n.format(clusterId, n == first ? "--standalone" : "--no-initial-controllers"));
            }
        }
    }

    /** Deletes the log directory of a stopped node. */
    public static void wipe(NodeProcess node) {
        if (node.alive()) {
            throw new IllegalStateException("node " + node.id() + " is still running");
        }
        Directories.delete(node.config().dataDir());
    }

    /** Only writes the nodes' server.properties. */
    public static ProcessCluster laidOut(ClusterSpec spec, Distribution dist) {
        Path home = clearedHome(spec.name());
        // Delays the first retention check, because many tests write old timestamps and read the records back for
        // minutes.
        ClusterSpec withDefaults = dist.isOdradek() ? spec.withDefault("log.initial.task.delay.ms", "300000") : spec;
        var cluster = new ProcessCluster(withDefaults, dist, NodeConfig.createAll(withDefaults, home));
        open.add(cluster);
        return cluster;
    }

    /** Deletes what an earlier run left in the directory for {@code name}, and returns its path. */
    static Path clearedHome(String name) {
        Path home =
                Path.of(System.getProperty("it.work", "target/clusters"), name).toAbsolutePath();
        Directories.delete(home);
        return home;
    }

    /** All clusters that are not closed yet, for failure reports. */
    public static List<ProcessCluster> allOpen() {
        return List.copyOf(open);
    }

    public String name() {
        return spec.name();
    }

    public Distribution distribution() {
        return dist;
    }

    public String clusterId() {
        return clusterId;
    }

    public List<NodeProcess> nodes() {
        return nodes;
    }

    public List<NodeProcess> brokers() {
        return nodes.stream().filter(n -> n.config().isBroker()).toList();
    }

    public NodeProcess node(int id) {
        return nodes.stream()
                .filter(n -> n.id() == id)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no node " + id));
    }

    public String bootstrap() {
        return brokers().stream().map(n -> n.config().kafkaAddress()).collect(Collectors.joining(","));
    }

    /** One admin client for the cluster's lifetime; it survives node restarts. */
    public Admin admin() {
        return admin;
    }

    /** Client properties with this cluster's bootstrap servers, plus {@code more}. */
    public Map<String, Object> client(Map<String, ?> more) {
        var p = new HashMap<String, Object>(more);
        p.put("bootstrap.servers", bootstrap());
        return p;
    }

    /**
     * Waits until the cluster is ready: every broker has opened all its listeners, and lists all brokers. A client may ask any of them, so one
     * broker's list would not do.
     */
    public void awaitWhole() {
        awaitBrokers(spec.brokers());
        for (NodeProcess node : brokers().stream().filter(NodeProcess::started).toList()) {
            Await.until(
                    "node " + node.id() + " lists all brokers",
                    START_DEADLINE,
                    () -> ApiVersionsProbe.listedBrokers(
                                    node.config().site().host(), node.config().kafkaPort())
                            == spec.brokers());
        }
    }

    /** Waits until the started brokers respond and the cluster lists {@code count} brokers. */
    public void awaitBrokers(int count) {
        for (NodeProcess node : brokers().stream().filter(NodeProcess::started).toList()) {
            Await.until("node " + node.id() + " responds on its listeners", START_DEADLINE, () -> {
                checkAlive(node);
                return ApiVersionsProbe.responds(
                                node.config().site().host(), node.config().kafkaPort())
                        && node.hasOpenedHttpListeners();
            });
        }
        Await.until(
                "describeCluster lists " + count + " brokers",
                START_DEADLINE,
                () -> admin.describeCluster().nodes().get().size() == count);
    }

    public void createTopic(String topic, int partitions, int replicas, Map<String, String> config)
            throws InterruptedException, ExecutionException {
        var created = new NewTopic(topic, partitions, (short) replicas).configs(config);
        try {
            admin.createTopics(List.of(created)).all().get();
        } catch (ExecutionException e) {
            // The client retries after 5 s, by which time the first attempt may have created a large topic.
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw e;
            }
        }
        Await.until(
                "every partition of " + topic + " has a leader and " + replicas + " in sync", START_DEADLINE, () -> {
                    var found = partitions(topic);
                    return found.size() == partitions
                            && found.stream()
                                    .allMatch(p -> p.leader() != null && p.isr().size() == replicas);
                });
    }

    /** The partitions of a topic as some broker sees them; waits until that broker knows it. */
    public List<TopicPartitionInfo> partitions(String topic) {
        return Await.value("description of topic " + topic, START_DEADLINE, () -> {
            var described = admin.describeTopics(List.of(topic)).allTopicNames().get();
            return Optional.ofNullable(described.get(topic)).map(t -> t.partitions());
        });
    }

    /** The leader of each partition that has one. */
    public Map<Integer, Integer> leaders(String topic) {
        var leaders = new HashMap<Integer, Integer>();
        for (TopicPartitionInfo p : partitions(topic)) {
            if (p.leader() != null && !p.leader().isEmpty()) {
                leaders.put(p.partition(), p.leader().id());
            }
        }
        return leaders;
    }

    public NodeProcess leader(TopicPartition partition) {
        return Await.value(
                "leader of " + partition,
                START_DEADLINE,
                () -> Optional.ofNullable(leaders(partition.topic()).get(partition.partition()))
                        .map(this::node));
    }

    public void awaitInSync(String topic, int replicas, Duration deadline) {
        Await.until(
                "every partition of " + topic + " has " + replicas + " replicas in sync",
                deadline,
                () -> partitions(topic).stream().allMatch(p -> p.isr().size() == replicas));
    }

    /** Waits until the cluster is {@linkplain #awaitWhole ready}, and {@link #isInSync in sync}. */
    public void awaitInSync(Duration deadline) {
        awaitWhole();
        Await.until("all replicas are in sync", deadline, () -> isInSync(admin));
    }

    /** Whether every partition, also of the internal topics, has a leader and all its replicas in sync. */
    public static boolean isInSync(Admin admin) throws ExecutionException, InterruptedException {
        return allTopics(admin).stream()
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(partition -> partition.leader() != null
                        && partition.isr().size() == partition.replicas().size());
    }

    public static Collection<TopicDescription> allTopics(Admin admin) throws ExecutionException, InterruptedException {
        Set<String> names = admin.listTopics(new ListTopicsOptions().listInternal(true))
                .names()
                .get();
        return admin.describeTopics(names).allTopicNames().get().values();
    }

    /** The node that leads the metadata quorum. */
    public NodeProcess activeController() {
        return Await.value("an active controller", START_DEADLINE, () -> {
            int id = admin.describeMetadataQuorum().quorumInfo().get().leaderId();
            return nodes.stream().filter(n -> n.id() == id).findFirst();
        });
    }

    /** Sends kill -9 to every node before waiting for any of them. */
    public void killAll() {
        List<NodeProcess> alive = alive();
        alive.forEach(NodeProcess::killNow);
        alive.forEach(n -> n.waitForExit(Duration.ofSeconds(10)));
    }

    /** Begins the clean shutdown of every node before waiting for any of them. */
    public void stopAll(Duration deadline) {
        alive().stream().map(node -> node.beginStop(deadline)).toList().forEach(Runnable::run);
    }

    private List<NodeProcess> alive() {
        return nodes.stream().filter(NodeProcess::alive).toList();
    }

    public void printLogTails() {
        nodes.forEach(n -> System.out.println(n.logTail()));
    }

    /** Ends every node unless the cluster can be shared, and fails if any logged a blocked event loop or a buffer leak. */
    @Override
    public void close() {
        if (!SharedClusters.reset(this)) {
            end();
        }
        try {
            checkLogs();
        } catch (AssertionError e) {
            end();
            throw e;
        }
        open.remove(this);
    }

    private void checkLogs() {
        List<String> blocked = nodes.stream()
                .flatMap(n -> BlockedLoops.in(n.logFile()).stream())
                .toList();
        if (!blocked.isEmpty()) {
            throw new AssertionError("event loops were blocked:\n" + String.join("\n", blocked));
        }
        List<String> leaks = nodes.stream()
                .flatMap(n -> BufferLeaks.in(n.logFile()).stream())
                .toList();
        if (!leaks.isEmpty()) {
            throw new AssertionError("buffers were leaked:\n" + String.join("\n", leaks));
        }
    }

    /** Ends every node abruptly, without checking the logs. */
    public void end() {
        open.remove(this);
        alive().stream().map(NodeProcess::beginAbort).toList().forEach(Runnable::run);
        admin.close(Duration.ofSeconds(1));
    }

    private static void checkAlive(NodeProcess node) {
        if (!node.alive()) {
            // An Error, not an Exception: waiting longer cannot help.
            throw new AssertionError("node " + node.id() + " exited during startup\n" + node.logTail());
        }
    }
}
