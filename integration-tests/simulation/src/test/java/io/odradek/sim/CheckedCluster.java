package io.odradek.sim;

import static io.odradek.sim.CheckedWorld.MS;

import io.odradek.broker.app.BrokerCore;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.Uuids;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.sim.check.ClusterChecker.Violation;
import io.odradek.sim.check.ReplicaInspector;
import io.odradek.sim.client.IdempotentProducer;
import io.odradek.sim.client.LogReader;
import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.ShareGroupPlan;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.mixed.client.MixedPlan;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.HostPlan;
import io.odradek.sim.node.SimHost;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopic;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopicConfig;
import io.odradek.wire.message.CreateTopicsResponse;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceRequest.PartitionProduceData;
import io.odradek.wire.message.ProduceRequest.TopicProduceData;
import io.odradek.wire.message.ProduceResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Brokers 1 to 3 and three dedicated controllers in a {@link CheckedWorld}, and the steps that scenarios consist of. A step returns when its effect is
 * there, so the seed decides only latencies.
 */
final class CheckedCluster {
    static final List<Integer> BROKERS = List.of(1, 2, 3);
    static final SimPartition PARTITION = new SimPartition("t", 0);
    private static final List<Integer> CONTROLLERS = List.of(51, 52, 53);
    private static final int LOG_DIRS = 2;

    final CheckedWorld world;
    private final Map<String, String> configs = new HashMap<>(Map.of(
            "min.insync.replicas",
            "1",
            "log.journal.bytes",
            "65536",
            // A broker whose messages a script holds back stays the leader.
            "broker.suspect.timeout.ms",
            "9000"));
    private final SimClient operator;
    private int clients;

    private CheckedCluster(CheckedWorld world) {
        this.world = world;
        this.operator = client();
    }

    /**
     * Runs a script, which {@link #start starts} the cluster, and then the final checks.
     *
     * @throws AssertionError with a message that begins with the violated property
     */
    static void run(long seed, BugHooks bugs, MixedPlan mixed, Consumer<CheckedCluster> script) {
        var cluster = new CheckedCluster(new CheckedWorld(seed, bugs, mixed));
        try {
            script.accept(cluster);
            cluster.finish();
        } catch (RuntimeException e) {
            String property = e instanceof Violation violation ? violation.property() : "NoSurprises";
            throw new AssertionError(
                    "%s violated with -Dodradek.seed=%d: %s%n%s"
                            .formatted(property, seed, e.getMessage(), cluster.world.recentEvents()),
                    e);
        }
    }

    /** Sets a config of all nodes, before they start. */
    CheckedCluster with(String key, Object value) {
        configs.put(key, value.toString());
        return this;
    }

    /** Tiers every topic. Records are uploaded after 100 ms, and then deleted locally. */
    CheckedCluster withTiering() {
        configs.putAll(Map.of(
                "remote.log.storage.system.enable", "true",
                "remote.log.storage.default.enable", "true",
                "log.local.retention.ms", "0",
                "log.remote.copy.max.age.ms", "100",
                "log.retention.check.interval.ms", "100",
                "remote.log.manager.task.interval.ms", "100",
                "remote.log.cache.bytes", "40000",
                "remote.log.backup.interval.ms", "-1",
                "remote.log.delete.grace.ms", "1500"));
        world.checkTiering(configs, List.of(PARTITION));
        return this;
    }

    /** Starts the nodes, and creates {@link #PARTITION} with these replicas, of which the first leads. */
    void start(Integer... replicas) {
        Stream.concat(BROKERS.stream(), CONTROLLERS.stream()).forEach(id -> {
            boolean broker = BROKERS.contains(id);
            var plan = new HostPlan(
                    id, "c2ltdWxhdGVkLWNsdXN0ZQ", broker, !broker, CONTROLLERS, configs, 0, MS, 1, LOG_DIRS);
            world.hosts.add(new SimHost(world, plan, world.random.split()));
        });
        recover();
        createTopic(PARTITION.topic(), Map.of(), replicas);
    }

    // ------------------------------------------------------------------ state

    SimHost broker(int id) {
        return world.hosts.get(id - 1);
    }

    /** The active one comes first. */
    List<SimHost> controllers() {
        return world.hosts.stream()
                .filter(host -> host.plan().controller())
                .sorted(Comparator.comparing(
                        host -> host.controller() == null || !host.controller().active()))
                .toList();
    }

    ClusterImage image() {
        return ReplicaInspector.committed(world.hosts).orElseThrow();
    }

    PartitionImage partition(SimPartition at) {
        return image().topic(at.topic()).orElseThrow().partitions().get(at.partition());
    }

    /** The broker's open replicas of the topic. */
    Stream<PartitionAccess> replicas(int broker, String topic) {
        Stream.Builder<PartitionAccess> all = Stream.builder();
        ReplicaInspector.each(List.of(broker(broker)), (_, replica) -> all.add(replica));
        return all.build().filter(replica -> replica.topic().equals(topic));
    }

    /** Waits for a state of the broker's replica of {@link #PARTITION}. */
    void awaitReplica(int broker, String what, Predicate<PartitionAccess> reached) {
        world.await(
                "replica " + broker + " " + what,
                () -> replicas(broker, PARTITION.topic()).anyMatch(reached));
    }

