package io.odradek.broker.coordinator.group.sim;

import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Limits;
import io.odradek.wire.message.OffsetCommitRequest;
import io.odradek.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.odradek.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.odradek.wire.message.OffsetCommitResponse;
import io.odradek.wire.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.odradek.wire.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.odradek.wire.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.odradek.wire.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A member's offset handling, for either protocol: it fetches its start positions, advances and commits. */
final class SimOffsets {
    /** The identity with which a member commits. */
    record Committer(String memberId, @Nullable String instanceId, int generationOrEpoch) {
        String id() {
            return instanceId == null ? memberId : instanceId;
        }
    }

    private final SimGroup group;
    private final SimMember member;
    private final String name;
    private final TreeMap<Integer, Long> positions = new TreeMap<>();
    private boolean fetchSent;
    private int round;

    SimOffsets(SimGroup group, SimMember member, String name) {
        this.group = group;
        this.member = member;
        this.name = name;
    }

    /** Responses in flight refer to the previous assignment and will be ignored. */
    void reset() {
        positions.clear();
        fetchSent = false;
        round++;
    }

    void reset(int partition) {
        positions.remove(partition);
        round++;
    }

    /** Advances its positions in owned partitions, and fetches the offsets of new ones. */
    void advance(Iterable<Integer> owned, Committer committer) {
        List<Integer> unknown = new ArrayList<>();
        for (int partition : owned) {
            if (positions.containsKey(partition)) {
                positions.merge(partition, (long) group.world().between(0, 3), Long::sum);
            } else {
                unknown.add(partition);
            }
        }
        if (!unknown.isEmpty() && (!fetchSent || group.world().chance(0.1))) {
            fetchSent = true;
            fetch(unknown, committer);
        }
    }

    private void fetch(List<Integer> partitions, Committer committer) {
        OffsetFetchRequestGroup request = OffsetFetchRequestGroup.builder()
                .groupId(group.id())
                .memberId(committer.memberId())
                .memberEpoch(committer.generationOrEpoch())
                .topics(List.of(new OffsetFetchRequestTopics(SimWorld.TOPIC, Limits.ZERO_UUID, partitions)))
                .build();
        Map<Integer, Integer> acknowledged = new HashMap<>();
        partitions.forEach(p -> acknowledged.put(p, group.offsets().acknowledgedIndex(p)));
        int sentInRound = round;
        int incarnation = member.incarnation();
        group.net()
                .<OffsetFetchResponseGroup>call(
                        name,
                        9,
                        (to, from, reply, now, out) -> to.offsetFetch(from, request, true, reply, now, out),
                        response -> read(
                                response,
                                (p, offset) -> group.offsets().read(p, offset, acknowledged.getOrDefault(p, -1))),
                        response -> member.whenAwake(incarnation, () -> {
                            fetchSent = false;
                            if (round == sentInRound) {
                                read(response, this::begin);
                            }
                        }));
    }

    private void begin(int partition, long offset) {
        if (member.owned().contains(partition)) {
            positions.putIfAbsent(partition, Math.max(0, offset));
        }
    }

    private static void read(OffsetFetchResponseGroup response, BiConsumer<Integer, Long> partition) {
        if (response.errorCode() == ErrorCode.NONE.code()) {
            for (OffsetFetchResponsePartitions read :
                    response.topics().getFirst().partitions()) {
                partition.accept(read.partitionIndex(), read.committedOffset());
            }
        }
    }

    /**
     * @param accepted receives each partition whose commit the coordinator accepted
     */
    void commit(Committer committer, Consumer<Integer> accepted, Consumer<ErrorCode> arrived) {
        if (positions.isEmpty()) {
            return;
        }
        Map<Integer, Long> committing = new TreeMap<>(positions);
        OffsetCommitRequest request = OffsetCommitRequest.builder()
                .groupId(group.id())
                .memberId(committer.memberId())
                .groupInstanceId(committer.instanceId())
                .generationIdOrMemberEpoch(committer.generationOrEpoch())
                .topics(List.of(new OffsetCommitRequestTopic(
                        SimWorld.TOPIC, SimWorld.TOPIC_ID, partitions(committing, committer))))
                .build();
        int incarnation = member.incarnation();
        group.net()
                .<OffsetCommitResponse>call(
                        name,
                        9,
                        (to, from, reply, now, out) -> to.offsetCommit(from, request, reply, now, out),
                        response -> {
                            if (error(response) == ErrorCode.NONE) {
                                group.world().trace(name + " committed " + committing);
                                committing.forEach((p, offset) -> {
                                    accepted.accept(p);
                                    group.offsets().acknowledged(p, offset);
                                });
                            }
                        },
                        response -> member.whenAwake(incarnation, () -> arrived.accept(error(response))));
    }

    private static List<OffsetCommitRequestPartition> partitions(Map<Integer, Long> offsets, Committer committer) {
        List<OffsetCommitRequestPartition> partitions = new ArrayList<>();
        offsets.forEach((partition, offset) -> partitions.add(OffsetCommitRequestPartition.builder()
                .partitionIndex(partition)
                .committedOffset(offset)
                .committedMetadata(CommittedOffsetChecker.commitMetadata(committer.id(), committer.generationOrEpoch()))
                .build()));
        return partitions;
    }

    private static ErrorCode error(OffsetCommitResponse response) {
        return ErrorCode.forCode(
                response.topics().getFirst().partitions().getFirst().errorCode());
    }
}
