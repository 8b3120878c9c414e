package io.odradek.broker.api.data;

import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.AlterReplicaLogDirsRequest;
import io.odradek.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDir;
import io.odradek.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic;
import io.odradek.wire.message.AlterReplicaLogDirsResponse;
import io.odradek.wire.message.AlterReplicaLogDirsResponse.AlterReplicaLogDirPartitionResult;
import io.odradek.wire.message.AlterReplicaLogDirsResponse.AlterReplicaLogDirTopicResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Handles AlterReplicaLogDirs, which moves replicas between the log directories of this broker (KIP-113). */
record AlterReplicaLogDirsHandler(ReplicaManager replicas, MetadataView metadata)
        implements ApiHandler<AlterReplicaLogDirsRequest> {

    private record PendingMove(String topic, CompletableFuture<AlterReplicaLogDirPartitionResult> result) {}

    @Override
    public ApiKey key() {
        return ApiKey.ALTER_REPLICA_LOG_DIRS;
    }

    @Override
    public void handle(RequestContext context, AlterReplicaLogDirsRequest request, Responder responder) {
        ClusterImage image = metadata.current();
        List<PendingMove> moves = new ArrayList<>();
        for (AlterReplicaLogDir directory : request.dirs()) {
            for (AlterReplicaLogDirTopic topic : directory.topics()) {
                Optional<UUID> id = image.topic(topic.name()).map(TopicImage::id);
                for (int partition : topic.partitions()) {
                    CompletableFuture<AlterReplicaLogDirPartitionResult> result = new CompletableFuture<>();
                    moves.add(new PendingMove(topic.name(), result));
                    replicas.moveReplica(
                            topic.name(),
                            partition,
                            id,
                            directory.path(),
                            error -> result.complete(new AlterReplicaLogDirPartitionResult(partition, error.code())));
                }
            }
        }
        var _ = CompletableFuture.allOf(moves.stream().map(PendingMove::result).toArray(CompletableFuture[]::new))
                .thenRun(() -> responder.reply(response(moves)));
    }

    private static AlterReplicaLogDirsResponse response(List<PendingMove> moves) {
        Map<String, List<AlterReplicaLogDirPartitionResult>> byTopic = new TreeMap<>();
        for (PendingMove move : moves) {
            byTopic.computeIfAbsent(move.topic, _ -> new ArrayList<>()).add(move.result.join());
        }
        List<AlterReplicaLogDirTopicResult> results = new ArrayList<>();
        byTopic.forEach((topic, list) -> results.add(new AlterReplicaLogDirTopicResult(topic, list)));
        return new AlterReplicaLogDirsResponse(0, results);
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, AlterReplicaLogDirsRequest request, ErrorCode error, String message) {
        List<PendingMove> failed = new ArrayList<>();
        for (AlterReplicaLogDir directory : request.dirs()) {
            for (AlterReplicaLogDirTopic topic : directory.topics()) {
                for (int partition : topic.partitions()) {
                    failed.add(new PendingMove(
                            topic.name(),
                            CompletableFuture.completedFuture(
                                    new AlterReplicaLogDirPartitionResult(partition, error.code()))));
                }
            }
        }
        return Optional.of(response(failed));
    }
}
