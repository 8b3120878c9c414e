package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.OffsetCommitRequest;
import org.jspecify.annotations.Nullable;

/** Validates the member and epoch in the OffsetCommit and OffsetFetch requests of a consumer group (KIP-848). */
final class ConsumerOffsetValidator {
    /** The first OffsetCommit version with member epochs. */
    private static final int FIRST_VERSION = 9;

    private ConsumerOffsetValidator() {}

    static void checkCommit(ConsumerGroup group, OffsetCommitRequest request, short apiVersion) {
        int epoch = request.generationIdOrMemberEpoch();
        if (epoch < 0 && group.isEmpty()) {
            // A commit from a non-member, such as a tool that resets offsets.
            return;
        }
        ConsumerGroupMember member = member(group, request.memberId());
        if (!member.isClassic() && apiVersion < FIRST_VERSION) {
            throw new GroupException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "OffsetCommit version "
                            + apiVersion
                            + " cannot carry a member epoch: members of the consumer protocol must"
                            + " use version 9 or later");
        }
        if (!ownedAllAtEpoch(member, epoch, request)) {
            checkEpoch(group, member, epoch);
        }
    }

    /**
     * Whether the member, which may not have received its latest epoch yet, already owned all committed partitions at
     * {@code epoch} (KIP-1251).
     */
    private static boolean ownedAllAtEpoch(ConsumerGroupMember member, int epoch, OffsetCommitRequest request) {
        if (epoch > member.epoch()) {
            return false;
        }
        for (OffsetCommitRequest.OffsetCommitRequestTopic topic : request.topics()) {
            for (var partition : topic.partitions()) {
                int since = member.current().assignmentEpochs().of(topic.topicId(), partition.partitionIndex());
                if (since > epoch) {
                    return false;
                }
            }
        }
        return true;
    }

    static void checkFetch(ConsumerGroup group, @Nullable String memberId, int epoch) {
        if (memberId == null && epoch < 0) {
            return;
        }
        checkEpoch(group, member(group, memberId == null ? "" : memberId), epoch);
    }

    private static ConsumerGroupMember member(ConsumerGroup group, String memberId) {
        @Nullable ConsumerGroupMember member = group.find(memberId);
        if (member == null) {
            throw new GroupException(
                    ErrorCode.UNKNOWN_MEMBER_ID,
                    "Member '"
                            + memberId
                            + "' is not in group "
                            + group.groupId()
                            + ": it must join, or the group must be empty");
        }
        return member;
    }

    private static void checkEpoch(ConsumerGroup group, ConsumerGroupMember member, int epoch) {
        if (epoch != member.epoch()) {
            throw new GroupException(
                    member.isClassic() ? ErrorCode.ILLEGAL_GENERATION : ErrorCode.STALE_MEMBER_EPOCH,
                    "Member "
                            + member.id()
                            + " of group "
                            + group.groupId()
                            + " is at epoch "
                            + member.epoch()
                            + ", not "
                            + epoch);
        }
    }
}
