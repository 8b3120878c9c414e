package io.odradek.it.differential;

import static io.odradek.it.differential.Struct.struct;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;

/** The connections of one sequence to one server, and the exchanges to compare. Confined to one thread. */
final class Session implements AutoCloseable {
    private static final long AWAIT_NANOS = TimeUnit.SECONDS.toNanos(20);

    private static final Set<ApiKeys> USE_LOGS = EnumSet.of(
            ApiKeys.PRODUCE,
            ApiKeys.FETCH,
            ApiKeys.LIST_OFFSETS,
            ApiKeys.DELETE_RECORDS,
            ApiKeys.OFFSET_FOR_LEADER_EPOCH,
            ApiKeys.DESCRIBE_PRODUCERS);

    private record Queued(Request request, boolean changesMetadata, Consumer<Struct> onResponse) {}

    private final Servers.Server server;
    private final String prefix;
    private final Normalizer normalizer;
    private final Topics topics;
    private final Map<String, StructConnection> connections = new HashMap<>();
    private final List<Queued> pipeline = new ArrayList<>();
    private final List<Exchange> exchanges = new ArrayList<>();
    private int barriers;

    Session(Servers.Server server, String prefix) {
        this.server = server;
        this.prefix = prefix;
        this.normalizer = new Normalizer(prefix, server.port());
        this.topics = new Topics(prefix, normalizer);
    }

    /** A name that no other sequence uses. */
    String name(String suffix) {
        return prefix + suffix;
    }

    /** The group that members of every type join. */
    String group() {
        return name("group");
    }

    String anyGroup(Dice dice) {
        return dice.oneIn(6) ? name("other") : group();
    }

    Topics topics() {
        return topics;
    }

    StructConnection connection(String clientId) {
        return connections.computeIfAbsent(clientId, this::connect);
    }

    /** A connection that the caller closes. */
    StructConnection connect(String clientId) {
        return new StructConnection(server.port(), clientId);
    }

    void send(ApiKeys api, Dice dice, Struct body) {
        send(api, dice.version(api), body, _ -> {});
    }

    /** Queues a request until the next {@link #flush}. */
    void send(ApiKeys api, int version, Struct body, Consumer<Struct> onResponse) {
        if (api == ApiKeys.PRODUCE && followsOtherProducer(body)) {
            flush();
        }
        pipeline.add(new Queued(new Request(api, version, body), false, onResponse));
    }

    /** Batches are ordered per producer: another's may overtake one that waits for its transaction coordinator. */
    private boolean followsOtherProducer(Struct produce) {
        Object before = pipeline.isEmpty() || pipeline.getLast().request().api() != ApiKeys.PRODUCE
                ? null
                : pipeline.getLast().request().body().get("transactionalId");
        return before != null && !before.equals(produce.get("transactionalId"));
    }

    /** Queues a request that may change the cluster's metadata. */
    void sendChange(ApiKeys api, int version, Struct body) {
        pipeline.add(new Queued(new Request(api, version, body), true, _ -> {}));
    }

    /** Sends a request whose response steers the client and is not compared. */
    Struct probe(ApiKeys api, Struct body) {
        return connection("client").call(Request.latest(api, body));
    }

    /**
     * Pipelines the queued requests. Apache Kafka applies a metadata change after it has responded, so its pipeline
     * pauses until then. Odradek must give the same responses without the pause, but may still be opening new logs.
     */
    void flush() {
        List<Queued> batch = List.copyOf(pipeline);
        pipeline.clear();
        List<Struct> responses = new ArrayList<>();
        for (int i = 0; i < batch.size(); i++) {
            boolean pause = server.isApache()
                    ? batch.get(i).changesMetadata()
                    : i + 1 < batch.size()
                            && USE_LOGS.contains(batch.get(i + 1).request().api())
                            && batch.subList(0, i + 1).stream().anyMatch(Queued::changesMetadata);
            // Later requests may overtake a fetch in Odradek.
            if (pause || i == batch.size() - 1 || batch.get(i).request().api() == ApiKeys.FETCH) {
                List<Request> requests = batch.subList(responses.size(), i + 1).stream()
                        .map(Queued::request)
                        .toList();
                connection("client").write(requests);
                requests.forEach(request -> responses.add(connection("client").read(request)));
            }
            if (pause && server.isApache()) {
                awaitMetadata();
            } else if (pause) {
                awaitOpenLogs();
            }
        }
        if (batch.stream().anyMatch(Queued::changesMetadata)) {
            topics.update(awaitOpenLogs());
        }
        for (int i = 0; i < batch.size(); i++) {
            record(batch.get(i).request(), responses.get(i));
            batch.get(i).onResponse().accept(responses.get(i));
        }
    }

    /**
     * Waits until the broker has applied all earlier metadata changes. Once a first marker is visible, the broker has
     * begun to apply them; once a second is, it has finished. The marker is the quota of an unused client id.
     */
    void awaitMetadata() {
        for (int i = 0; i < 2; i++) {
            double marker = ++barriers;
            probe(ApiKeys.ALTER_CLIENT_QUOTAS, markerRequest(struct("value", marker)));
            Struct describe = struct("components", struct("entityType", "client-id", "match", name("marker")));
            await(
                    "metadata",
                    () -> probe(ApiKeys.DESCRIBE_CLIENT_QUOTAS, describe)
                            .values("entries.values.value")
                            .contains(marker));
        }
    }

    /** Returns the metadata of the sequence's topics. */
    private Struct awaitOpenLogs() {
        Struct metadata = probe(ApiKeys.METADATA, topics.metadataRequest());
        Struct request = struct(
                "topics",
                metadata.all("topics").stream()
                        .map(it -> struct(
                                "name", it.get("name"), "partitionIndexes", it.values("partitions.partitionIndex")))
                        .toList());
        await(
                "new partitions",
                () -> server.isApache()
                        || probe(ApiKeys.DESCRIBE_PRODUCERS, request).all("topics.partitions").stream()
                                .allMatch(Struct::succeeded));
        return metadata;
    }

    private Struct markerRequest(Struct operation) {
        return struct(
                "entries",
                struct(
                        "entity",
                        struct("entityType", "client-id", "entityName", name("marker")),
                        "ops",
                        operation.with("key", "controller_mutation_rate")));
    }

    static void await(String what, BooleanSupplier condition) {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            long waited = System.nanoTime() - start;
            if (waited > AWAIT_NANOS) {
                throw new NoResponseException("timed out waiting for " + what, null);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(3) + waited / 2);
        }
    }

    void record(Request request, Struct response) {
        exchanges.add(new Exchange(
                request.api(),
                request.version(),
                normalizer.normalize(Messages.read(request.message())),
                normalizer.normalize(response)));
    }

    /** The exchanges since the last call. */
    List<Exchange> drain() {
        List<Exchange> drained = List.copyOf(exchanges);
        exchanges.clear();
        return drained;
    }

    /** Deletes the topics, so that a long run does not slow the servers down. */
    @Override
    public void close() {
        connections.values().forEach(StructConnection::close);
        try (var cleanup = connect("cleanup")) {
            cleanup.call(new Request(
                    ApiKeys.DELETE_TOPICS,
                    5,
                    struct("topicNames", topics.names(), "timeoutMs", TopicCalls.TIMEOUT_MS)));
            cleanup.call(Request.latest(ApiKeys.ALTER_CLIENT_QUOTAS, markerRequest(struct("remove", true))));
        }
    }
}
