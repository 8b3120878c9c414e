package io.odradek.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.broker.app.BrokerCore;
import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.common.undelete.UndeleteProtocol;
import io.odradek.controller.image.ClusterImage;
import io.odradek.log.io.SimBucket;
import io.odradek.sim.check.BucketInspector;
import io.odradek.sim.client.ShareGroupPlan;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.node.BugHooks;
import io.odradek.sim.node.SimHost;
import io.odradek.sim.node.SimStore;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.CreateTopicsRequest.CreatableReplicaAssignment;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopic;
import io.odradek.wire.message.CreateTopicsRequest.CreatableTopicConfig;
import io.odradek.wire.message.CreateTopicsResponse;
import io.odradek.wire.message.DeleteTopicsRequest;
import io.odradek.wire.message.DeleteTopicsResponse;
import io.odradek.wire.message.FindCoordinatorRequest;
import io.odradek.wire.message.FindCoordinatorResponse;
import io.odradek.wire.message.IncrementalAlterConfigsRequest;
import io.odradek.wire.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.odradek.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.odradek.wire.message.IncrementalAlterConfigsResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * A simulated cluster with an object store, driven one request at a time. Objects and segments hold a few records, and
 * everything that is periodic happens within a second. Nodes 1 to 3 are also the controllers.
 */
final class TieredScript {
    static final byte TOPIC_RESOURCE = 2;
    static final byte BROKER_RESOURCE = 4;
    static final byte GROUP_RESOURCE = 32;

    private static final int TIMEOUT_MS = 30_000;
    private static final Map<String, String> SETTINGS = Map.ofEntries(
            Map.entry("remote.log.storage.system.enable", "true"),
            Map.entry("remote.log.object.bytes", "2000"),
            Map.entry("log.remote.copy.max.age.ms", "200"),
            Map.entry("log.local.retention.ms", "0"),
            Map.entry("remote.log.manager.task.interval.ms", "100"),
            Map.entry("remote.log.manager.task.retry.backoff.ms", "50"),
            Map.entry("remote.log.manager.task.retry.backoff.max.ms", "500"),
            Map.entry("remote.log.delete.grace.ms", "3000"),
            Map.entry("remote.log.backup.interval.ms", "-1"),
            Map.entry("log.roll.ms", "100"),
            Map.entry("log.retention.check.interval.ms", "200"),
            Map.entry("log.cleaner.backoff.ms", "200"),
            Map.entry("log.cleaner.dedupe.buffer.size", "1048576"),
            Map.entry("broker.session.timeout.ms", "3000"),
            Map.entry("broker.heartbeat.interval.ms", "500"),
            Map.entry("replica.lag.time.max.ms", "3000"),
            Map.entry("share.coordinator.state.topic.num.partitions", "1"));

    final ScriptedCluster cluster;

    /** A request takes 5 to 20 ms and times out after 1 s; a late one takes effect within another second. */
    final SimStore store;

    final SimBucket bucket;
    final BucketInspector inspector;

    /** For a test whose faults may make the creation or restore of a topic fail at first. */
    boolean retriesCreations;

    TieredScript() {
        this(Map.of());
    }

    /** @param settings node configs, which override the script's */
    TieredScript(Map<String, String> settings) {
        this(settings, 3, 1);
    }

    TieredScript(Map<String, String> settings, int brokers, int logDirs) {
        this(settings, brokers, logDirs, BugHooks.NONE);
    }

    TieredScript(Map<String, String> settings, int brokers, int logDirs, BugHooks bugs) {
        var properties = new HashMap<>(SETTINGS);
        properties.putAll(settings);
        this.cluster = new ScriptedCluster(1, properties, bugs, brokers, logDirs);
        this.store = cluster.world.store();
        this.bucket = store.bucket();
        this.inspector = new BucketInspector(bucket);
        store.faults().latency(5, 20).timeout(1_000).maxLate(1_000);
    }

    // ------------------------------------------------------------------ topics and configs

    /** A tiered topic with one partition on brokers 1, 2 and 3, led by broker 1. */
    ScriptedPartition createTopic(String name, Map<String, String> configs) {
        return createTopic(name, List.of(List.of(1, 2, 3)), configs).getFirst();
    }

