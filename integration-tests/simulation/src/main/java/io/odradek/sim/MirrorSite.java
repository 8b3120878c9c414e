package io.odradek.sim;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.owner.TopicOwners;
import io.odradek.log.batch.AbortedBatches;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordIterator;
import io.odradek.sim.check.ClusterChecker;
import io.odradek.sim.client.ClientHistory;
import io.odradek.sim.client.SimClient;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.client.TopicAdmin;
import io.odradek.sim.node.HostPlan;
import io.odradek.sim.node.SimEnvironment;
import io.odradek.sim.node.SimHost;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.api.MirrorAction;
import io.odradek.wire.api.MirrorState;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.AlterMirrorsRequest;
import io.odradek.wire.message.AlterMirrorsResponse;
import io.odradek.wire.message.CreatePartitionsRequest;
import io.odradek.wire.message.CreatePartitionsResponse;
import io.odradek.wire.message.DeleteRecordsRequest;
import io.odradek.wire.message.DeleteRecordsResponse;
import io.odradek.wire.message.DeleteTopicsRequest;
import io.odradek.wire.message.DeleteTopicsResponse;
import io.odradek.wire.message.DescribeMirrorsRequest;
import io.odradek.wire.message.DescribeMirrorsResponse;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.FindCoordinatorRequest;
import io.odradek.wire.message.FindCoordinatorResponse;
import io.odradek.wire.message.IncrementalAlterConfigsRequest;
import io.odradek.wire.message.IncrementalAlterConfigsResponse;
import io.odradek.wire.message.ListOffsetsRequest;
import io.odradek.wire.message.ListOffsetsResponse;
import io.odradek.wire.message.OffsetCommitRequest;
import io.odradek.wire.message.OffsetCommitResponse;
import io.odradek.wire.message.OffsetFetchRequest;
import io.odradek.wire.message.OffsetFetchResponse;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One of the two clusters of a mirror simulation, with an operator whose calls return once they have succeeded. Virtual time
 * advances meanwhile.
 */
final class MirrorSite {
    static final String MIRROR = "dr";

    private static final long MS = 1_000_000;
    private static final long LONG_WAIT_MS = 6_000;
    private static final long DEADLINE_MS = 120_000;

    final String name;
    final List<Integer> ids;
    final List<SimHost> hosts = new ArrayList<>();

    /** The highest offset that the operator has given to DeleteRecords. */
    final Map<SimPartition, Long> deletedBefore = new HashMap<>();

    private final SimEnvironment world;
    private final SplittableRandom random;
    private final SimClient operator;
    private int clients;
    private Runnable onLongWait = () -> {};

    /** A batch as a consumer sees it, without the leader epoch. */
    record Batch(
            long baseOffset,
            long lastOffset,
            int crc,
            long producerId,
            boolean control,
            boolean aborted,
            List<LogRecord> records) {
        String identity() {
            return baseOffset + "-" + lastOffset + "/" + Integer.toHexString(crc);
        }
    }

    /** @param number 0 or 1; the nodes have the ids 1 to 3, or 11 to 13 */
    MirrorSite(SimEnvironment world, SplittableRandom random, int number, Map<String, String> settings) {
        this(world, random, number, plan -> {
            plan.properties().putAll(settings);
            return plan;
        });
        hosts.forEach(SimHost::start);
    }

    /** Leaves it to the caller to start the hosts. */
    MirrorSite(SimEnvironment world, SplittableRandom random, int number, UnaryOperator<HostPlan> variation) {
        this.world = world;
        this.random = random;
        this.name = number == 0 ? "A" : "B";
        this.ids = idsOf(number);
        this.clients = 1000 * (number + 1);
        var properties = new HashMap<>(Map.of(
                "min.insync.replicas", "2",
                "log.journal.bytes", "65536",
                "offsets.topic.num.partitions", "2",
                "transaction.state.log.num.partitions", "2",
                "broker.session.timeout.ms", "3000",
                "broker.heartbeat.interval.ms", "500",
                "replica.lag.time.max.ms", "3000",
                "log.cleaner.backoff.ms", "300",
                "log.retention.check.interval.ms", "700"));
        int shards = 1 + random.nextInt(2);
        for (int id : ids) {
            var plan = new HostPlan(
                    id, "c2ltdWxhdGVkLXNpdGUt" + name + "Q", true, true, ids, properties, 0, 2 * MS, shards, 1);
            hosts.add(new SimHost(world, variation.apply(plan), random.split()));
            hosts.getLast().varyIdleSettings(random.nextLong());
        }
        this.operator = client();
    }

