package io.odradek.broker.mirror.cluster;

import com.google.protobuf.InvalidProtocolBufferException;
import io.odradek.broker.mirror.host.Async;
import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.host.MirrorHost;
import io.odradek.broker.net.peer.InterBrokerRequestSender;
import io.odradek.common.runtime.Futures;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.control.mirror.CommitOffsets;
import io.odradek.wire.control.mirror.GroupOffsets;
import io.odradek.wire.control.mirror.LedPartition;
import io.odradek.wire.control.mirror.MirrorCheckpoint;
import io.odradek.wire.control.mirror.SyncRequest;
import io.odradek.wire.control.mirror.SyncResponse;
import io.odradek.wire.control.mirror.TopicIds;
import io.odradek.wire.message.SyncMirrorsRequest;
import io.odradek.wire.message.SyncMirrorsResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Sends requests to the brokers of this cluster. Futures complete on {@link MirrorHost#loop}, to which it is confined. */
public final class OwnCluster {
    private static final int OFFSETS_PER_REQUEST = 20_000;

    private final MirrorHost host;
    private final InterBrokerRequestSender sender;

    public OwnCluster(MirrorHost host) {
        this.host = host;
        this.sender = new InterBrokerRequestSender(
                host.loop(),
                host.peers(),
                broker -> InterBrokerRequestSender.Address.of(host.image(), broker, host.listener()));
    }

    public <R extends Response> CompletableFuture<R> call(int broker, Request request, Class<R> type) {
        var result = new CompletableFuture<R>();
        sender.call(broker, request, (short) 0, response -> {
            var _ = response == null
                    ? result.completeExceptionally(MirrorException.retriable("Broker " + broker + " did not respond."))
                    : result.complete(type.cast(response));
        });
        return result;
    }

    private CompletableFuture<SyncResponse> send(int broker, SyncRequest.Builder request) {
        return call(
                        broker,
                        new SyncMirrorsRequest(ByteBuffer.wrap(request.build().toByteArray())),
                        SyncMirrorsResponse.class)
                .thenApply(response -> {
                    if (response.errorCode() != 0) {
                        throw new MirrorException(
                                ErrorCode.forCode(response.errorCode()), String.valueOf(response.errorMessage()));
                    }
                    try {
                        return SyncResponse.parseFrom(response.body());
                    } catch (InvalidProtocolBufferException _) {
                        throw MirrorException.retriable("Broker " + broker + " sent a malformed response.");
                    }
                });
    }

    /** Merges the responses of all brokers that are not fenced. One that fails is left out. */
    CompletableFuture<SyncResponse> sendToAll(SyncRequest.Builder request) {
        return Futures.all(MirrorHost.liveBrokers(host.image()).stream()
                        .map(broker -> send(broker, request).exceptionally(_ -> SyncResponse.getDefaultInstance()))
                        .toList())
                .thenApply(SyncRequestHandler::merge);
    }

    static TopicIds ids(Collection<UUID> topics) {
        return TopicIds.newBuilder()
                .addAllIds(Uuids.toProto(List.copyOf(topics)))
                .build();
    }

    /** The offsets of the topics' partitions, without groups. A topic is left out if one of its partitions is unavailable. */
    public CompletableFuture<Map<UUID, MirrorCheckpoint>> partitions(Collection<UUID> topics) {
        return sendToAll(SyncRequest.newBuilder().setReadPartitions(ids(topics)))
                .thenApply(response -> complete(response, topics, host.image()));
    }

    /** The topics all of whose partitions were reported by their leaders in {@code image}. */
    static Map<UUID, MirrorCheckpoint> complete(SyncResponse response, Collection<UUID> topics, ClusterImage image) {
        Map<UUID, Map<Integer, LedPartition>> found = new HashMap<>();
        for (LedPartition led : response.getPartitionsList()) {
            UUID id = Uuids.fromProto(led.getTopicId());
            if (image.partition(id, led.getPartition())
                    .filter(partition -> partition.leaderEpoch() == led.getLeaderEpoch())
                    .isPresent()) {
                found.computeIfAbsent(id, _ -> new TreeMap<>()).put(led.getPartition(), led);
            }
        }
        Map<UUID, MirrorCheckpoint> checkpoints = new TreeMap<>();
        for (UUID id : topics) {
            Collection<LedPartition> partitions =
                    found.getOrDefault(id, Map.of()).values();
            if (image.topic(id)
                    .filter(topic -> topic.partitions().size() == partitions.size())
                    .isPresent()) {
                MirrorCheckpoint.Builder checkpoint =
                        MirrorCheckpoint.newBuilder().setTopicId(Uuids.toProto(id));
                partitions.forEach(led -> checkpoint
                        .addStartOffsets(led.getStartOffset())
                        .addStableOffsets(led.getStableOffset())
                        .addEndOffsets(led.getEndOffset()));
                checkpoints.put(id, checkpoint.build());
            }
        }
        return checkpoints;
    }

    /** Stores group offsets at their coordinators. Completes with the groups that were skipped, each with the reason. */
    public CompletableFuture<List<String>> commit(CommitOffsets request) {
        return commit(request, SyncRequest.newBuilder()::setCommitOffsets);
    }

    /** The same for the start offsets of share groups. */
    public CompletableFuture<List<String>> commitShare(CommitOffsets request) {
        return commit(request, SyncRequest.newBuilder()::setCommitShareOffsets);
    }

    private CompletableFuture<List<String>> commit(
            CommitOffsets request, Function<CommitOffsets, SyncRequest.Builder> kind) {
        ClusterImage image = host.image();
        Optional<TopicImage> offsets = image.topic(CoordinatorTopics.GROUPS);
        if (offsets.isEmpty() && request.getGroupsCount() > 0) {
            host.coordinators().createOffsetsTopic();
            return CompletableFuture.failedFuture(new MirrorException(
                    ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, CoordinatorTopics.GROUPS + " is being created."));
        }
        Map<Integer, List<GroupOffsets>> byBroker = new TreeMap<>();
        for (GroupOffsets group : request.getGroupsList()) {
            int leader = CoordinatorTopics.partitionFor(image, CoordinatorTopics.GROUPS, group.getGroup())
                    .orElseThrow()
                    .leader();
            byBroker.computeIfAbsent(leader, _ -> new ArrayList<>()).add(group);
        }
        CommitOffsets.Builder empty = request.toBuilder().clearGroups();
        List<CompletableFuture<List<String>>> calls = new ArrayList<>();
        if (request.getRewoundTopicIdsCount() > 0) {
            offsets.stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .map(PartitionImage::leader)
                    .distinct()
                    .sorted()
                    .forEach(broker -> calls.add(commitAt(broker, kind.apply(empty.build()))));
        }
        CommitOffsets plain = empty.clearRewoundTopicIds().build();
        byBroker.forEach((broker, groups) -> calls.add(Async.inChunks(
                groups,
                GroupOffsets::getOffsetsCount,
                OFFSETS_PER_REQUEST,
                chunk -> commitAt(
                        broker, kind.apply(plain.toBuilder().addAllGroups(chunk).build())))));
        return Futures.all(calls)
                .thenApply(skipped -> skipped.stream()
                        .flatMap(List::stream)
                        .distinct()
                        .sorted()
                        .toList());
    }

    private CompletableFuture<List<String>> commitAt(int broker, SyncRequest.Builder request) {
        return broker == PartitionImage.NO_LEADER
                ? CompletableFuture.failedFuture(
                        MirrorException.retriable("A partition of " + CoordinatorTopics.GROUPS + " has no leader."))
                : send(broker, request).thenApply(SyncResponse::getSkippedGroupsList);
    }

    public void close() {
        sender.close();
    }
}