    /** The topic is tiered unless {@code configs} says otherwise. */
    List<ScriptedPartition> createTopic(String name, List<List<Integer>> assignment, Map<String, String> configs) {
        var all = new TreeMap<>(configs);
        all.putIfAbsent("remote.storage.enable", "true");
        var topic = CreatableTopic.builder()
                .name(name)
                .numPartitions(-1)
                .replicationFactor((short) -1)
                .assignments(IntStream.range(0, assignment.size())
                        .mapToObj(index -> new CreatableReplicaAssignment(index, assignment.get(index)))
                        .toList())
                .configs(all.entrySet().stream()
                        .map(config -> new CreatableTopicConfig(config.getKey(), config.getValue()))
                        .toList());
        var request = new CreateTopicsRequest(List.of(topic.build()), TIMEOUT_MS, false);
        create(request);
        run(100);
        return IntStream.range(0, assignment.size())
                .mapToObj(index -> partition(name, index))
                .toList();
    }

    ScriptedPartition partition(String topic, int index) {
        return new ScriptedPartition(this, new SimPartition(topic, index));
    }

    void deleteTopic(String name) {
        var request = DeleteTopicsRequest.builder()
                .topicNames(List.of(name))
                .timeoutMs(TIMEOUT_MS)
                .build();
        var response = call(anyBroker(), request, 5, DeleteTopicsResponse.class);
        assertEquals(0, response.responses().getFirst().errorCode(), response.toString());
    }

    /** Restores a deleted topic under {@code name}, and returns its first partition. */
    ScriptedPartition undelete(DeletedTopicAddress address, String name) {
        requestUndelete(address, name);
        return partition(name, 0);
    }

    /** Does not wait for its replicas. */
    void requestUndelete(DeletedTopicAddress address, String name) {
        var topic = CreatableTopic.builder()
                .name(name)
                .numPartitions(-1)
                .replicationFactor((short) -1)
                .configs(List.of(new CreatableTopicConfig(UndeleteProtocol.RESTORE_FROM, address.toString())));
        var request = new CreateTopicsRequest(List.of(topic.build()), TIMEOUT_MS, false);
        create(request);
    }

    private void create(CreateTopicsRequest request) {
        ToIntFunction<CreateTopicsResponse> error =
                response -> response.topics().getFirst().errorCode();
        if (retriesCreations) {
            retry(this::anyBroker, request, 7, CreateTopicsResponse.class, error);
        } else {
            var response = call(anyBroker(), request, 7, CreateTopicsResponse.class);
            assertEquals(0, error.applyAsInt(response), response::toString);
        }
    }

    /** Sets dynamic configs for all brokers. */
    void configureBrokers(Map<String, String> configs) {
        assertEquals(ErrorCode.NONE, alterConfigs(BROKER_RESOURCE, "", configs));
    }

    /** An empty value deletes the config. */
    ErrorCode alterConfigs(byte resourceType, String name, Map<String, String> configs) {
        var changes = new TreeMap<>(configs)
                .entrySet().stream()
                        .map(config -> config.getValue().isEmpty()
                                ? new AlterableConfig(config.getKey(), (byte) 1, null)
                                : new AlterableConfig(config.getKey(), (byte) 0, config.getValue()))
                        .toList();
        var request = new IncrementalAlterConfigsRequest(
                List.of(new AlterConfigsResource(resourceType, name, changes)), false);
        var response = call(anyBroker(), request, 1, IncrementalAlterConfigsResponse.class);
        run(50);
        return ErrorCode.forCode(response.responses().getFirst().errorCode());
    }

    // ------------------------------------------------------------------ nodes

    SimHost host(int id) {
        return cluster.hosts.get(id - 1);
    }

    BrokerCore broker(int id) {
        return Objects.requireNonNull(host(id).broker(), "the broker is down");
    }

    /** Kills the node, and waits until the controller has fenced it. Two controllers must stay up. */
    void kill(int id) {
        host(id).kill();
        await(
                "broker " + id + " is fenced",
                () -> Objects.requireNonNull(image().brokers().get(id)).fenced());
        run(100);
    }

    /** Starts the node, and waits until it serves requests; it may not be in sync yet. */
    void start(int id) {
        host(id).start();
        await("broker " + id + " is in service", () -> serves(host(id)));
    }

