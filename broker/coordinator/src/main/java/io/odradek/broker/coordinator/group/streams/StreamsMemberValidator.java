package io.odradek.broker.coordinator.group.streams;

import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.OffsetCommitRequest;
import io.odradek.wire.message.StreamsGroupHeartbeatRequest;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Validates the member id and epoch in the heartbeats and offset requests of a streams group. A failed check throws a
 * {@link GroupException}.
 */
final class StreamsMemberValidator {
    /** The first OffsetCommit version with member epochs. */
    private static final int COMMIT_MEMBER_EPOCH_VERSION = 9;

    private StreamsMemberValidator() {}

    static GroupException unknown(String groupId, String memberId) {
        return new GroupException(
                ErrorCode.UNKNOWN_MEMBER_ID,
                "Member '" + memberId + "' is not in group " + groupId + ": it must rejoin.");
    }

    static StreamsGroupMember sender(StreamsGroup group, StreamsGroupHeartbeatRequest request) {
        StreamsGroupMember known = group.find(request.memberId());
        if (known == null && group.withInstance(request.instanceId()).isPresent()) {
            throw new GroupException(
                    ErrorCode.FENCED_INSTANCE_ID,
                    "Another member has taken group.instance.id " + request.instanceId()
                            + ": give each member a unique id.");
        }
        return group.member(request.memberId());
    }

    /** The response with the latest epoch may have been lost; that is harmless if it revoked nothing. */
    static void checkHeartbeat(StreamsGroupMember member, int epoch, @Nullable TaskAssignment owned) {
        StreamsCurrentAssignment current = member.current();
        boolean missedResponse =
                current.epoch() > epoch && epoch == current.previousEpoch() && owned != null && current.covers(owned);
        if (epoch != current.epoch() && !missedResponse) {
            throw wrongEpoch(ErrorCode.FENCED_MEMBER_EPOCH, member, epoch);
        }
    }

    static void checkCommit(StreamsGroup group, OffsetCommitRequest request, short apiVersion) {
        int epoch = request.generationIdOrMemberEpoch();
        if (epoch < 0 && group.isEmpty()) {
            return;
        }
        StreamsGroupMember member = group.member(request.memberId());
        if (apiVersion < COMMIT_MEMBER_EPOCH_VERSION) {
            throw new GroupException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "Members of a streams group must use OffsetCommit version 9 or later.");
        }
        if (epoch != member.epoch() && !(epoch < member.epoch() && ownedAllAtEpoch(group, member, epoch, request))) {
            throw wrongEpoch(ErrorCode.STALE_MEMBER_EPOCH, member, epoch);
        }
    }

    /** Whether the member has owned all tasks that it commits for since {@code epoch} (KIP-1251). */
    private static boolean ownedAllAtEpoch(
            StreamsGroup group, StreamsGroupMember member, int epoch, OffsetCommitRequest request) {
        Map<Task, Integer> since = member.current().assignmentEpochs();
        return request.topics().stream().allMatch(topic -> {
            String reader = group.topology().readerOf(topic.name());
            return reader != null
                    && topic.partitions().stream()
                            .map(partition -> new Task(reader, partition.partitionIndex()))
                            .allMatch(task -> since.getOrDefault(task, Integer.MAX_VALUE) <= epoch);
        });
    }

    static void checkFetch(StreamsGroup group, @Nullable String memberId, int epoch) {
        if (memberId == null && epoch < 0) {
            return;
        }
        StreamsGroupMember member = group.member(memberId == null ? "" : memberId);
        if (epoch != member.epoch()) {
            throw wrongEpoch(ErrorCode.STALE_MEMBER_EPOCH, member, epoch);
        }
    }

    private static GroupException wrongEpoch(ErrorCode error, StreamsGroupMember member, int epoch) {
        return new GroupException(
                error, "Member %s is at epoch %d, not %d.".formatted(member.id(), member.epoch(), epoch));
    }
}
