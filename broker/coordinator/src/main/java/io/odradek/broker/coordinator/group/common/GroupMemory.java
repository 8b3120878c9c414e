package io.odradek.broker.coordinator.group.common;

import io.odradek.broker.limit.AllocationKind;
import io.odradek.broker.limit.CoordinatorBudget;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.api.ErrorCode;

/**
 * The heap budgets of one group coordinator, and which requests they admit. Each check precedes any change, and throws a
 * {@link GroupException} if the request does not fit. Confined to the coordinator.
 *
 * @param state for what outlives the members: groups and their offsets
 * @param members separate, so that abandoned groups never keep a consumer from rejoining its group
 */
public record GroupMemory(CoordinatorBudget.Account state, CoordinatorBudget.Account members) {
    /** The size of a member with its timers, excluding the data that it sends. */
    public static final int MEMBER_BYTES = 768;

    private static final int GROUP_BYTES = 1_024;

    public static GroupMemory unlimited() {
        return new GroupMemory(CoordinatorBudget.unlimited(), CoordinatorBudget.unlimited());
    }

    /** The group table and the offset table each hold a copy of the id. */
    static long groupBytes(String groupId) {
        return GROUP_BYTES + 4L * groupId.length();
    }

    public void activate(ClusterImage image) {
        state.activate(image);
        members.activate(image);
    }

    public void close() {
        state.close();
        members.close();
    }

    public void checkNewGroup(String groupId) {
        if (!state.allows(AllocationKind.NEW, groupBytes(groupId))) {
            throw new GroupException(ErrorCode.GROUP_MAX_SIZE_REACHED, state.refuse("new group " + groupId));
        }
    }

    void checkMember(String groupId, AllocationKind kind, int requestBytes) {
        if (!members.allows(kind, MEMBER_BYTES + 2L * requestBytes)) {
            throw new GroupException(ErrorCode.GROUP_MAX_SIZE_REACHED, members.refuse("a member of group " + groupId));
        }
    }

    /** A member sends a new subscription or assignment. */
    public void checkUpdate(String groupId, int requestBytes) {
        checkMember(groupId, AllocationKind.REPLACEMENT, requestBytes);
    }

    /** A commit that only overwrites offsets is admitted however full the budget is. */
    public void checkCommit(String groupId, boolean newGroup, long growthBytes) {
        boolean fits = newGroup
                ? state.allows(AllocationKind.NEW, groupBytes(groupId) + growthBytes)
                : growthBytes == 0 || state.allows(AllocationKind.GROWTH, growthBytes);
        if (!fits) {
            throw new GroupException(
                    ErrorCode.INVALID_COMMIT_OFFSET_SIZE, state.refuse("an offset commit of group " + groupId));
        }
    }
}
