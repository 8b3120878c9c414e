package io.odradek.broker.coordinator.group.classic;

import io.odradek.wire.message.DescribeGroupsResponse.DescribedGroup;
import io.odradek.wire.message.DescribeGroupsResponse.DescribedGroupMember;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds the DescribeGroups entry of a classic group. The protocol and its metadata are included only while the group
 * is stable.
 */
final class ClassicGroupDescriber {
    private ClassicGroupDescriber() {}

    static DescribedGroup describe(ClassicGroup group) {
        @Nullable String protocol = group.state() == ClassicGroupState.STABLE ? group.protocol() : null;
        List<DescribedGroupMember> members = new ArrayList<>(group.size());
        for (ClassicMember member : group.members()) {
            members.add(DescribedGroupMember.builder()
                    .memberId(member.id())
                    .groupInstanceId(member.instanceId())
                    .clientId(member.clientId())
                    .clientHost(member.clientHost())
                    .memberMetadata(protocol == null ? ClassicMember.EMPTY_BYTES : member.metadataFor(protocol))
                    .memberAssignment(member.assignment())
                    .build());
        }
        return DescribedGroup.builder()
                .groupId(group.groupId())
                .groupState(group.stateName())
                .protocolType(group.protocolType())
                .protocolData(protocol == null ? "" : protocol)
                .members(List.copyOf(members))
                .build();
    }
}