    static List<Integer> idsOf(int number) {
        return List.of(10 * number + 1, 10 * number + 2, 10 * number + 3);
    }

    /** The operator calls it while waiting, once a wait has become long. */
    void onLongWait(Runnable action) {
        onLongWait = action;
    }

    SimClient client() {
        return new SimClient(clients++, world.scheduler(), world.streams(), ids, random.split());
    }

    String servers() {
        return ids.stream().map(id -> "node-" + id + ":9092").collect(Collectors.joining(","));
    }

    void run(long ms) {
        world.scheduler().run(ms * MS);
    }

    /** @param pending says what is still missing; empty once nothing is */
    void await(Supplier<String> pending) {
        long began = world.scheduler().nowNanos();
        for (String missing = pending.get(); !missing.isEmpty(); missing = pending.get()) {
            long waitedMs = (world.scheduler().nowNanos() - began) / MS;
            if (waitedMs > LONG_WAIT_MS) {
                onLongWait.run();
            }
            if (waitedMs > DEADLINE_MS) {
                throw new ClusterChecker.Violation(
                        MirrorSite.class,
                        "in cluster %s, %s; %s".formatted(name, missing, Convergence.describePending(hosts)));
            }
            run(100);
        }
    }

    void awaitInSync() {
        await(() -> hosts.stream()
                                .allMatch(host ->
                                        host.broker() != null && host.broker().isInService())
                        && Convergence.reached(hosts)
                ? ""
                : "a replica is out of sync");
    }

    ClusterImage image() {
        await(() -> LatestMetadata.of(hosts).isPresent() ? "" : "there is no metadata");
        return LatestMetadata.of(hosts).orElseThrow();
    }

    int partitions(String topic) {
        return image().topic(topic).map(found -> found.partitions().size()).orElse(0);
    }

    int leader(String topic, int partition) {
        return image().topic(topic)
                .map(found -> found.partition(partition))
                .map(PartitionImage::leader)
                .filter(id -> id >= 0)
                .orElseGet(operator::anyBroker);
    }

    /** The leader of the topic's first partition. */
    SimHost leaderHost(String topic) {
        return hosts.get(ids.indexOf(leader(topic, 0)));
    }

    /** Repeats a request until {@code problem} is empty for its response. */
    <R extends Response> R call(
            IntSupplier broker, Request request, int version, Class<R> type, Function<R, String> problem) {
        List<R> accepted = new ArrayList<>();
        await(() -> {
            List<String> outcome = new ArrayList<>();
            operator.call(
                    broker.getAsInt(),
                    20_000 * MS,
                    request,
                    version,
                    response -> {
                        accepted.add(type.cast(response));
                        outcome.add(problem.apply(accepted.getLast()));
                    },
                    reason -> outcome.add("no response: " + reason));
            while (outcome.isEmpty()) {
                run(2);
            }
            return outcome.getFirst().isEmpty() ? "" : request.apiKey() + " keeps failing: " + outcome.getFirst();
        });
        return accepted.getLast();
    }

    <R extends Response> R call(Request request, int version, Class<R> type, Function<R, String> problem) {
        return call(operator::anyBroker, request, version, type, problem);
    }

    /** Empty for NONE and for the given errors. */
    static String unless(short code, ErrorCode... expected) {
        return code == 0 || List.of(expected).contains(ErrorCode.forCode(code))
                ? ""
                : ErrorCode.forCode(code).name();
    }

    // ------------------------------------------------------------------ topics and groups

    void createTopic(String topic, int partitions, Map<String, String> configs) {
        createTopic(topic, partitions, 3, configs);
    }

    void createTopic(String topic, int partitions, int replicas, Map<String, String> configs) {
        boolean[] created = {false};
        new TopicAdmin(operator, new ClientHistory() {})
                .create(topic, partitions, replicas, configs, () -> created[0] = true);
        await(() -> created[0] ? "" : topic + " is not created");
    }

    ErrorCode deleteTopic(String topic, ErrorCode... expected) {
        var request = new DeleteTopicsRequest(List.of(), List.of(topic), 2000);
        return ErrorCode.forCode(call(
                        request,
                        5,
                        DeleteTopicsResponse.class,
                        response -> unless(response.responses().getFirst().errorCode(), expected))
                .responses()
                .getFirst()
                .errorCode());
    }

    ErrorCode growTopic(String topic, int partitions, ErrorCode... expected) {
        var request = new CreatePartitionsRequest(
                List.of(new CreatePartitionsRequest.CreatePartitionsTopic(topic, partitions, null)), 2000, false);
        return ErrorCode.forCode(call(
                        request,
                        3,
                        CreatePartitionsResponse.class,
                        response -> unless(response.results().getFirst().errorCode(), expected))
                .results()
                .getFirst()
                .errorCode());
    }

