package io.odradek.sim;

import io.odradek.broker.app.BrokerCore;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.PartitionImage;
import io.odradek.sim.check.AcknowledgedIsKept;
import io.odradek.sim.check.ClusterChecker;
import io.odradek.sim.check.LogsAgree;
import io.odradek.sim.check.ReadsAgree;
import io.odradek.sim.check.WrittenOnceInOrder;
import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.IdempotentProducer;
import io.odradek.sim.client.LogReader;
import io.odradek.sim.client.RecordId;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.TopicAdmin;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.HostPlan;
import io.odradek.sim.node.SimHost;
import io.odradek.wire.message.IncrementalAlterConfigsRequest;
import io.odradek.wire.message.IncrementalAlterConfigsResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/** A simulated cluster of three combined nodes, or of another layout, with default configs, in which a test injects every fault explicitly. */
final class ScriptedCluster {
    private static final long MS = 1_000_000;

    /** How all nodes go down at once. */
    enum Shutdown {
        CLEAN_STOP,
        KILL,
        POWER_CUT
    }

    final SplittableRandom random;
    final FaultFreeWorld world;
    final List<SimHost> hosts = new ArrayList<>();
    private final List<ClusterChecker> checkers =
            List.of(new AcknowledgedIsKept(), new ReadsAgree(), new WrittenOnceInOrder(), new LogsAgree());
    private final List<Integer> brokers;
    private final Deque<SimClient> idleClients = new ArrayDeque<>();
    private int clients;

    final ClientHistory history = new ClientHistory() {
        @Override
        public void acknowledged(SimPartition at, RecordId first, int count, long offset) {
            checkers.forEach(checker -> checker.acknowledged(at, first, count, offset));
        }

        @Override
        public void read(SimPartition at, long offset, RecordId record) {
            checkers.forEach(checker -> checker.read(at, offset, record));
        }

        @Override
        public void unexpected(String client, String what) {
            throw new IllegalStateException(client + ": " + what);
        }
    };

    /** Returns once all nodes are in service. */
    ScriptedCluster(long seed, Map<String, String> settings, BugHooks bugs) {
        this(seed, settings, bugs, 3, 1);
    }

    /**
     * @param settings node configs, in whose values {@code {id}} stands for the node's id
     * @param brokerCount at least 3; the nodes after the third are only brokers
     */
    ScriptedCluster(long seed, Map<String, String> settings, BugHooks bugs, int brokerCount, int logDirs) {
        this(seed, settings, bugs, ZoneLayout.withoutRacks(brokerCount, false), logDirs);
    }

    ScriptedCluster(long seed, Map<String, String> settings, BugHooks bugs, ZoneLayout layout, int logDirs) {
        this.brokers = layout.brokers();
        this.random = new SplittableRandom(seed);
        this.world = new FaultFreeWorld(random, _ -> {}, bugs);
        var properties = new HashMap<>(Map.of(
                "min.insync.replicas",
                "2",
                "log.journal.bytes",
                "262144",
                "offsets.topic.num.partitions",
                "1",
                "transaction.state.log.num.partitions",
                "1"));
        properties.putAll(settings);
        for (int id : layout.nodes()) {
            var own = new HashMap<>(layout.properties(id));
            own.putAll(properties);
            own.replaceAll((_, value) -> value.replace("{id}", Integer.toString(id)));
            hosts.add(new SimHost(
                    world,
                    new HostPlan(
                            id,
                            "c2ltdWxhdGVkLWNhbG0tMQ",
                            brokers.contains(id),
                            layout.controllers().contains(id),
                            layout.controllers(),
                            own,
                            0,
                            MS,
                            Integer.parseInt(own.getOrDefault("num.network.threads", "1")),
                            logDirs),
                    random.split()));
        }
        hosts.forEach(SimHost::start);
        awaitInSync();
    }

    SimClient client() {
        return new SimClient(100 + clients++, world.scheduler(), world.streams(), brokers, random.split());
    }

    /** A client without a request in flight. {@link #release} makes it available again. */
    SimClient idleClient() {
        return idleClients.isEmpty() ? client() : idleClients.pop();
    }

