package io.odradek.broker.api.data;

import io.odradek.broker.convert.ConversionExecutor;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.metadata.TopicNames;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.broker.replica.PartitionShards;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.broker.replica.ShardReplicas;
import io.odradek.broker.replica.producer.TransactionalClient;
import io.odradek.broker.replica.request.PartitionAppendResult;
import io.odradek.broker.replica.request.ShardAppendRequest;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.Compression;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceRequest.PartitionProduceData;
import io.odradek.wire.message.ProduceRequest.TopicProduceData;
import io.odradek.wire.message.ProduceResponse;
import io.odradek.wire.message.ProduceResponse.PartitionProduceResponse;
import io.odradek.wire.message.ProduceResponse.TopicProduceResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Handles Produce: sends each partition's records to the event loop that owns the partition. The last acknowledgement
 * triggers the response.
 */
final class ProduceHandler implements ApiHandler<ProduceRequest> {
    private static final short TOPIC_ID_VERSION = 13;

    /** As in Apache Kafka, a client with this id may write to internal topics. */
    private static final String ADMIN_CLIENT = "__admin_client";

    private static final short ZSTD_VERSION = 7;

    /** From this version, producing to a partition adds it to the transaction (KIP-890). */
    private static final short IMPLICIT_ADD_PARTITION_VERSION = 12;

    private final ReplicaManager replicas;
    private final PartitionShards shards;
    private final MetadataView metadata;
    private final LegacyProduceConverter legacyConverter;

    ProduceHandler(ReplicaManager replicas, MetadataView metadata, ConversionExecutor conversions) {
        this.legacyConverter = new LegacyProduceConverter(replicas, metadata, conversions);
        this.replicas = replicas;
        this.shards = replicas.shards();
        this.metadata = metadata;
    }

    @Override
    public ApiKey key() {
        return ApiKey.PRODUCE;
    }

    @Override
    public void handle(RequestContext context, ProduceRequest request, Responder responder) {
        if (LegacyProduceConverter.isLegacy(context.apiVersion())) {
            legacyConverter.prepare(
                    context, request, ready -> append(context, ready.request(), ready.rejections(), responder));
        } else {
            append(context, request, List.of(), responder);
        }
    }

    /**
     * @param rejections results that are already known, by partition position in the request; may be empty
     */
    @SuppressWarnings("ReferenceEquality") // Each event loop has exactly one instance.
    private void append(
            RequestContext context,
            ProduceRequest request,
            List<@Nullable PartitionAppendResult> rejections,
            Responder responder) {
        ProduceCall call = new ProduceCall(context, request, responder, metadata);
        ShardAppendRequest[] batches = new ShardAppendRequest[shards.count()];
        groupByShard(context, request, rejections, call, batches);
        if (!LegacyProduceConverter.isLegacy(context.apiVersion())) {
            reportAffinity(context, batches, responder);
        }
        for (int i = 0; i < batches.length; i++) {
            @Nullable ShardAppendRequest batch = batches[i];
            if (batch != null) {
                ShardReplicas owner = replicas.replicas(i);
                if (shards.shard(i) == context.shard()) {
                    owner.append(batch);
                } else {
                    shards.shard(i).execute(() -> owner.append(batch));
                }
            }
        }
        call.dispatched();
    }

    private void reportAffinity(RequestContext context, @Nullable ShardAppendRequest[] batches, Responder responder) {
        int owner = -1;
        for (int i = 0; i < batches.length; i++) {
            if (batches[i] != null) {
                if (owner >= 0) {
                    responder.worksOn(context.shard());
                    return;
                }
                owner = i;
            }
        }
        if (owner >= 0) {
            responder.worksOn(shards.shard(owner));
        }
    }