    /** @param value null to remove it */
    void configure(String topic, String key, @Nullable String value) {
        configure(ConfigResource.topic(topic), key, value);
    }

    void configure(ConfigResource resource, String key, @Nullable String value) {
        var change = new IncrementalAlterConfigsRequest.AlterableConfig(key, (byte) (value == null ? 1 : 0), value);
        var request = new IncrementalAlterConfigsRequest(
                List.of(new IncrementalAlterConfigsRequest.AlterConfigsResource(
                        (byte) resource.type().code(), resource.name(), List.of(change))),
                false);
        var _ = call(
                request,
                1,
                IncrementalAlterConfigsResponse.class,
                response -> unless(response.responses().getFirst().errorCode()));
    }

    ErrorCode deleteRecords(String topic, int partition, long before, ErrorCode... expected) {
        return deleteRecords(() -> leader(topic, partition), topic, partition, before, expected);
    }

    ErrorCode deleteRecords(IntSupplier broker, String topic, int partition, long before, ErrorCode... expected) {
        var request = new DeleteRecordsRequest(
                List.of(new DeleteRecordsRequest.DeleteRecordsTopic(
                        topic, List.of(new DeleteRecordsRequest.DeleteRecordsPartition(partition, before)))),
                2000);
        Function<DeleteRecordsResponse, Short> error =
                response -> response.topics().getFirst().partitions().getFirst().errorCode();
        deletedBefore.merge(new SimPartition(topic, partition), before, Math::max);
        return ErrorCode.forCode(error.apply(call(
                broker, request, 2, DeleteRecordsResponse.class, response -> unless(error.apply(response), expected))));
    }

    /** Without a producer id, a batch may be written more than once. */
    ProduceResponse.PartitionProduceResponse produce(
            String topic, int partition, BatchBuilder batch, ErrorCode... expected) {
        return produce(() -> leader(topic, partition), topic, partition, batch, expected);
    }

    ProduceResponse.PartitionProduceResponse produce(
            IntSupplier broker, String topic, int partition, BatchBuilder batch, ErrorCode... expected) {
        return produce(broker, null, (short) -1, topic, partition, batch, expected);
    }

    ProduceResponse.PartitionProduceResponse produce(
            IntSupplier broker,
            @Nullable String transactionalId,
            short acks,
            String topic,
            int partition,
            BatchBuilder batch,
            ErrorCode... expected) {
        var data = new ProduceRequest.PartitionProduceData(partition, new ByteRecords(batch.build()));
        var request = new ProduceRequest(
                transactionalId,
                acks,
                1500,
                List.of(new ProduceRequest.TopicProduceData(topic, Uuids.ZERO, List.of(data))));
        Function<ProduceResponse, ProduceResponse.PartitionProduceResponse> result =
                response -> response.responses().getFirst().partitionResponses().getFirst();
        return result.apply(call(
                broker,
                request,
                11,
                ProduceResponse.class,
                response -> unless(result.apply(response).errorCode(), expected)));
    }

    /** A batch of {@code count} records with the value {@code text}. */
    BatchBuilder batch(int count, @Nullable String key, @Nullable String text) {
        var batch = new BatchBuilder();
        for (int i = 0; i < count; i++) {
            batch.add(
                    1_750_000_000_000L + operator.nowNanos() / MS,
                    key == null ? null : StandardCharsets.UTF_8.encode(key),
                    text == null ? null : StandardCharsets.UTF_8.encode(text));
        }
        return batch;
    }

    /** @param timestamp -2 for the log start offset, and -1 for the last stable offset */
    long offset(String topic, int partition, long timestamp) {
        return offset(topic, partition, timestamp, (byte) 1);
    }

    private long offset(String topic, int partition, long timestamp, byte isolationLevel) {
        var query = ListOffsetsRequest.ListOffsetsPartition.builder()
                .partitionIndex(partition)
                .timestamp(timestamp)
                .build();
        var request = new ListOffsetsRequest(
                -1, isolationLevel, List.of(new ListOffsetsRequest.ListOffsetsTopic(topic, List.of(query))), 0);
        Function<ListOffsetsResponse, ListOffsetsResponse.ListOffsetsPartitionResponse> result =
                response -> response.topics().getFirst().partitions().getFirst();
        return result.apply(call(
                        () -> leader(topic, partition),
                        request,
                        7,
                        ListOffsetsResponse.class,
                        response -> unless(result.apply(response).errorCode())))
                .offset();
    }

