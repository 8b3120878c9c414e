package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.classic.ClassicGroup;
import io.odradek.broker.coordinator.group.classic.ClassicProtocol;
import io.odradek.broker.coordinator.group.shared.GroupSettings;
import io.odradek.broker.coordinator.group.shared.RequestOrigin;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.controller.image.ClusterImage;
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
 * Back to the classic protocol when all members that are left speak it: they keep what they have
 * and are made to join again, so that one of them assigns from now on.
 */
final class ConsumerGroupDowngrade {
    /** The newest that coordinators of every Apache release since 2.3 can read. */
    private static final int VERSION = 3;

    private static final ByteBuffer EMPTY_BYTES = ByteBuffer.allocate(0).asReadOnlyBuffer();

    private final GroupSettings settings;
    private final ClassicProtocol classic;
    private final ConsumerMemberTimers timers;

    ConsumerGroupDowngrade(GroupSettings settings, ClassicProtocol classic, ConsumerMemberTimers timers) {
        this.settings = settings;
        this.classic = classic;
        this.timers = timers;
    }

    boolean isDue(ConsumerGroup group) {
        return group.isAllClassic()
                && settings.consumer().migration().downgrades()
                && group.size() <= settings.classic().maxSize();
    }

    void convert(ConsumerGroup group, ClusterImage image, StepTime now, CoordinatorEffects out) {
        toClassic(group, image, now, out);
    }

    /** Serves by the classic protocol what made the group a classic one. */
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

    /** The members join again: what the others had is still to be assigned. */
    private ClassicGroup toClassic(ConsumerGroup group, ClusterImage image, StepTime now, CoordinatorEffects out) {
        GroupMetadataKey key = new GroupMetadataKey(group.groupId());
        GroupMetadataValue value = value(group, image, now);
        for (ConsumerGroupMember member : group.members()) {
            timers.cancel(group.groupId(), member.id());
        }
        group.tombstones().forEach(out::append);
        out.append(CoordinatorRecord.of(key, value, VERSION));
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
                .leader(null) // Whoever loads this has the members join again.
                .currentStateTimestamp(now.wallMs())
                .members(List.copyOf(members))
                .build();
    }

    private static GroupMetadataValue.MemberMetadata member(ConsumerGroupMember member, String protocol, ClusterImage image) {
        @Nullable ClassicMemberMetadata classic = member.classic();
        var known = CommonClassicProtocols.find(member, protocol);
        short version =
                member.classicSubscription().map(EmbeddedProtocol.Subscription::version).orElse((short) 0);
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
