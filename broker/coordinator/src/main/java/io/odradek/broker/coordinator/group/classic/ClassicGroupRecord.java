package io.odradek.broker.coordinator.group.classic;

import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.GroupMetadataKey;
import io.odradek.wire.coordinator.GroupMetadataValue;
import io.odradek.wire.coordinator.GroupMetadataValue.MemberMetadata;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes a classic group as a record of {@code __consumer_offsets}, and reads it back. */
final class ClassicGroupRecord {
    /** The newest version that coordinators of every Apache release since 2.3 can read. */
    private static final int VERSION = 3;

    private ClassicGroupRecord() {}

    /** Writes the group's current state: a generation with its assignment, or an empty group. */
    static void write(ClassicGroup group, CoordinatorEffects out) {
        List<MemberMetadata> members = new ArrayList<>(group.size());
        for (ClassicMember member : group.members()) {
            members.add(MemberMetadata.builder()
                    .memberId(member.id())
                    .groupInstanceId(member.instanceId())
                    .clientId(member.clientId())
                    .clientHost(member.clientHost())
                    .rebalanceTimeout(member.rebalanceTimeoutMs())
                    .sessionTimeout(member.sessionTimeoutMs())
                    .subscription(member.metadataFor(group.protocol()))
                    .assignment(member.assignment())
                    .build());
        }
        GroupMetadataValue value = GroupMetadataValue.builder()
                .protocolType(group.protocolType())
                .generation(group.generation())
                .protocol(group.protocol())
                .leader(group.leaderId())
                .currentStateTimestamp(group.stateSinceMs())
                .members(List.copyOf(members))
                .build();
        group.markInLog();
        out.append(CoordinatorRecord.of(new GroupMetadataKey(group.groupId()), value, VERSION));
    }

    static ClassicGroup read(GroupMetadataKey key, GroupMetadataValue value) {
        ClassicGroup group = new ClassicGroup(key.group(), value.currentStateTimestamp());
        String protocol = value.protocol();
        for (MemberMetadata member : value.members()) {
            group.add(member(member, protocol), value.protocolType());
        }
        group.restore(
                value.generation(),
                protocol,
                value.leader(),
                value.members().isEmpty() ? ClassicGroupState.EMPTY : ClassicGroupState.STABLE,
                value.protocolType());
        return group;
    }

    private static ClassicMember member(MemberMetadata stored, @Nullable String protocol) {
        // Version 0 has no separate rebalance timeout.
        int rebalanceTimeoutMs = stored.rebalanceTimeout() == -1 ? stored.sessionTimeout() : stored.rebalanceTimeout();
        ClassicMember member = new ClassicMember(
                stored.memberId(),
                stored.groupInstanceId(),
                stored.clientId(),
                stored.clientHost(),
                rebalanceTimeoutMs,
                stored.sessionTimeout(),
                List.of(new ClassicMember.Protocol(
                        protocol == null ? "" : protocol, ClassicGroup.copy(stored.subscription()))));
        member.assign(ClassicGroup.copy(stored.assignment()));
        return member;
    }
}
