package io.odradek.broker.api;

import io.odradek.broker.config.LogDirs;
import io.odradek.broker.net.ApiHandler;
import io.odradek.broker.net.RequestContext;
import io.odradek.broker.net.Responder;
import io.odradek.broker.replica.FutureReplica;
import io.odradek.broker.replica.ReplicaService;
import io.odradek.broker.replica.ReplicaSizes;
import io.odradek.broker.replica.ShardReplicas;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.log.io.Disk;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.DescribeLogDirsRequest;
import io.odradek.wire.message.DescribeLogDirsRequest.DescribableLogDirTopic;
import io.odradek.wire.message.DescribeLogDirsResponse;
import io.odradek.wire.message.DescribeLogDirsResponse.DescribeLogDirsPartition;
import io.odradek.wire.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import io.odradek.wire.message.DescribeLogDirsResponse.DescribeLogDirsTopic;
import java.io.IOException;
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
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** DescribeLogDirs: what each log directory holds. */
final class DescribeLogDirsHandler implements ApiHandler<DescribeLogDirsRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(DescribeLogDirsHandler.class);
    private static final long UNKNOWN_BYTES = -1;
    private static final short WHOLE_ERROR = 3;
    private static final short UNKNOWN = ErrorCode.UNKNOWN_SERVER_ERROR.code();

    private record Sized(Path directory, String topic, DescribeLogDirsPartition partition) {}

    private final ReplicaService replicas;
    private final Disk disk;
    private final Executor io;

    DescribeLogDirsHandler(ReplicaService replicas, Disk disk, Executor io) {
        this.replicas = replicas;
        this.disk = disk;
        this.io = io;
    }

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_LOG_DIRS;
    }

    @Override
    public short minVersion() {
        return 0;
    }

    @Override
    public short maxVersion() {
        return 5;
    }

    @Override
    public void handle(RequestContext context, DescribeLogDirsRequest request, Responder responder) {
        @Nullable Map<String, Set<Integer>> wanted = wanted(request);
        var _ = ReplicaSizes.of(
                        replicas,
                        replica -> has(wanted, replica.topic(), replica.key().partition()),
                        DescribeLogDirsHandler::sized)
                .thenCombineAsync(replicas.gather(part -> futures(part, wanted)), this::response, io)
                .exceptionally(_ ->
                        new DescribeLogDirsResponse(0, context.apiVersion() >= WHOLE_ERROR ? UNKNOWN : 0, List.of()))
                .thenAccept(responder::reply);
    }

    /** Null: all. */
    private static @Nullable Map<String, Set<Integer>> wanted(DescribeLogDirsRequest request) {
        @Nullable List<DescribableLogDirTopic> topics = request.topics();
        if (topics == null) {
            return null;
        }
        Map<String, Set<Integer>> wanted = new HashMap<>();
        for (DescribableLogDirTopic topic : topics) {
            wanted.computeIfAbsent(topic.topic(), _ -> new HashSet<>()).addAll(topic.partitions());
        }
        return wanted;
    }

    private static boolean has(@Nullable Map<String, Set<Integer>> wanted, String topic, int partition) {
        return wanted == null || wanted.getOrDefault(topic, Set.of()).contains(partition);
    }

    private static Sized sized(PartitionAccess access, long bytes) {
        long lag = Math.max(0, access.replica().highWatermark() - access.log().logEndOffset());
        return new Sized(
                Objects.requireNonNull(access.log().directory().getParent(), "a log is in a log directory"),
                access.topic(),
                new DescribeLogDirsPartition(access.key().partition(), bytes, lag, false));
    }

    private static List<FutureReplica> futures(ShardReplicas part, @Nullable Map<String, Set<Integer>> wanted) {
        return part.futures().stream()
                .filter(f -> has(wanted, f.topic(), f.partition()))
                .toList();
    }

    private DescribeLogDirsResponse response(List<Sized> sizes, List<List<FutureReplica>> futures) {
        Map<Path, Map<String, List<DescribeLogDirsPartition>>> byDirectory = new TreeMap<>();
        Map<UUID, Path> paths = new HashMap<>();
        Set<Path> offline = new TreeSet<>();
        for (LogDirs.State state : replicas.directories().states()) {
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
        for (Sized sized : sizes) {
            if (!offline.contains(sized.directory)) {
                byDirectory
                        .computeIfAbsent(sized.directory, _ -> new TreeMap<>())
                        .computeIfAbsent(sized.topic, _ -> new ArrayList<>())
                        .add(sized.partition);
            }
        }
        List<Path> cordoned =
                replicas.directories().cordoned().stream().map(paths::get).toList();
        List<DescribeLogDirsResult> results = new ArrayList<>();
        byDirectory.forEach((path, topics) -> {
            List<DescribeLogDirsTopic> list = new ArrayList<>();
            topics.forEach((name, parts) -> list.add(new DescribeLogDirsTopic(name, parts)));
            results.add(online(path, list, cordoned.contains(path)));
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

    private DescribeLogDirsResult online(Path path, List<DescribeLogDirsTopic> topics, boolean cordoned) {
        long total = UNKNOWN_BYTES;
        long usable = UNKNOWN_BYTES;
        try {
            usable = disk.usableBytes(path);
            total = disk.totalBytes(path);
        } catch (IOException e) {
            LOG.warn("The room left in {} cannot be told.", path, e);
        }
        return new DescribeLogDirsResult(
                ErrorCode.NONE.code(), path.toAbsolutePath().toString(), topics, total, usable, cordoned);
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, DescribeLogDirsRequest request, ErrorCode error, String message) {
        return Optional.of(
                new DescribeLogDirsResponse(0, context.apiVersion() >= WHOLE_ERROR ? error.code() : 0, List.of()));
    }
}
