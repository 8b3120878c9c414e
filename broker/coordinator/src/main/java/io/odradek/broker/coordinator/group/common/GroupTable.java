package io.odradek.broker.coordinator.group.common;

import io.odradek.broker.limit.AllocationKind;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The groups of one coordinator by id. Confined to it. */
public final class GroupTable {
    private final Map<String, Group> byId = new LinkedHashMap<>();
    private final GroupMemory memory;

    public GroupTable(GroupMemory memory) {
        this.memory = memory;
    }

    public GroupMemory memory() {
        return memory;
    }

    /** @throws GroupException if there is no memory for the member, or for its group if that is new */
    public void checkJoin(String groupId, String memberId, @Nullable String instanceId, int requestBytes) {
        @Nullable Group group = find(groupId);
        if (group == null) {
            memory.checkNewGroup(groupId);
            memory.checkMember(groupId, AllocationKind.NEW, requestBytes);
        } else {
            memory.checkMember(
                    groupId,
                    group.hasMember(memberId, instanceId) ? AllocationKind.REPLACEMENT : AllocationKind.GROWTH,
                    requestBytes);
        }
    }

    public @Nullable Group find(String groupId) {
        return byId.get(groupId);
    }

    /** Replaces the group of the same id, if there is one. */
    public void put(Group group) {
        release(byId.put(group.groupId(), group));
        memory.state().charge(GroupMemory.groupBytes(group.groupId()));
        group.chargeMembersTo(memory.members()::charge);
    }

    public void remove(String groupId) {
        release(byId.remove(groupId));
    }

    private void release(@Nullable Group group) {
        if (group != null) {
            memory.state().charge(-GroupMemory.groupBytes(group.groupId()));
            group.chargeMembersTo(_ -> {});
        }
    }

    public Collection<Group> all() {
        return Collections.unmodifiableCollection(byId.values());
    }
}
