package io.odradek.broker.coordinator.group.common;

import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.message.OffsetCommitRequest;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** A group of any protocol, as seen by offset management and the admin APIs. */
public interface Group {
    String groupId();

    GroupType type();

    /** The state that ListGroups returns, such as {@code Stable}. */
    String stateName();

    /** Such as {@code consumer}; empty until a member has joined. */
    String protocolType();

    /** The number of members. */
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

    /** When it became empty, in wall-clock milliseconds; empty if it has members. */
    OptionalLong emptySinceMs();

    /** Whether a member may be subscribed to the topic, so that its offsets must be retained. */
    boolean isSubscribedTo(String topic);

    /**
     * Checks that the sender may commit.
     *
     * @param request has a negative generation or epoch if the sender is not a member; its topic ids are resolved
     *     from the metadata
     * @throws GroupException if it may not
     */
    void checkOffsetCommit(OffsetCommitRequest request, short apiVersion);

    /**
     * Checks that the sender may fetch offsets as a member.
     *
     * @param memberId null if the sender does not claim to be a member
     * @throws GroupException if it may not
     */
    void checkOffsetFetch(@Nullable String memberId, int memberEpoch);

    /** The tombstones for all records of the group, except its offsets. */
    List<CoordinatorRecord> tombstones();
}
