package io.odradek.broker.api.data;

import io.odradek.broker.fetch.FetchSessionCache;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.broker.replica.PartitionShards;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.Limits;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.FetchResponse.FetchableTopicResponse;
import io.odradek.wire.message.FetchResponse.PartitionData;
import java.util.List;
import java.util.Optional;

/** Handles Fetch from consumers and followers by routing each request to the event loop that owns its fetch session. */
final class FetchHandler implements ApiHandler<FetchRequest> {
    private static final short LAST_FETCHED_EPOCH_VERSION = 12;
    private static final short REPLICA_STATE_VERSION = 15;
    private static final int CONSUMER = -1;

    private final PartitionShards shards;
    private final List<FetchSessionCache> sessions;

    /**
     * @param sessions one for each shard, in order
     */
    FetchHandler(PartitionShards shards, List<FetchSessionCache> sessions) {
        this.shards = shards;
        this.sessions = sessions;
    }

    @Override
    public ApiKey key() {
        return ApiKey.FETCH;
    }

    @SuppressWarnings("ReferenceEquality") // Each event loop has exactly one instance.
    @Override
    public void handle(RequestContext context, FetchRequest request, Responder responder) {
        int replica = context.apiVersion() >= REPLICA_STATE_VERSION
                ? request.replicaState().replicaId()
                : request.replicaId();
        // Replica ids below -1 belong to tools that inspect followers; they fetch as consumers. So does any version
        // without log divergence detection, which Odradek's followers never use.
        int follower = context.apiVersion() >= LAST_FETCHED_EPOCH_VERSION ? Math.max(-1, replica) : CONSUMER;
        int owner = sessions.get(shards.indexOf(context.shard())).shardIndexOf(request, follower >= 0);
        responder.worksOn(shards.shard(owner));
        FetchSessionCache cache = sessions.get(owner);
        if (shards.shard(owner) == context.shard()) {
            cache.fetch(context, request, responder, follower);
        } else {
            shards.shard(owner).execute(() -> cache.fetch(context, request, responder, follower));
        }
    }

    @Override
    public Optional<Response> failure(RequestContext context, FetchRequest request, ErrorCode error, String message) {
        return Optional.of(FetchResponse.builder()
                .responses(request.topics().stream()
                        .map(topic -> new FetchableTopicResponse(
                                topic.topic(),
                                topic.topicId(),
                                topic.partitions().stream()
                                        .map(partition -> failed(partition.partition(), error))
                                        .toList()))
                        .toList())
                .build());
    }

    private static PartitionData failed(int partition, ErrorCode error) {
        return PartitionData.builder()
                .partitionIndex(partition)
                .errorCode(error.code())
                .highWatermark(-1)
                .preferredReadReplica(-1)
                .records(new ByteRecords(Limits.EMPTY))
                .build();
    }
}
