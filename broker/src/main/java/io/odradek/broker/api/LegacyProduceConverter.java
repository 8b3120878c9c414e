package io.odradek.broker.api;

import io.odradek.broker.convert.OrderedConversionQueue;
import io.odradek.broker.convert.ConversionExecutor;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.RequestContext;
import io.odradek.broker.replica.PartitionShards;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.broker.replica.partition.PartitionAppendResult;
import io.odradek.controller.image.ClusterImage;
import io.odradek.log.batch.BatchProblem;
import io.odradek.log.batch.BatchRules;
import io.odradek.log.batch.RejectReason;
import io.odradek.log.batch.UpConversion;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.RecordData;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceRequest.PartitionProduceData;
import io.odradek.wire.message.ProduceRequest.TopicProduceData;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes record batches of what Produce 0 to 2 carry, before the request goes its usual way. */
final class LegacyProduceConverter {
    private static final Logger LOG = LoggerFactory.getLogger(LegacyProduceConverter.class);
    private static final short RECORD_BATCH_VERSION = 3;

    private final ReplicaManager replicas;
    private final MetadataView metadata;
    private final List<OrderedConversionQueue> lanes = new ArrayList<>();

    LegacyProduceConverter(ReplicaManager replicas, MetadataView metadata, ConversionExecutor conversions) {
        this.replicas = replicas;
        this.metadata = metadata;
        PartitionShards shards = replicas.shards();
        for (int i = 0; i < shards.count(); i++) {
            lanes.add(new OrderedConversionQueue(shards.shard(i), conversions));
        }
    }

    static boolean isLegacy(short version) {
        return version < RECORD_BATCH_VERSION;
    }

    /**
     * A request with batches for messages.
     *
     * @param rejections by index: the partitions whose messages are not taken, null for the others
     */
    record ConvertedRequest(ProduceRequest request, List<@Nullable PartitionAppendResult> rejections) {}

    /** Calls {@code callback} on the connection's shard, in the order of the requests. */
    void prepare(RequestContext context, ProduceRequest request, Consumer<ConvertedRequest> callback) {
        @Nullable ConvertedRequest[] result = new ConvertedRequest[1];
        lanes.get(replicas.shards().indexOf(context.shard())).submit(() -> result[0] = convert(request), () -> {
            @Nullable ConvertedRequest convertedRequest = result[0];
            callback.accept(convertedRequest == null ? failAll(request) : convertedRequest);
        });
    }

    /** A bug kept it from being converted, and is in the log: nobody may wait for ever for that. */
    private static ConvertedRequest failAll(ProduceRequest request) {
        PartitionAppendResult rejection = new PartitionAppendResult(ErrorCode.UNKNOWN_SERVER_ERROR, null, -1, -1, -1, -1, -1);
        return new ConvertedRequest(request, Collections.nCopies(ProduceCall.partitionCount(request), rejection));
    }

    private ConvertedRequest convert(ProduceRequest request) {
        ClusterImage image = metadata.current();
        @Nullable PartitionAppendResult[] rejections = new @Nullable PartitionAppendResult[ProduceCall.partitionCount(request)];
        List<TopicProduceData> topics = new ArrayList<>(request.topicData().size());
        int next = 0;
        for (TopicProduceData topic : request.topicData()) {
            List<PartitionProduceData> partitions =
                    new ArrayList<>(topic.partitionData().size());
            BatchRules rules = replicas.batchRules(image, topic.name());
            for (PartitionProduceData data : topic.partitionData()) {
                RecordData records = data.records();
                int slot = next++;
                if (records instanceof ByteRecords(var messageSet)) {
                    records = convert(messageSet, rules, rejections, slot);
                }
                partitions.add(new PartitionProduceData(data.index(), records));
            }
            topics.add(new TopicProduceData(topic.name(), topic.topicId(), partitions));
        }
        return new ConvertedRequest(
                new ProduceRequest(null, request.acks(), request.timeoutMs(), topics), Arrays.asList(rejections));
    }

    @SuppressWarnings("CatchingUnchecked") // The other partitions do not suffer from a bug.
    private static RecordData convert(ByteBuffer messageSet, BatchRules rules, @Nullable PartitionAppendResult[] rejections, int index) {
        if (!messageSet.hasRemaining()) {
            // Old clients may send nothing, and are told that it went well.
            rejections[index] = new PartitionAppendResult(ErrorCode.NONE, null, -1, -1, -1, -1, -1);
        } else if (UpConversion.isNeeded(messageSet)) {
            UpConversion.Outcome outcome;
            try {
                outcome = UpConversion.convert(messageSet, rules, UpConversion.UNPACKED_BYTES_MAX);
            } catch (RuntimeException | Error e) {
                LOG.error("Converting a message set failed; this is a bug.", e);
                outcome = new UpConversion.Outcome.Refused(
                        new BatchProblem(RejectReason.CORRUPT, "It cannot be converted."));
            }
            switch (outcome) {
                case UpConversion.Outcome.Converted(ByteBuffer batches, int _) -> {
                    return new ByteRecords(batches);
                }
                case UpConversion.Outcome.Refused(BatchProblem problem) ->
                    rejections[index] = PartitionAppendResult.rejected(problem);
            }
        }
        return new ByteRecords(messageSet);
    }
}
