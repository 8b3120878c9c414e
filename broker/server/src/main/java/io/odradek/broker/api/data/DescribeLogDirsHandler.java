package io.odradek.broker.api.data;

import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.broker.replica.FutureReplica;
import io.odradek.broker.replica.ReplicaManager;
import io.odradek.broker.replica.ReplicaSizeScanner;
import io.odradek.broker.replica.ShardReplicas;
import io.odradek.broker.replica.disk.LogDirSpace;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.config.node.ConfiguredLogDirs;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.DescribeLogDirsRequest;
import io.odradek.wire.message.DescribeLogDirsRequest.DescribableLogDirTopic;
import io.odradek.wire.message.DescribeLogDirsResponse;
import io.odradek.wire.message.DescribeLogDirsResponse.DescribeLogDirsPartition;
import io.odradek.wire.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import io.odradek.wire.message.DescribeLogDirsResponse.DescribeLogDirsTopic;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Handles DescribeLogDirs: returns the replicas, their sizes and the free space of each log directory. */
record DescribeLogDirsHandler(ReplicaManager replicas) implements ApiHandler<DescribeLogDirsRequest> {

    private static final long UNKNOWN_BYTES = -1;
    private static final short TOP_LEVEL_ERROR_VERSION = 3;
    private static final short UNKNOWN = ErrorCode.UNKNOWN_SERVER_ERROR.code();

    private record ReplicaSize(Path directory, String topic, DescribeLogDirsPartition partition) {}

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_LOG_DIRS;
    }

    @Override
    public void handle(RequestContext context, DescribeLogDirsRequest request, Responder responder) {
        @Nullable Map<String, Set<Integer>> requested = requestedPartitions(request);
        var _ = ReplicaSizeScanner.of(
                        replicas,
                        replica -> isRequested(
                                requested, replica.topic(), replica.key().partition()),
                        DescribeLogDirsHandler::replicaSize)
                .thenCompose(sizes -> replicas.gather(part -> futures(part, requested))
                        .thenCombineAsync(
                                replicas.diskUsage(),
                                (futures, disks) -> response(sizes, futures, disks),
                                replicas.io()))
                .exceptionally(_ -> new DescribeLogDirsResponse(
                        0, context.apiVersion() >= TOP_LEVEL_ERROR_VERSION ? UNKNOWN : 0, List.of()))
                .thenAccept(responder::reply);
    }

    /** Returns null if all partitions are requested. */
    private static @Nullable Map<String, Set<Integer>> requestedPartitions(DescribeLogDirsRequest request) {
        @Nullable List<DescribableLogDirTopic> topics = request.topics();
        if (topics == null) {
            return null;
        }
        Map<String, Set<Integer>> requested = new HashMap<>();
        for (DescribableLogDirTopic topic : topics) {
            requested.computeIfAbsent(topic.topic(), _ -> new HashSet<>()).addAll(topic.partitions());
        }
        return requested;
    }

    private static boolean isRequested(@Nullable Map<String, Set<Integer>> requested, String topic, int partition) {
        return requested == null || requested.getOrDefault(topic, Set.of()).contains(partition);
    }

    private static ReplicaSize replicaSize(PartitionAccess access, long bytes) {
        long lag = Math.max(0, access.replica().highWatermark() - access.log().logEndOffset());
        return new ReplicaSize(
                Objects.requireNonNull(access.log().directory().getParent(), "log has no parent directory"),
                access.topic(),
                new DescribeLogDirsPartition(access.key().partition(), bytes, lag, false));
    }

    private static List<FutureReplica> futures(ShardReplicas part, @Nullable Map<String, Set<Integer>> requested) {
        return part.futureReplicas().stream()
                .filter(f -> isRequested(requested, f.topic(), f.partition()))
                .toList();
    }

    private DescribeLogDirsResponse response(
            List<ReplicaSize> sizes, List<List<FutureReplica>> futures, Map<Path, LogDirSpace.Usage> disks) {
        Map<Path, Map<String, List<DescribeLogDirsPartition>>> byDirectory = new TreeMap<>();
        Map<UUID, Path> paths = new HashMap<>();
        Set<Path> offline = new TreeSet<>();
        for (ConfiguredLogDirs.State state : replicas.directories().states()) {
            if (state.online()) {
                byDirectory.put(state.path(), new TreeMap<>());
                paths.put(state.id(), state.path());
            } else {
                offline.add(state.path());
            }
        }
        for (FutureReplica future : futures.stream().flatMap(List::stream).toList()) {
            @Nullable Path path = paths.get(future.directory());
            if (path != null) {
                byDirectory
                        .computeIfAbsent(path, _ -> new TreeMap<>())
                        .computeIfAbsent(future.topic(), _ -> new ArrayList<>())
                        .add(new DescribeLogDirsPartition(
                                future.partition(), future.sizeInBytes(), future.lag(), true));
            }
        }
        for (ReplicaSize replicaSize : sizes) {
            if (!offline.contains(replicaSize.directory)) {
                byDirectory
                        .computeIfAbsent(replicaSize.directory, _ -> new TreeMap<>())
                        .computeIfAbsent(replicaSize.topic, _ -> new ArrayList<>())
                        .add(replicaSize.partition);
            }
        }
        List<Path> cordoned =
                replicas.directories().cordoned().stream().map(paths::get).toList();
        List<DescribeLogDirsResult> results = new ArrayList<>();
        byDirectory.forEach((path, topics) -> {
            List<DescribeLogDirsTopic> list = new ArrayList<>();
            topics.forEach((name, parts) -> list.add(new DescribeLogDirsTopic(name, parts)));
            LogDirSpace.Usage usage = disks.getOrDefault(path, LogDirSpace.Usage.UNKNOWN);
            results.add(new DescribeLogDirsResult(
                    ErrorCode.NONE.code(),
                    path.toAbsolutePath().toString(),
                    list,
                    usage.totalBytes(),
                    usage.usableBytes(),
                    cordoned.contains(path)));
        });
        for (Path path : offline) {
            results.add(new DescribeLogDirsResult(
                    ErrorCode.KAFKA_STORAGE_ERROR.code(),
                    path.toAbsolutePath().toString(),
                    List.of(),
                    UNKNOWN_BYTES,
                    UNKNOWN_BYTES,
                    false));
        }
        return new DescribeLogDirsResponse(0, ErrorCode.NONE.code(), results);
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, DescribeLogDirsRequest request, ErrorCode error, String message) {
        return Optional.of(new DescribeLogDirsResponse(
                0, context.apiVersion() >= TOP_LEVEL_ERROR_VERSION ? error.code() : 0, List.of()));
    }
}
