package io.odradek.broker.replica;

import io.odradek.broker.net.peer.BrokerCaller;
import io.odradek.broker.replica.partition.PartitionAccess;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.common.runtime.Futures;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.ListOffsetsRequest;
import io.odradek.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import io.odradek.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import io.odradek.wire.message.ListOffsetsResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the high watermarks of partitions. Uses the local replica if there is one, which on a follower may be
 * slightly stale, and otherwise sends one ListOffsets request to each leader. Thread-safe.
 */
public final class EndOffsetLookup {
    private static final short VERSION = 7;
    private static final long LATEST = -1;

    private record PartitionEnd(String topic, int partition, long offset) {}

    private final ReplicaManager replicas;
    private final boolean trustsFollowers;

    public EndOffsetLookup(ReplicaManager replicas) {
        this(replicas, true);
    }

    private EndOffsetLookup(ReplicaManager replicas, boolean trustsFollowers) {
        this.replicas = replicas;
        this.trustsFollowers = trustsFollowers;
    }

    /** Creates a lookup that is never stale: it also queries the leaders of partitions that this broker follows. */
    public static EndOffsetLookup ofLeaders(ReplicaManager replicas) {
        return new EndOffsetLookup(replicas, false);
    }

    /** The offsets by topic and partition; partitions whose lookup failed are omitted. */
    public CompletableFuture<Map<String, Map<Integer, Long>>> of(
            ClusterImage image, Map<String, Set<Integer>> requested) {
        List<CompletableFuture<List<PartitionEnd>>> parts = new ArrayList<>();
        parts.add(replicas.gather(shardReplicas -> localEnds(image, requested, shardReplicas))
                .thenApply(all -> all.stream().flatMap(List::stream).toList()));
        groupRemoteByLeader(image, requested).forEach((leader, topics) -> parts.add(listOffsets(leader, topics)));
        return Futures.all(parts).thenApply(found -> {
            Map<String, Map<Integer, Long>> ends = new HashMap<>();
            found.forEach(part -> part.forEach(
                    end -> ends.computeIfAbsent(end.topic, _ -> new HashMap<>()).put(end.partition, end.offset)));
            return ends;
        });
    }

    private static List<PartitionEnd> localEnds(
            ClusterImage image, Map<String, Set<Integer>> requested, ShardReplicas shardReplicas) {
        List<PartitionEnd> ends = new ArrayList<>();
        requested.forEach((name, partitions) -> image.topic(name).ifPresent(topic -> {
            for (int partition : partitions) {
                @Nullable PartitionAccess replica = shardReplicas.access(new PartitionKey(topic.id(), partition));
                if (replica != null) {
                    ends.add(new PartitionEnd(name, partition, replica.replica().highWatermark()));
                }
            }
        }));
        return ends;
    }

    private boolean isLocal(PartitionImage partition) {
        return trustsFollowers ? partition.isReplica(replicas.brokerId()) : partition.leader() == replicas.brokerId();
    }

    /** The partitions to query remotely, by leader and topic. A leader's response overrides the local value. */
    private Map<Integer, Map<String, List<Integer>>> groupRemoteByLeader(
            ClusterImage image, Map<String, Set<Integer>> requested) {
        Map<Integer, Map<String, List<Integer>>> byLeader = new TreeMap<>();
        requested.forEach((name, partitions) -> image.topic(name).ifPresent(topic -> {
            for (int partition : partitions) {
                image.partition(topic.id(), partition)
                        .filter(at -> !isLocal(at) && at.leader() >= 0)
                        .ifPresent(at -> byLeader.computeIfAbsent(at.leader(), _ -> new TreeMap<>())
                                .computeIfAbsent(name, _ -> new ArrayList<>())
                                .add(partition));
            }
        }));
        return byLeader;
    }

    private CompletableFuture<List<PartitionEnd>> listOffsets(int leader, Map<String, List<Integer>> requested) {
        ListOffsetsRequest request = ListOffsetsRequest.builder()
                .replicaId(-1)
                .topics(requested.entrySet().stream()
                        .map(topic -> new ListOffsetsTopic(
                                topic.getKey(),
                                topic.getValue().stream()
                                        .map(partition -> ListOffsetsPartition.builder()
                                                .partitionIndex(partition)
                                                .currentLeaderEpoch(-1)
                                                .timestamp(LATEST)
                                                .build())
                                        .toList()))
                        .toList())
                .build();
        CompletableFuture<List<PartitionEnd>> ends = new CompletableFuture<>();
        replicas.shards().shard(0).execute(() -> {
            BrokerCaller calls = replicas.replicas(0).calls();
            calls.call(leader, request, VERSION, response -> ends.complete(ends(response)));
        });
        return ends;
    }

    private static List<PartitionEnd> ends(@Nullable Response response) {
        return response instanceof ListOffsetsResponse listed
                ? listed.topics().stream()
                        .flatMap(topic -> topic.partitions().stream()
                                .filter(partition -> partition.errorCode() == 0)
                                .map(partition ->
                                        new PartitionEnd(topic.name(), partition.partitionIndex(), partition.offset())))
                        .toList()
                : List.of();
    }
}
