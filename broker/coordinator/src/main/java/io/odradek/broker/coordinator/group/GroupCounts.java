package io.odradek.broker.coordinator.group;

import io.odradek.broker.coordinator.group.common.GroupType;
import java.util.Map;

/** The number of groups of one coordinator by type and state, and its number of committed offsets. */
public record GroupCounts(Map<TypeAndState, Long> groups, long offsets) {
    /**
     * @param state the state name that ListGroups returns
     */
    public record TypeAndState(GroupType type, String state) {}
}
