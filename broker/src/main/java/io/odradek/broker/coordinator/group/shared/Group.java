package io.odradek.broker.coordinator.group.shared;

import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.message.OffsetCommitRequest;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** A group of any protocol, as far as offsets and administration ask. */
public interface Group {
    String groupId();

    GroupType type();

    /** As ListGroups shows it, such as {@code Stable}. */
    String stateName();

    /** Such as {@code consumer}; empty while nobody has named one. */
    String protocolType();

    /** How many members it has. */
    int size();

    /** Whether a member has this member id or this static instance id. */
    boolean hasMember(String memberId, @Nullable String instanceId);

    /** Moves the charge for members to another account. Only for groups whose members have no records of their own. */
    default void chargeMembersTo(LongConsumer account) {}

    /** Whether it has no members. */
    default boolean isEmpty() {
        return size() == 0;
    }

    /** Whether it is removed when it has neither members nor committed offsets. */
    default boolean expires() {
        return true;
    }

    /** Since when it has had no members, in wall-clock milliseconds; empty if it has some. */
    OptionalLong emptySinceMs();

    /** Whether a member may be reading the topic, so that its offsets must stay. */
    boolean isSubscribedTo(String topic);

    /**
     * Whether the sender may commit.
     *
     * @param request its generation or epoch is negative if it comes from outside of the group's
     *     protocol; its topics' ids are those of the metadata
     * @throws GroupException if not
     */
    void checkOffsetCommit(OffsetCommitRequest request, short apiVersion);

    /**
     * Whether the sender may read offsets as a member.
     *
     * @param memberId null for one who does not claim to be a member
     * @throws GroupException if not
     */
    void checkOffsetFetch(@Nullable String memberId, int memberEpoch);

    /** The records that take back all that the log says about it, offsets excepted. */
    List<CoordinatorRecord> tombstones();
}
