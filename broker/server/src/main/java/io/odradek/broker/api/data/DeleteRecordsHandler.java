package io.odradek.broker.api.data;

import io.odradek.broker.api.RequestCauses;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.broker.replica.PartitionShards;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.config.TopicKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.DeleteRecordsRequest;
import io.odradek.wire.message.DeleteRecordsRequest.DeleteRecordsPartition;
import io.odradek.wire.message.DeleteRecordsRequest.DeleteRecordsTopic;
import io.odradek.wire.message.DeleteRecordsResponse;
import io.odradek.wire.message.DeleteRecordsResponse.DeleteRecordsPartitionResult;
import io.odradek.wire.message.DeleteRecordsResponse.DeleteRecordsTopicResult;
import java.util.List;
import java.util.Optional;

/**
 * Handles DeleteRecords (KIP-107). Advances a partition's log start offset and responds once every in-sync replica has
 * done the same, so that the records cannot reappear after a leader change.
 */
final class DeleteRecordsHandler implements ApiHandler<DeleteRecordsRequest> {
    private final ReplicaManager replicas;
    private final PartitionShards shards;
    private final MetadataView metadata;
    private final TopicConfigs configs;

    DeleteRecordsHandler(ReplicaManager replicas, MetadataView metadata, TopicConfigs configs) {
        this.replicas = replicas;
        this.shards = replicas.shards();
        this.metadata = metadata;
        this.configs = configs;
    }

    @Override
    public ApiKey key() {
        return ApiKey.DELETE_RECORDS;
    }

    @Override
    public void handle(RequestContext context, DeleteRecordsRequest request, Responder responder) {
        DeleteRecordsCall call =
                new DeleteRecordsCall(request, RequestCauses.of(CauseCode.DELETE_RECORDS, key(), context), responder);
        ClusterImage image = metadata.current();
        int next = 0;
        for (DeleteRecordsTopic topic : request.topics()) {
            Optional<TopicImage> found = image.topic(topic.name());
            boolean deletable =
                    found.isEmpty() || allowsDeletion(configs.effective(image, topic.name(), TopicKeys.CLEANUP_POLICY));
            for (DeleteRecordsPartition partition : topic.partitions()) {
                int at = next++;
                int index = partition.partitionIndex();
                if (found.isEmpty()
                        || index < 0
                        || index >= found.get().partitions().size()) {
                    call.deleted(at, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, -1);
                } else if (!deletable) {
                    call.deleted(at, ErrorCode.POLICY_VIOLATION, -1);
                } else {
                    dispatch(new PartitionKey(found.get().id(), index), partition.offset(), at, call);
                }
            }
        }
        call.dispatched(context.shard());
    }

    private void dispatch(PartitionKey key, long before, int index, DeleteRecordsCall call) {
        int owner = shards.indexOf(key.topicId(), key.partition());
        shards.shard(owner).execute(() -> replicas.replicas(owner).deleteRecords(key, before, index, call));
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, DeleteRecordsRequest request, ErrorCode error, String message) {
        return Optional.of(new DeleteRecordsResponse(
                0,
                request.topics().stream()
                        .map(topic -> new DeleteRecordsTopicResult(
                                topic.name(),
                                topic.partitions().stream()
                                        .map(partition -> new DeleteRecordsPartitionResult(
                                                partition.partitionIndex(), -1, error.code()))
                                        .toList()))
                        .toList()));
    }

    /** With an empty policy, DeleteRecords is the only way to remove records. */
    private static boolean allowsDeletion(List<String> cleanupPolicy) {
        return cleanupPolicy.isEmpty() || cleanupPolicy.contains("delete");
    }
}
