package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.classic.ClassicGroup;
import io.odradek.broker.coordinator.group.classic.ClassicProtocol;
import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.group.common.GroupSettings;
import io.odradek.broker.coordinator.group.common.GroupType;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.wire.coordinator.ConsumerGroupMemberMetadataValue.ClassicMemberMetadata;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.GroupMetadataKey;
import io.odradek.wire.coordinator.GroupMetadataValue;
import io.odradek.wire.message.JoinGroupRequest;
import io.odradek.wire.message.JoinGroupResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts a consumer group back to a classic group when all remaining members use the classic protocol. They keep
 * their partitions and are made to rejoin, so that one of them becomes the leader and assigns.
 */
record ConsumerGroupDowngrade(GroupSettings settings, ClassicProtocol classic, ConsumerMemberTimers timers) {
    /** The newest record version that coordinators of every Apache release since 2.3 can read. */
    private static final int VERSION = 3;

    private static final ByteBuffer EMPTY_BYTES = ByteBuffer.allocate(0).asReadOnlyBuffer();

    boolean isDue(ConsumerGroup group) {
        return group.isAllClassic()
                && settings.consumer().migration().downgrades()
                && group.size() <= settings.classic().maxSize();
    }

    void convert(ConsumerGroup group, ClusterImage image, StepTime now, CoordinatorEffects out) {
        toClassic(group, image, now, out);
    }

    /** Converts the group, then handles the JoinGroup that caused the downgrade with the classic protocol. */
    void convertAndJoin(
            ConsumerGroup group,
            RequestOrigin from,
            JoinGroupRequest request,
            ReplyTo<JoinGroupResponse> to,
            ClusterImage image,
            StepTime now,
            CoordinatorEffects out) {
        ClassicGroup converted = toClassic(group, image, now, out);
        classic.joinGroup(converted, from, request, to, now, out);
    }

    /** The members must rejoin, because the partitions of the departed members are still unassigned. */
    private ClassicGroup toClassic(ConsumerGroup group, ClusterImage image, StepTime now, CoordinatorEffects out) {
        GroupMetadataKey key = new GroupMetadataKey(group.groupId());
        GroupMetadataValue value = value(group, image, now);
        for (ConsumerGroupMember member : group.members()) {
            timers.cancel(group.groupId(), member.id());
        }
        group.tombstones().forEach(out::append);
        out.append(CoordinatorRecord.of(key, value, VERSION));
        new GroupEvents(group.groupId(), out)
                .converted(
                        GroupType.CONSUMER,
                        GroupType.CLASSIC,
                        CauseCode.MEMBER_LEFT.because("only classic members remain"));
        return classic.adopt(key, value, now, out);
    }

    private static GroupMetadataValue value(ConsumerGroup group, ClusterImage image, StepTime now) {
        ConsumerGroupMember first = group.members().iterator().next();
        @Nullable ClassicMemberMetadata firstMetadata = first.classic();
        String protocol = firstMetadata == null
                ? ""
                : CommonClassicProtocols.common(firstMetadata.supportedProtocols(), group.members())
                        .orElse(first.classicProtocol());
        List<GroupMetadataValue.MemberMetadata> members = new ArrayList<>();
        for (ConsumerGroupMember member : group.members()) {
            members.add(member(member, protocol, image));
        }
        return GroupMetadataValue.builder()
                .protocolType(EmbeddedProtocol.PROTOCOL_TYPE)
                .generation(group.epoch())
                .protocol(protocol)
                .leader(null) // Without a leader, any coordinator that loads this record starts a rebalance.
                .currentStateTimestamp(now.wallMs())
                .members(List.copyOf(members))
                .build();
    }

    private static GroupMetadataValue.MemberMetadata member(
            ConsumerGroupMember member, String protocol, ClusterImage image) {
        @Nullable ClassicMemberMetadata classic = member.classic();
        var known = CommonClassicProtocols.find(member, protocol);
        short version = member.classicSubscription()
                .map(EmbeddedProtocol.Subscription::version)
                .orElse((short) 0);
        return GroupMetadataValue.MemberMetadata.builder()
                .memberId(member.id())
                .groupInstanceId(member.instanceId())
                .clientId(member.metadata().clientId())
                .clientHost(member.metadata().clientHost())
                .rebalanceTimeout(member.metadata().rebalanceTimeoutMs())
                .sessionTimeout(classic == null ? 0 : classic.sessionTimeoutMs())
                .subscription(known == null ? EMPTY_BYTES : known.metadata())
                .assignment(EmbeddedProtocol.assignment(member.current().assigned(), version, image))
                .build();
    }
}
