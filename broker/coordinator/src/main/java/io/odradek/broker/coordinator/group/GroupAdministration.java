package io.odradek.broker.coordinator.group;

import io.odradek.broker.coordinator.group.classic.ClassicGroup;
import io.odradek.broker.coordinator.group.classic.ClassicProtocol;
import io.odradek.broker.coordinator.group.common.Group;
import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.group.common.GroupTable;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.group.offsets.OffsetEvents;
import io.odradek.broker.coordinator.group.offsets.OffsetTable;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.DescribeGroupsResponse;
import io.odradek.wire.message.ListGroupsRequest;
import io.odradek.wire.message.ListGroupsResponse.ListedGroup;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Serves ListGroups, DescribeGroups and DeleteGroups for groups of every type. */
record GroupAdministration(GroupTable groups, OffsetTable offsets, ClassicProtocol classic) {
    /** From this version (KIP-1043) a missing group is an error; earlier versions describe it as Dead. */
    private static final int GROUP_NOT_FOUND_VERSION = 6;

    List<ListedGroup> list(ListGroupsRequest request) {
        Set<String> states = lowerCase(request.statesFilter());
        Set<String> types = lowerCase(request.typesFilter());
        return groups.all().stream()
                .filter(group -> matches(states, group.stateName()))
                .filter(group -> matches(types, group.type().displayName()))
                .map(group -> new ListedGroup(
                        group.groupId(),
                        group.protocolType(),
                        group.stateName(),
                        group.type().displayName()))
                .toList();
    }

    private static Set<String> lowerCase(List<String> filter) {
        return filter.stream().map(s -> s.strip().toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
    }

    private static boolean matches(Set<String> filter, String value) {
        return filter.isEmpty() || filter.contains(value.toLowerCase(Locale.ROOT));
    }

    DescribeGroupsResponse.DescribedGroup describe(RequestOrigin from, String groupId) {
        Group group = groups.find(groupId);
        if (group instanceof ClassicGroup it) {
            return classic.describe(it);
        }
        var missing =
                DescribeGroupsResponse.DescribedGroup.builder().groupId(groupId).groupState("Dead");
        if (from.apiVersion() >= GROUP_NOT_FOUND_VERSION) {
            missing.errorCode(ErrorCode.GROUP_ID_NOT_FOUND.code())
                    .errorMessage(
                            group == null
                                    ? "Group " + groupId + " not found."
                                    : "Group " + groupId + " is not a classic group.");
        }
        return missing.build();
    }

    ErrorCode delete(String groupId, CoordinatorEffects out) {
        Group group = groups.find(groupId);
        if (group == null) {
            return ErrorCode.GROUP_ID_NOT_FOUND;
        }
        if (!group.isEmpty()) {
            return ErrorCode.NON_EMPTY_GROUP;
        }
        Cause cause = CauseCode.ADMIN_REQUEST.because("DeleteGroups request");
        OffsetEvents.delete(offsets, groupId, offsets.tombstones(groupId), cause, out);
        remove(group, out);
        new GroupEvents(groupId, out).deleted(group.type(), cause);
        return ErrorCode.NONE;
    }

    /** Removes an empty group from the table and appends tombstones for its records. */
    void remove(Group group, CoordinatorEffects out) {
        group.tombstones().forEach(out::append);
        if (group instanceof ClassicGroup it) {
            classic.discard(it, out);
        }
        groups.remove(group.groupId());
    }
}