    void awaitLeader(int broker) {
        awaitReplica(broker, "leads", replica -> replica.replica().isLeader());
    }

    // ------------------------------------------------------------------ clients

    SimClient client() {
        return new SimClient(100 + clients++, world.scheduler(), world.streams(), BROKERS, world.random.split());
    }

    /** Sends a request once. It must get a response. */
    <R extends Response> R call(int broker, Request request, int version, Class<R> type) {
        List<Response> responses = new ArrayList<>();
        operator.call(
                broker,
                request,
                version,
                responses::add,
                reason -> world.unexpected("the script", reason + ": " + request));
        world.await(request.apiKey() + " has a response", () -> !responses.isEmpty());
        return type.cast(responses.getFirst());
    }

    /** Repeats a request until it succeeds. */
    <R extends Response> R retry(int broker, Request request, int version, Class<R> type, ToIntFunction<R> errorCode) {
        for (long deadlineMs = world.nowMs() + 10_000; ; world.run(20)) {
            R response = call(broker, request, version, type);
            if (errorCode.applyAsInt(response) == 0) {
                return response;
            }
            if (world.nowMs() > deadlineMs) {
                throw new Violation(Convergence.class, request.apiKey() + " keeps failing: " + response);
            }
        }
    }

    /** Creates a topic with one partition, or restores one if the configs say so and there are no replicas. */
    void createTopic(String name, Map<String, String> topicConfigs, Integer... replicas) {
        var topic = new CreatableTopic(
                name,
                -1,
                (short) -1,
                replicas.length == 0 ? List.of() : List.of(new CreatableReplicaAssignment(0, List.of(replicas))),
                new TreeMap<>(topicConfigs)
                        .entrySet().stream()
                                .map(config -> new CreatableTopicConfig(config.getKey(), config.getValue()))
                                .toList());
        var request = CreateTopicsRequest.builder()
                .topics(List.of(topic))
                .timeoutMs(2_000)
                .build();
        retry(
                1,
                request,
                7,
                CreateTopicsResponse.class,
                response -> response.topics().getFirst().errorCode());
    }

    /** A request that writes {@code batch} with one record. */
    ProduceRequest.Builder produceRequest(SimPartition at, BatchBuilder batch, RecordId record) {
        batch.add(ShareGroupPlan.BEGIN_MS + world.nowMs(), null, record.bytes());
        var data = new PartitionProduceData(at.partition(), new ByteRecords(batch.build()));
        return ProduceRequest.builder()
                .timeoutMs(1_500)
                .topicData(List.of(new TopicProduceData(at.topic(), Uuids.ZERO, List.of(data))));
    }

    static short errorCode(ProduceResponse response) {
        return response.responses().getFirst().partitionResponses().getFirst().errorCode();
    }

    /** Starts to write one batch to {@link #PARTITION}. The producer retries until it is acknowledged. */
    IdempotentProducer send() {
        var producer = new IdempotentProducer(client(), world, List.of(PARTITION), 1, 40 * MS, 1_500);
        producer.begin();
        world.await("the producer has a batch", () -> !producer.isDone());
        producer.end();
        return producer;
    }

    /** Writes one batch, and lets the checkers see it committed. */
    void produce() {
        world.await("the batch is acknowledged", send()::isDone);
        world.run(CheckedWorld.POLL_MS);
    }

    // ------------------------------------------------------------------ faults

    void kill(int id) {
        broker(id).kill();
        world.await(
                "broker " + id + " is fenced",
                () -> Objects.requireNonNull(image().brokers().get(id)).fenced());
    }

    /** A controlled shutdown. */
    void stop(int id) {
        broker(id).stop();
        world.await("broker " + id + " has stopped", () -> !broker(id).isUp());
    }

    /** Starts a broker that is down. */
    void restart(int id) {
        broker(id).start();
        world.await("broker " + id + " is in service", () -> isInService(broker(id)));
    }

    /** The worst power cut: no unsynced write survives. */
    void cutPower(List<SimHost> victims) {
        victims.forEach(host -> host.disk().forgetUnsyncedWrites());
        victims.forEach(SimHost::cutPower);
    }

    /** Returns the active controller's id while the next unary request to it is in flight. Each opens a connection. */
    int awaitControllerRequest() {
        world.streams().delay(2 * MS, 3 * MS);
        SimHost controller = controllers().getFirst();
        int before = controller.connections();
        world.await("a request is sent to the controller", () -> controller.connections() > before);
        return controller.id();
    }

    /** Heals the network, starts every node, and waits until all replicas are in sync. */
    void recover() {
        world.streams().heal();
        world.hosts.forEach(SimHost::start);
        world.await(
                "every replica is in sync",
                () -> BROKERS.stream().allMatch(id -> isInService(broker(id))) && Convergence.reached(world.hosts));
    }

    private static boolean isInService(SimHost host) {
        BrokerCore broker = host.broker();
        return broker != null && broker.isInService();
    }

    /** Recovers, reads {@link #PARTITION}, and runs the final checks. */
    private void finish() {
        recover();
        var reader = new LogReader(client(), world, PARTITION);
        reader.begin();
        reader.finish();
        world.await("everything is read", reader::isDone);
        world.finish();
    }
}