    /** All batches up to the high watermark, once no transaction is open. */
    List<Batch> read(String topic, int partition) {
        List<Batch> batches = new ArrayList<>();
        long[] position = {offset(topic, partition, -2)};
        // That of a fetch may be a new leader's stale one, or keep running ahead of a slow read.
        long end = offset(topic, partition, -1, (byte) 0);
        while (position[0] < end) {
            var wanted = FetchRequest.FetchPartition.builder()
                    .partition(partition)
                    .fetchOffset(position[0])
                    .partitionMaxBytes(1 << 20)
                    .build();
            var request = FetchRequest.builder()
                    .maxWaitMs(200)
                    .minBytes(1)
                    .maxBytes(1 << 20)
                    .isolationLevel((byte) 1)
                    .topics(List.of(new FetchRequest.FetchTopic(topic, Uuids.ZERO, List.of(wanted))))
                    .build();
            var _ = call(() -> leader(topic, partition), request, 12, FetchResponse.class, response -> {
                FetchResponse.PartitionData data =
                        response.responses().getFirst().partitions().getFirst();
                long from = position[0];
                if (data.errorCode() != 0) {
                    return unless(data.errorCode());
                }
                position[0] = decode(data, from, batches);
                return position[0] > from
                        ? ""
                        : "%s-%d cannot be read beyond %d of %d".formatted(topic, partition, from, end);
            });
        }
        return batches;
    }

    private static long decode(FetchResponse.PartitionData data, long from, List<Batch> batches) {
        var aborted = new AbortedBatches(
                data.abortedTransactions(),
                FetchResponse.AbortedTransaction::producerId,
                FetchResponse.AbortedTransaction::firstOffset);
        long next = from;
        var cursor = new BatchCursor(
                data.records() instanceof ByteRecords(ByteBuffer bytes) ? bytes : ByteBuffer.allocate(0));
        while (cursor.next()) {
            RecordBatchView batch = cursor.view();
            List<LogRecord> records = new ArrayList<>();
            new RecordIterator(batch, 1 << 20).forEachRemaining(records::add);
            batches.add(new Batch(
                    batch.baseOffset(),
                    batch.lastOffset(),
                    batch.crc(),
                    batch.producerId(),
                    batch.isControl(),
                    aborted.advance(batch),
                    records));
            next = batch.nextOffset();
        }
        return next;
    }

    int coordinator(String group) {
        var request = FindCoordinatorRequest.builder().key(group).build();
        return call(request, 3, FindCoordinatorResponse.class, response -> unless(response.errorCode()))
                .nodeId();
    }

    void commit(String group, String topic, int partition, long offset) {
        var committed = new OffsetCommitRequest.OffsetCommitRequestPartition(partition, offset, -1, -1, "at " + offset);
        var request = new OffsetCommitRequest(
                group,
                -1,
                "",
                null,
                -1,
                List.of(new OffsetCommitRequest.OffsetCommitRequestTopic(topic, Uuids.ZERO, List.of(committed))));
        var _ = call(
                () -> coordinator(group),
                request,
                8,
                OffsetCommitResponse.class,
                response -> unless(
                        response.topics().getFirst().partitions().getFirst().errorCode()));
    }

    /** -1 if there is none. */
    long committed(String group, String topic, int partition) {
        var request = new OffsetFetchRequest(
                group,
                List.of(new OffsetFetchRequest.OffsetFetchRequestTopic(topic, List.of(partition))),
                List.of(),
                true);
        return call(
                        () -> coordinator(group),
                        request,
                        7,
                        OffsetFetchResponse.class,
                        response -> unless(
                                response.errorCode() != 0
                                        ? response.errorCode()
                                        : response.topics()
                                                .getFirst()
                                                .partitions()
                                                .getFirst()
                                                .errorCode()))
                .topics()
                .getFirst()
                .partitions()
                .getFirst()
                .committedOffset();
    }

    // ------------------------------------------------------------------ the mirror

    void createMirror(MirrorSite source, Map<String, String> settings) {
        var configs = new TreeMap<>(Map.of(
                "bootstrap.servers",
                source.servers(),
                "sync.interval.ms",
                "300",
                "refresh.interval.ms",
                "1000",
                "switch.quiet.ms",
                "500"));
        configs.putAll(settings);
        configureMirror(MirrorAction.CREATE, configs);
    }