    /** Kills the node and replaces its log directories by empty ones. Its controller keeps its data. */
    void wipe(int id) {
        kill(id);
        host(id).drives().replace(host(id).drives().logDirs(), cluster.random);
    }

    private static boolean serves(SimHost host) {
        BrokerCore broker = host.broker();
        return broker != null && !host.isPaused() && broker.isInService();
    }

    int anyBroker() {
        await("a broker is in service", () -> cluster.hosts.stream().anyMatch(TieredScript::serves));
        return cluster.hosts.stream()
                .filter(TieredScript::serves)
                .findFirst()
                .orElseThrow()
                .id();
    }

    // ------------------------------------------------------------------ inspection

    /** The committed metadata; waits for an active controller. */
    ClusterImage image() {
        await("a controller is active", () -> LatestMetadata.of(cluster.hosts).isPresent());
        return LatestMetadata.of(cluster.hosts).orElseThrow();
    }

    /** The keys of topics that no head refers to. */
    List<String> orphans() {
        return inspector.orphans(image());
    }

    /** Waits until the purge tasks are done and the bucket has no orphan. */
    void awaitNoOrphans() {
        for (int waited = 0; waited < 60_000 && !isSwept(); waited += 100) {
            run(100);
        }
        assertEquals(List.of(), orphans());
        assertEquals(Map.of(), image().tiering().purgeTasks());
        assertEquals(List.of(), bucket.violations());
    }

    private boolean isSwept() {
        return store.isQuiet()
                && image().tiering().purgeTasks().isEmpty()
                && orphans().isEmpty();
    }

    // ------------------------------------------------------------------ time and requests

    /** The wall clock of all nodes. */
    long nowMs() {
        return ShareGroupPlan.BEGIN_MS + cluster.world.scheduler().nowNanos() / 1_000_000;
    }

    void run(long ms) {
        cluster.run(ms);
    }

    /** Waits for at most 60 s. */
    void await(String what, BooleanSupplier reached) {
        cluster.await(what, 60_000, reached);
    }

    <R> R await(CompletableFuture<R> response) {
        await("a response arrives", response::isDone);
        return response.join();
    }

    /** Sends once, on a connection of its own, so that a delayed response holds up no other. */
    <R extends Response> CompletableFuture<R> send(int broker, Request request, int version, Class<R> type) {
        var response = new CompletableFuture<R>();
        SimClient client = cluster.idleClient();
        client.call(
                broker,
                45_000_000_000L,
                request,
                version,
                body -> {
                    cluster.release(client);
                    response.complete(type.cast(body));
                },
                reason -> response.completeExceptionally(new IllegalStateException(reason)));
        return response;
    }

    <R extends Response> R call(int broker, Request request, int version, Class<R> type) {
        return await(send(broker, request, version, type));
    }

    /** Repeats a request until it succeeds, for at most 300 attempts. */
    <R extends Response> R retry(
            IntSupplier broker, Request request, int version, Class<R> type, ToIntFunction<R> errorCode) {
        Optional<R> last = Optional.empty();
        for (int attempt = 0; attempt < 300; attempt++) {
            last = await(send(broker.getAsInt(), request, version, type)
                    .handle((response, _) -> Optional.ofNullable(response)));
            if (last.isPresent() && errorCode.applyAsInt(last.get()) == 0) {
                return last.get();
            }
            run(100);
        }
        throw new AssertionError("%s never succeeded; last response: %s".formatted(request, last));
    }

    /** @param keyType 0 for a group, 1 for a transactional id */
    int coordinator(int keyType, String key) {
        var find = FindCoordinatorRequest.builder()
                .key(key)
                .keyType((byte) keyType)
                .build();
        return retry(this::anyBroker, find, 3, FindCoordinatorResponse.class, FindCoordinatorResponse::errorCode)
                .nodeId();
    }

    /** A new idempotent producer. */
    ScriptedProducer producer() {
        return new ScriptedProducer(this, null);
    }

    /** A new transactional producer. Its first write after a commit or abort begins a transaction. */
    ScriptedProducer producer(String transactionalId) {
        return new ScriptedProducer(this, transactionalId);
    }
}
