package io.odradek.broker.api.data;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.broker.replica.PartitionShards;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.broker.replica.producer.TxnMarkerRequest;
import io.odradek.broker.replica.request.AppendResultSink;
import io.odradek.broker.replica.request.PartitionAppendResult;
import io.odradek.broker.replica.request.ShardAppendRequest;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.WriteTxnMarkersRequest;
import io.odradek.wire.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.odradek.wire.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import io.odradek.wire.message.WriteTxnMarkersResponse;
import io.odradek.wire.message.WriteTxnMarkersResponse.WritableTxnMarkerPartitionResult;
import io.odradek.wire.message.WriteTxnMarkersResponse.WritableTxnMarkerResult;
import io.odradek.wire.message.WriteTxnMarkersResponse.WritableTxnMarkerTopicResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntFunction;

/**
 * Handles WriteTxnMarkers, by which a transaction coordinator, or an operator aborting a hanging transaction, has
 * partition leaders append commit or abort markers. Responds once every in-sync replica has the markers.
 */
final class WriteTxnMarkersHandler implements ApiHandler<WriteTxnMarkersRequest> {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** One marker for one partition. */
    private record MarkerWrite(int index, PartitionKey key, TxnMarkerRequest marker) {}

    private final ReplicaManager replicas;
    private final PartitionShards shards;
    private final MetadataView metadata;

    WriteTxnMarkersHandler(ReplicaManager replicas, MetadataView metadata) {
        this.replicas = replicas;
        this.shards = replicas.shards();
        this.metadata = metadata;
    }

    @Override
    public ApiKey key() {
        return ApiKey.WRITE_TXN_MARKERS;
    }

    /** Collects the results from the event loops. */
    private final class Call implements AppendResultSink {
        private final RequestContext context;
        private final WriteTxnMarkersRequest request;
        private final Responder responder;
        private final AtomicReferenceArray<ErrorCode> errors;
        private final AtomicInteger remaining;

        Call(RequestContext context, WriteTxnMarkersRequest request, int parts, Responder responder) {
            this.context = context;
            this.request = request;
            this.responder = responder;
            this.errors = new AtomicReferenceArray<>(parts);
            // One extra count for the handler, so that no response is sent while it is still dispatching.
            this.remaining = new AtomicInteger(parts + 1);
        }

        @Override
        public void acked(int index, PartitionAppendResult result) {
            put(index, result.error());
        }

        void put(int index, ErrorCode error) {
            errors.setPlain(index, error);
            countDown();
        }

        void countDown() {
            if (remaining.decrementAndGet() == 0) {
                ForcedMarkerReporter.report(replicas.events(), context, request, errors::getPlain);
                responder.reply(response(request, errors::getPlain));
            }
        }
    }

    @Override
    public void handle(RequestContext context, WriteTxnMarkersRequest request, Responder responder) {
        ClusterImage image = metadata.current();
        Call call = new Call(context, request, partitionCount(request), responder);
        List<List<MarkerWrite>> byShard = new ArrayList<>();
        for (int i = 0; i < shards.count(); i++) {
            byShard.add(new ArrayList<>(0));
        }
        int next = 0;
        for (WritableTxnMarker marker : request.markers()) {
            for (WritableTxnMarkerTopic topic : marker.topics()) {
                Optional<TopicImage> found = image.topic(topic.name());
                for (int i = 0; i < topic.partitionIndexes().size(); i++) {
                    int partition = topic.partitionIndexes().get(i);
                    int slot = next++;
                    if (found.isEmpty()
                            || partition < 0
                            || partition >= found.get().partitions().size()) {
                        call.put(slot, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
                        continue;
                    }
                    PartitionKey key = new PartitionKey(found.get().id(), partition);
                    byShard.get(shards.indexOf(key.topicId(), partition))
                            .add(new MarkerWrite(slot, key, of(marker, topic, i)));
                }
            }
        }
        for (int i = 0; i < byShard.size(); i++) {
            List<MarkerWrite> items = byShard.get(i);
            int owner = i;
            if (!items.isEmpty()) {
                shards.shard(i).execute(() -> write(owner, items, call));
            }
        }
        call.countDown();
    }

    private static TxnMarkerRequest of(WritableTxnMarker marker, WritableTxnMarkerTopic topic, int index) {
        List<Integer> epochs = topic.leaderEpochs();
        return new TxnMarkerRequest(
                marker.producerId(),
                marker.producerEpoch(),
                marker.transactionResult(),
                marker.coordinatorEpoch(),
                marker.transactionVersion(),
                marker.startedMs(),
                index < epochs.size() ? epochs.get(index) : -1);
    }

    private void write(int owner, List<MarkerWrite> items, Call call) {
        ShardAppendRequest batch = new ShardAppendRequest(call, (short) -1, TIMEOUT_NANOS);
        for (MarkerWrite markerWrite : items) {
            replicas.replicas(owner).writeMarker(markerWrite.key, markerWrite.marker, batch, markerWrite.index);
        }
        batch.startTimer(shards.shard(owner));
    }

    private static int partitionCount(WriteTxnMarkersRequest request) {
        return request.markers().stream()
                .flatMap(marker -> marker.topics().stream())
                .mapToInt(topic -> topic.partitionIndexes().size())
                .sum();
    }

    /**
     * @param errors the error of each partition, in request order
     */
    private static WriteTxnMarkersResponse response(WriteTxnMarkersRequest request, IntFunction<ErrorCode> errors) {
        List<WritableTxnMarkerResult> markers =
                new ArrayList<>(request.markers().size());
        int next = 0;
        for (WritableTxnMarker marker : request.markers()) {
            List<WritableTxnMarkerTopicResult> topics =
                    new ArrayList<>(marker.topics().size());
            for (WritableTxnMarkerTopic topic : marker.topics()) {
                List<WritableTxnMarkerPartitionResult> partitions = new ArrayList<>();
                for (int partition : topic.partitionIndexes()) {
                    partitions.add(new WritableTxnMarkerPartitionResult(
                            partition, errors.apply(next++).code()));
                }
                topics.add(new WritableTxnMarkerTopicResult(topic.name(), partitions));
            }
            markers.add(new WritableTxnMarkerResult(marker.producerId(), topics));
        }
        return new WriteTxnMarkersResponse(markers);
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, WriteTxnMarkersRequest request, ErrorCode error, String message) {
        return Optional.of(response(request, _ -> error));
    }
}