    void configureMirror(MirrorAction action, Map<String, String> configs) {
        var request = new AlterMirrorsRequest(
                MIRROR,
                action.name(),
                "",
                false,
                configs.entrySet().stream()
                        .map(config -> new AlterMirrorsRequest.MirrorConfig(config.getKey(), config.getValue()))
                        .toList());
        var _ = call(
                request,
                0,
                AlterMirrorsResponse.class,
                response -> unless(response.errorCode(), ErrorCode.DUPLICATE_RESOURCE)
                                .isEmpty()
                        ? ""
                        : response.toString());
    }

    /** Repeats it until it has succeeded for every topic. */
    void alter(MirrorAction action, String topics, boolean force) {
        world.note("%s: %s%s of %s".formatted(name, action, force ? " with force" : "", topics));
        var _ = call(
                new AlterMirrorsRequest(MIRROR, action.name(), topics, force, List.of()),
                0,
                AlterMirrorsResponse.class,
                MirrorSite::errors);
    }

    /** Stops the topics, with the options that {@code options} sets. */
    void stop(String topics, UnaryOperator<AlterMirrorsRequest.Builder> options) {
        AlterMirrorsRequest request = request(MirrorAction.STOP, topics, options);
        world.note(name + ": " + request);
        var _ = call(request, 1, AlterMirrorsResponse.class, MirrorSite::errors);
    }

    /** What a planned switch would leave behind. */
    List<AlterMirrorsResponse.Finding> check(String topics) {
        return call(
                        request(MirrorAction.CHECK, topics, options -> options),
                        1,
                        AlterMirrorsResponse.class,
                        MirrorSite::errors)
                .findings();
    }

    private static AlterMirrorsRequest request(
            MirrorAction action, String topics, UnaryOperator<AlterMirrorsRequest.Builder> options) {
        return options.apply(AlterMirrorsRequest.builder()
                        .mirror(MIRROR)
                        .action(action.name())
                        .topics(topics))
                .build();
    }

    boolean isFenced(String topic) {
        ClusterImage image = image();
        return new TopicOwners(image).isFenced(image.topic(topic).orElseThrow().id());
    }

    /** Tries it once, and returns its error messages. */
    String attempt(MirrorAction action, String topics, boolean force) {
        return errors(call(
                new AlterMirrorsRequest(MIRROR, action.name(), topics, force, List.of()),
                0,
                AlterMirrorsResponse.class,
                _ -> ""));
    }

    private static String errors(AlterMirrorsResponse response) {
        return Stream.concat(
                        Stream.ofNullable(response.errorMessage()),
                        response.topics().stream()
                                .flatMap(topic -> Stream.ofNullable(topic.errorMessage())
                                        .map(message -> topic.name() + ": " + message)))
                .collect(Collectors.joining(" "));
    }

    DescribeMirrorsResponse.DescribedMirror describe() {
        long offset = image().offset();
        IntSupplier current = () -> hosts.stream()
                .filter(host -> host.broker() != null
                        && !host.isPaused()
                        && host.broker().view().current().offset() >= offset)
                .map(SimHost::id)
                .findFirst()
                .orElse(-1);
        await(() -> current.getAsInt() < 0 ? "no broker has the latest metadata" : "");
        return call(
                        () -> Math.max(current.getAsInt(), ids.getFirst()),
                        new DescribeMirrorsRequest(MIRROR, List.of(), true, false),
                        0,
                        DescribeMirrorsResponse.class,
                        response -> unless(response.errorCode()))
                .mirrors()
                .getFirst();
    }

    DescribeMirrorsResponse.DescribedTopic describe(String topic) {
        return describe().topics().stream()
                .filter(found -> found.name().equals(topic))
                .findFirst()
                .orElseThrow();
    }

    /** Waits until every partition of the topics that match is in that state. */
    void awaitState(String topics, MirrorState state) {
        await(() -> {
            DescribeMirrorsResponse.DescribedMirror mirror = describe();
            List<DescribeMirrorsResponse.DescribedTopic> chosen = mirror.topics().stream()
                    .filter(topic -> topic.name().matches(topics))
                    .toList();
            return !chosen.isEmpty()
                            && chosen.stream()
                                    .flatMap(topic -> topic.partitions().stream())
                                    .allMatch(partition -> partition.state().equals(state.name()))
                    ? ""
                    : "the topics are not %s: %s".formatted(state, mirror);
        });
    }

    /** Waits until the topic has every partition and stable offset of the source's. */
    void awaitCopy(MirrorSite source, String topic) {
        for (int partition = 0; partition < source.partitions(topic); partition++) {
            int index = partition;
            long end = source.offset(topic, index, -1);
            await(() -> partitions(topic) > index && offset(topic, index, -1) >= end
                    ? ""
                    : "%s-%d has not reached %d: %s".formatted(topic, index, end, describe()));
        }
    }
}