    private void groupByShard(
            RequestContext context,
            ProduceRequest request,
            List<@Nullable PartitionAppendResult> rejections,
            ProduceCall call,
            @Nullable ShardAppendRequest[] batches) {
        @Nullable PartitionAppendResult requestError = validate(request);
        ClusterImage image = metadata.current();
        long timeoutNanos = TimeUnit.MILLISECONDS.toNanos(Math.max(0, request.timeoutMs()));
        boolean byId = context.apiVersion() >= TOPIC_ID_VERSION;
        @Nullable String id = request.transactionalId();
        @Nullable
        TransactionalClient client =
                id == null ? null : new TransactionalClient(id, context.apiVersion() >= IMPLICIT_ADD_PARTITION_VERSION);
        int next = 0;
        for (TopicProduceData topic : request.topicData()) {
            Optional<TopicImage> found = byId ? image.topic(topic.topicId()) : image.topic(topic.name());
            for (PartitionProduceData partition : topic.partitionData()) {
                int slot = next++;
                if (found.isEmpty()) {
                    call.acked(
                            slot,
                            rejected(byId ? ErrorCode.UNKNOWN_TOPIC_ID : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, null));
                } else if (isForBrokersOnly(found.get().name(), context)) {
                    call.acked(
                            slot,
                            rejected(
                                    ErrorCode.INVALID_TOPIC_EXCEPTION,
                                    found.get().name() + " is an internal topic; only brokers may write to it."));
                } else if (partition.index() < 0
                        || partition.index() >= found.get().partitions().size()) {
                    call.acked(slot, rejected(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, null));
                } else if (requestError != null) {
                    call.acked(slot, requestError);
                } else if (!rejections.isEmpty() && rejections.get(slot) != null) {
                    call.acked(slot, Objects.requireNonNull(rejections.get(slot)));
                } else if (context.apiVersion() < ZSTD_VERSION && isZstd(partition)) {
                    call.acked(
                            slot,
                            rejected(
                                    ErrorCode.UNSUPPORTED_COMPRESSION_TYPE,
                                    "zstd requires Produce version 7 or later, but the request has version "
                                            + context.apiVersion() + "."));
                } else if (partition.records() instanceof ByteRecords(var bytes) && !isTruncated(bytes)) {
                    PartitionKey key = new PartitionKey(found.get().id(), partition.index());
                    int owner = shards.indexOf(key.topicId(), key.partition());
                    @Nullable ShardAppendRequest batch = batches[owner];
                    if (batch == null) {
                        batch = new ShardAppendRequest(call, request.acks(), timeoutNanos, client);
                        batches[owner] = batch;
                        call.expectReader();
                    }
                    batch.add(slot, key, bytes);
                } else {
                    call.acked(
                            slot,
                            rejected(
                                    ErrorCode.INVALID_RECORD,
                                    "The request contains no complete record batch for this partition."));
                }
            }
        }
    }

    private static boolean isForBrokersOnly(String topic, RequestContext context) {
        return TopicNames.isInternal(topic) && !context.clientId().equals(ADMIN_CLIENT);
    }

    private static boolean isTruncated(ByteBuffer batch) {
        return batch.remaining() >= BatchFormat.RECORDS
                && batch.get(batch.position() + BatchFormat.MAGIC) == BatchFormat.CURRENT_MAGIC
                && batch.getInt(batch.position() + BatchFormat.LENGTH) > batch.remaining() - BatchFormat.PREFIX;
    }

    private static boolean isZstd(PartitionProduceData partition) {
        return partition.records() instanceof ByteRecords(var bytes)
                && bytes.remaining() >= BatchFormat.RECORDS
                && new RecordBatchView().wrap(bytes, bytes.position()).compressionId() == Compression.ZSTD.id();
    }

    /** Returns the error that applies to the whole request, or null. */
    private static @Nullable PartitionAppendResult validate(ProduceRequest request) {
        if (request.acks() < -1 || request.acks() > 1) {
            return rejected(
                    ErrorCode.INVALID_REQUIRED_ACKS, "acks=" + request.acks() + "; it must be 0, 1 or -1 (all).");
        }
        return null;
    }

    private static PartitionAppendResult rejected(ErrorCode error, @Nullable String message) {
        return new PartitionAppendResult(error, message, -1, -1, -1, -1, -1);
    }

    @Override
    public Optional<Response> failure(RequestContext context, ProduceRequest request, ErrorCode error, String message) {
        if (request.acks() == 0) {
            return Optional.empty();
        }
        List<TopicProduceResponse> topics = request.topicData().stream()
                .map(topic -> new TopicProduceResponse(
                        topic.name(),
                        topic.topicId(),
                        topic.partitionData().stream()
                                .map(partition -> failed(partition, error))
                                .toList()))
                .toList();
        return Optional.of(new ProduceResponse(topics, 0, List.of()));
    }

    private static PartitionProduceResponse failed(PartitionProduceData partition, ErrorCode error) {
        return PartitionProduceResponse.builder()
                .index(partition.index())
                .errorCode(error.code())
                .baseOffset(-1)
                .build();
    }
}