    void release(SimClient client) {
        idleClients.push(client);
    }

    void createTopic(String name, int partitions, int replicas, Map<String, String> configs) {
        boolean[] created = {false};
        new TopicAdmin(client(), history).create(name, partitions, replicas, configs, () -> created[0] = true);
        await(name + " is created", 10_000, () -> created[0]);
        awaitInSync();
    }

    /** Retries until the change is acknowledged. */
    void setTopicConfig(String topic, String key, String value) {
        var resource = new IncrementalAlterConfigsRequest.AlterConfigsResource(
                (byte) ConfigResource.Type.TOPIC.code(),
                topic,
                List.of(new IncrementalAlterConfigsRequest.AlterableConfig(key, (byte) 0, value)));
        SimClient admin = client();
        boolean[] done = {false};
        for (int attempt = 0; attempt < 50 && !done[0]; attempt++) {
            admin.call(
                    admin.anyBroker(),
                    new IncrementalAlterConfigsRequest(List.of(resource), false),
                    1,
                    response -> done[0] |= ((IncrementalAlterConfigsResponse) response)
                                    .responses()
                                    .getFirst()
                                    .errorCode()
                            == 0,
                    _ -> {});
            run(300);
        }
        await(key + " is set", 0, () -> done[0]);
    }

    /** Produces with acks=all for {@code ms}, then waits until everything is acknowledged. */
    void produce(SimPartition at, long ms) {
        var producer = new IdempotentProducer(client(), history, List.of(at), 2, 40 * MS, 1_500);
        producer.begin();
        await("the producer sends a record", 15_000, () -> !producer.isDone());
        run(ms);
        producer.end();
        await("every write is acknowledged", 15_000, producer::isDone);
    }

    /** Reads the partition, and checks it against all acknowledgements and all running replicas. */
    void verify(SimPartition at) {
        verify(List.of(at));
    }

    void verify(List<SimPartition> partitions) {
        for (SimPartition at : partitions) {
            var reader = new LogReader(client(), history, at);
            reader.begin();
            reader.finish();
            await(at + " is read", 60_000, reader::isDone);
        }
        checkers.forEach(checker -> checker.finished(hosts));
    }

    PartitionImage partition(SimPartition at) {
        return LatestMetadata.of(hosts)
                .orElseThrow()
                .topic(at.topic())
                .orElseThrow()
                .partitions()
                .get(at.partition());
    }

    /** Waits for an active controller if there is none. */
    List<PartitionImage> partitions(String topic) {
        await("a controller is active", 15_000, () -> LatestMetadata.of(hosts).isPresent());
        return LatestMetadata.of(hosts).orElseThrow().topic(topic).orElseThrow().partitions();
    }

    /** The preferred leader comes first. */
    List<SimHost> replicas(SimPartition at) {
        return partition(at).replicas().stream().map(id -> hosts.get(id - 1)).toList();
    }

    void shutDown(Shutdown how) {
        hosts.forEach(
                switch (how) {
                    case CLEAN_STOP -> SimHost::stop;
                    case KILL -> SimHost::kill;
                    case POWER_CUT -> SimHost::cutPower;
                });
        await("all nodes are down", 60_000, () -> hosts.stream().noneMatch(SimHost::isUp));
    }

    void awaitInSync() {
        await(
                "every replica is in sync",
                60_000,
                () -> hosts.stream().allMatch(ScriptedCluster::serves) && Convergence.reached(hosts));
    }

    static boolean serves(SimHost host) {
        BrokerCore broker = host.broker();
        return host.plan().broker() ? broker != null && broker.isInService() : host.isUp();
    }

    long nowMs() {
        return world.scheduler().nowNanos() / MS;
    }

    void run(long ms) {
        world.scheduler().run(ms * MS);
    }

    void await(String what, long msMax, BooleanSupplier reached) {
        for (long waited = 0; !reached.getAsBoolean(); waited++) {
            if (waited > msMax) {
                throw new IllegalStateException("condition not met within %d ms: %s; %s"
                        .formatted(msMax, what, Convergence.describePending(hosts)));
            }
            run(1);
        }
    }
}
