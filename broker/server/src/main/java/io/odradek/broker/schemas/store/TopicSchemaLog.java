package io.odradek.broker.schemas.store;

import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.odradek.broker.metadata.MetadataListener;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.peer.PeerTransport;
import io.odradek.broker.schemas.store.LeaderClient.Leader;
import io.odradek.common.schemas.LogRecord;
import io.odradek.common.schemas.SchemaLog;
import io.odradek.common.schemas.SchemaLogException;
import io.odradek.config.TopicKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.SchemasTopic;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.controller.image.schemas.SchemaIdEpoch;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.message.AppendSchemasResponse;
import io.odradek.wire.message.FetchResponse.PartitionData;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The registry's log on the topic {@code _schemas}. A missing topic reads as empty, and the first append creates it, so
 * that a registry that is only read leaves the name to a mirror or a restore. Thread-safe: the state is confined to one
 * event loop.
 */
public final class TopicSchemaLog implements SchemaLog, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TopicSchemaLog.class);

    /**
     * The parts of the broker that the log uses.
     *
     * @param decoder decodes fetched batches
     * @param listener the inter-broker listener
     * @param leaseMs the duration of a broker's controller lease
     * @param createTopic starts creating the topic, and returns why the previous attempt failed, or an empty string
     * @param controllerOffset requests the active controller's metadata offset
     * @param inService whether the broker has joined its cluster
     */
    public record Context(
            Shard loop,
            Executor decoder,
            PeerTransport peers,
            MetadataView metadata,
            TopicConfigs configs,
            String listener,
            long leaseMs,
            long heapBytes,
            Supplier<String> createTopic,
            Supplier<CompletableFuture<Long>> controllerOffset,
            BooleanSupplier inService) {}

    private final Context context;
    private final Shard loop;
    private final MetadataView metadata;
    private final int batchBytesMax;
    private final LeaderClient client;
    private final FormerLeaders formerLeaders;
    private final LogContinuity continuity = new LogContinuity();
    private final List<CompletableFuture<Void>> awaitingTopic = new ArrayList<>();
    private final MetadataListener listener;
    private final CompletableFuture<Void> replaced;
    private int lastLeader = PartitionImage.NO_LEADER;
    private volatile boolean closed;

    private TopicSchemaLog(Context context) {
        this.context = context;
        this.loop = context.loop();
        this.metadata = context.metadata();
        this.batchBytesMax = Math.clamp(context.heapBytes() / 16, 8 << 20, 256 << 20);
        this.client = new LeaderClient(loop, context.peers(), metadata, context.listener());
        this.formerLeaders = new FormerLeaders(context.leaseMs());
        this.replaced = continuity
                .broken()
                .thenAccept(reason -> LOG.warn("Reloading the schema registry from _schemas: {}", reason));
        this.listener = (image, delta) -> {
            if (!delta.topics().isEmpty()) {
                loop.execute(() -> followLeader(metadata.current()));
            }
        };
    }

    /** Returns at once. The broker need not have started. */
    public static TopicSchemaLog open(Context context) {
        TopicSchemaLog log = new TopicSchemaLog(context);
        context.metadata().addListener(log.listener);
        return log;
    }

    /**
     * Completes, on an event loop, if the topic no longer continues what has been read. Every call fails from then on;
     * the registry must be loaded again, from a new instance.
     */
    public CompletableFuture<Void> replaced() {
        return replaced;
    }

    /** What an operator must fix before the registry can use the topic. */
    public Optional<String> problem() {
        return problem(metadata.current());
    }

    private Optional<String> problem(ClusterImage image) {
        return SchemasTopicRules.problem(image, context.configs())
                .or(() ->
                        continuity.isPinned() && image.topic(SchemasTopic.NAME).isEmpty()
                                ? Optional.of(
                                        "the topic was deleted. Restore it from a backup, or create it with --partitions 1"
                                                + " --config cleanup.policy=compact to start without schemas")
                                : Optional.empty());
    }

    @Override
    public boolean isNodeInService() {
        return context.inService().getAsBoolean();
    }

    @Override
    public int idEpoch() {
        return SchemaIdEpoch.of(metadata.current());
    }

    @Override
    public long failoverOffset() {
        ClusterImage image = metadata.current();
        return image.topic(SchemasTopic.NAME)
                .map(topic -> image.mirrors().topic(topic.id()))
                .filter(copy -> copy.isRunning() || copy.record().getForced())
                .map(copy -> copy.partition(0).hasParting()
                        ? copy.partition(0).getParting().getOffset()
                        : Long.MAX_VALUE)
                .orElse(-1L);
    }

    @Override
    public CompletableFuture<AppendResult> append(long expectedEnd, List<LogRecord> records) {
        ByteBuffer batch = SchemaBatches.encode(expectedEnd, records, loop.wallClockMs());
        return RetryingCall.start(loop, () -> completedFuture(leaderForAppend()))
                .thenComposeAsync(
                        leader -> client.append(leader, batch)
                                .thenApply(response -> onAppended(leader, response, expectedEnd + records.size())),
                        loop::execute);
    }

    private Leader leaderForAppend() {
        ClusterImage image = metadata.current();
        @Nullable Leader leader = leader(image);
        if (leader == null) {
            String failure = context.createTopic().get();
            throw SchemaLogException.retriable(
                    failure.isEmpty() ? "the topic is being created" : "failed to create the topic: " + failure);
        }
        PartitionImage partition =
                image.topic(leader.topicId()).orElseThrow().partitions().getFirst();
        if (formerLeaders.mayReportStaleEnd(image, partition, loop.nanoTime())) {
            throw SchemaLogException.retriable("its leader has just changed");
        }
        return leader;
    }

    private AppendResult onAppended(Leader leader, AppendSchemasResponse response, long end) {
        return switch (ErrorCode.forCode(response.errorCode())) {
            case NONE -> {
                continuity.onCommitted(leader.topicId(), end);
                yield new AppendResult.Committed();
            }
            case OFFSET_OUT_OF_RANGE -> new AppendResult.Conflict();
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE, INVALID_RECORD, INVALID_TIMESTAMP, POLICY_VIOLATION ->
                new AppendResult.Rejected(leader.describe(response.errorCode(), response.errorMessage()));
            default -> throw leader.failure(response.errorCode(), response.errorMessage());
        };
    }

    @Override
    public CompletableFuture<Long> committedEnd() {
        return RetryingCall.start(loop, () -> {
            @Nullable Leader leader = leader(metadata.current());
            if (leader == null) {
                return confirmMissingTopic();
            }
            long knownBefore = continuity.knownEnd();
            return client.committedEnd(leader).thenApply(response -> {
                if (response.errorCode() != ErrorCode.NONE.code()) {
                    throw leader.failure(response.errorCode(), response.errorMessage());
                }
                continuity.onCommittedEnd(leader.topicId(), response.offset(), knownBefore);
                return response.offset();
            });
        });
    }

    /** Another node may have created the topic and written to it, while this node's metadata lags. */
    private CompletableFuture<Long> confirmMissingTopic() {
        return context.controllerOffset()
                .get()
                .exceptionally(_ -> {
                    throw SchemaLogException.retriable("no controller has confirmed that the topic does not exist yet");
                })
                .thenCompose(offset -> RetryingCall.start(loop, () -> {
                    if (metadata.current().offset() < offset) {
                        throw SchemaLogException.retriable("this node's metadata is not current");
                    }
                    return completedFuture(offset);
                }))
                .whenCompleteAsync((_, _) -> {}, loop::execute)
                .thenApply(_ -> {
                    if (leader(metadata.current()) != null) {
                        throw SchemaLogException.retriable("the topic has just been created");
                    }
                    return 0L;
                });
    }

    @Override
    public CompletableFuture<Chunk> read(long offset) {
        return RetryingCall.start(loop, () -> {
            @Nullable Leader leader = leader(metadata.current());
            return leader == null ? awaitTopic().thenApply(_ -> new Chunk(List.of(), offset)) : fetch(leader, offset);
        });
    }

    private CompletableFuture<Void> awaitTopic() {
        CompletableFuture<Void> wait = new CompletableFuture<>();
        awaitingTopic.removeIf(CompletableFuture::isDone);
        awaitingTopic.add(wait);
        Shard.Timer _ =
                loop.schedule(() -> wait.complete(null), TimeUnit.MILLISECONDS.toNanos(LeaderClient.FETCH_WAIT_MS));
        return wait;
    }

    private CompletableFuture<Chunk> fetch(Leader leader, long offset) {
        LogPosition from = continuity.fetchPosition(offset);
        long sentMs = loop.wallClockMs();
        return client.fetch(leader, from, batchBytesMax)
                .thenCompose(data -> decode(leader, from, data).thenApply(decoded -> {
                    continuity.onFetched(
                            leader.topicId(),
                            decoded.end(),
                            decoded.end().offset() >= data.lastStableOffset(),
                            sentMs,
                            loop.wallClockMs(),
                            context.configs()
                                    .effective(metadata.current(), SchemasTopic.NAME, TopicKeys.DELETE_RETENTION_MS));
                    return new Chunk(
                            decoded.entries().stream()
                                    .filter(entry -> entry.offset() >= offset)
                                    .toList(),
                            Math.max(offset, decoded.end().offset()));
                }));
    }

    private CompletableFuture<SchemaBatches.Decoded> decode(Leader leader, LogPosition from, PartitionData data) {
        ErrorCode error = ErrorCode.forCode(data.errorCode());
        if (error == ErrorCode.OFFSET_OUT_OF_RANGE && from.offset() < data.logStartOffset()) {
            return completedFuture(new SchemaBatches.Decoded(List.of(), LogPosition.at(data.logStartOffset())));
        }
        if (error == ErrorCode.OFFSET_OUT_OF_RANGE || data.divergingEpoch().endOffset() >= 0) {
            throw continuity.truncated(from.offset());
        }
        if (error != ErrorCode.NONE) {
            throw leader.failure(data.errorCode(), null);
        }
        if (!(data.records() instanceof ByteRecords(var batches)) || !batches.hasRemaining()) {
            return completedFuture(new SchemaBatches.Decoded(List.of(), from));
        }
        return CompletableFuture.supplyAsync(
                        () -> SchemaBatches.decode(
                                batches,
                                requireNonNullElse(data.abortedTransactions(), List.of()),
                                from,
                                batchBytesMax),
                        context.decoder())
                .whenCompleteAsync((_, _) -> {}, loop::execute);
    }

    /**
     * Returns null if the topic has not been created yet.
     *
     * @throws SchemaLogException if the topic cannot be used now
     */
    private @Nullable Leader leader(ClusterImage image) {
        if (closed) {
            throw SchemaLogException.lasting("the node is shutting down");
        }
        followLeader(image);
        Optional<TopicImage> topic = image.topic(SchemasTopic.NAME);
        topic.ifPresent(found -> continuity.checkTopic(found.id()));
        Optional<String> problem = problem(image);
        if (problem.isPresent()) {
            throw SchemaLogException.lasting(problem.get());
        }
        if (topic.isEmpty()) {
            return null;
        }
        PartitionImage partition = topic.get().partitions().getFirst();
        if (partition.leader() == PartitionImage.NO_LEADER) {
            throw SchemaLogException.retriable("it has no leader");
        }
        return new Leader(topic.get().id(), partition.leader(), partition.leaderEpoch());
    }

    /** Abandons the requests to a former leader, which may be paused and never respond. */
    private void followLeader(ClusterImage image) {
        int leader = image.topic(SchemasTopic.NAME)
                .map(topic -> topic.partitions().getFirst().leader())
                .orElse(PartitionImage.NO_LEADER);
        if (leader != lastLeader) {
            formerLeaders.onReplaced(lastLeader, loop.nanoTime());
            lastLeader = leader;
            client.disconnect();
            List.copyOf(awaitingTopic).forEach(wait -> wait.complete(null));
        }
    }

    /** Fails the calls in flight and all later ones. */
    @Override
    public void close() {
        closed = true;
        metadata.removeListener(listener);
        loop.execute(client::disconnect);
    }
}
