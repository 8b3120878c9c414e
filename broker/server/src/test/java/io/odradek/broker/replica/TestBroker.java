package io.odradek.broker.replica;

import io.odradek.broker.api.data.DataApis;
import io.odradek.broker.metadata.ControlTransport;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.metadata.UsageTracker;
import io.odradek.broker.net.NetworkMetrics;
import io.odradek.broker.net.Shards;
import io.odradek.broker.net.SocketServer;
import io.odradek.broker.net.SocketServerSettings;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.net.peer.PeerClient;
import io.odradek.broker.replica.disk.LogDirThreads;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.rules.Durability;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.common.history.HistorySink;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.node.ConfiguredLogDirs;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.log.shard.Shard;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The data path of one broker, wired as in the server. */
final class TestBroker {
    private static final int SHARDS = 2;

    /** Small, so that a circular wait for request memory would show as a deadlock. */
    private static final long REQUEST_BYTES = 64_000;

    private final UUID incarnation = UUID.randomUUID();
    private final Shards loops = new Shards(SHARDS);
    private final ExecutorService io = Executors.newFixedThreadPool(4);
    private final MetadataView view = new MetadataView();
    private final FaultInjectingDisk disk = new FaultInjectingDisk();
    private final ReplicaManager replicas;
    private final SocketServer port;
    private final int bound;

    TestBroker(int id, Path directory, Durability durability, Map<String, String> settings, ControlTransport control)
            throws Exception {
        Files.createDirectories(directory);
        var given = new HashMap<>(settings);
        given.put("log.flush.policy", durability == Durability.SYNC ? "sync" : "page-cache");
        BrokerConfig config = BrokerConfig.of(given);
        List<Shard> shards = new ArrayList<>();
        for (int i = 0; i < SHARDS; i++) {
            shards.add(loops.shard(i));
        }
        var context = new ReplicaContext(
                disk,
                new PartitionShards(shards),
                loops.control(),
                new LogDirThreads(loops.control(), io),
                control,
                new PeerClient(loops, "broker-" + id),
                HistorySink.NONE,
                reason -> {
                    throw new AssertionError(reason);
                },
                null,
                new UsageTracker());
        replicas = ReplicaManager.start(
                context,
                ConfiguredLogDirs.of(directory, new UUID(id, 1)),
                ReplicaSettings.of(config, id, incarnation, "PLAINTEXT", new HostLimits(100, 1 << 30, 1 << 30)),
                TopicConfigs.ofBroker(config.given(), id));
        view.addListener(replicas);
        port = new SocketServer(
                loops,
                new SocketServerSettings(100 << 20, 100, REQUEST_BYTES, -1, -1, 50, 1000, 1000, -1),
                new NetworkMetrics());
        bound = port.open(
                        "PLAINTEXT",
                        "127.0.0.1",
                        0,
                        new HandlerRegistry(DataApis.handlers(
                                replicas,
                                view,
                                DataApis.sessions(replicas, view, config, new SplittableRandom(id)),
                                TopicConfigs.ofBroker(config.given(), id))))
                .port();
    }

    FaultInjectingDisk disk() {
        return disk;
    }

    UUID incarnation() {
        return incarnation;
    }

    int port() {
        return bound;
    }

    ReplicaManager replicas() {
        return replicas;
    }

    void publish(ClusterImage image) {
        loops.control().execute(() -> view.publish(ImageDelta.between(view.current(), image)));
    }

    /** Evaluates a function on the partition's event loop; empty while the partition is not open. */
    <T> Optional<T> query(PartitionKey key, Function<PartitionAccess, T> function) throws Exception {
        int at = replicas.shards().indexOf(key.topicId(), key.partition());
        return replicas.gather(part -> Optional.ofNullable(part.access(key)).map(function))
                .get(10, TimeUnit.SECONDS)
                .get(at);
    }

    /** Simulates a crash: nothing is flushed or checkpointed. */
    void kill() {
        port.close();
        var _ = replicas.close(false).orTimeout(10, TimeUnit.SECONDS).join();
        loops.close();
        io.shutdown();
    }

    void stop() {
        port.close();
        var _ = replicas.close(true).orTimeout(10, TimeUnit.SECONDS).join();
        loops.close();
        io.shutdown();
    }
}
