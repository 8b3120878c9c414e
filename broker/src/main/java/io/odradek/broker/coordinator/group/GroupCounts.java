package io.odradek.broker.coordinator.group;

import io.odradek.broker.coordinator.group.shared.GroupType;
import java.util.Map;

/** How many groups of each kind one coordinator has, and how many offsets. */
public record GroupCounts(Map<TypeAndState, Long> groups, long offsets) {
    /** @param state as ListGroups shows it */
    public record TypeAndState(GroupType type, String state) {}
}
