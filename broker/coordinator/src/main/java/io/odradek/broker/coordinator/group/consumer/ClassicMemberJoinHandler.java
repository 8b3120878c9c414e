package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.classic.ClassicProtocol.WaitingJoin;
import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.controller.image.ClusterImage;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.ConsumerGroupMemberMetadataValue;
import io.odradek.wire.coordinator.ConsumerGroupMemberMetadataValue.ClassicMemberMetadata;
import io.odradek.wire.coordinator.ConsumerGroupMemberMetadataValue.ClassicProtocol;
import io.odradek.wire.message.JoinGroupRequest;
import io.odradek.wire.message.JoinGroupResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Handles JoinGroup from classic members of a consumer group (KIP-848). There is no join barrier: each member gets its
 * response immediately, with its member epoch as the generation and without a leader.
 */
record ClassicMemberJoinHandler(
        MemberIdGenerator ids,
        ConsumerMemberAdmission admission,
        ConsumerRebalancer rebalancer,
        ConsumerMemberTimers timers,
        ConsumerGroupDowngrade downgrade,
        io.odradek.broker.coordinator.group.classic.ClassicProtocol classic) {
    /**
     * From this version (KIP-394) a new member joins twice, first to get its id, so that retries leave no orphaned
     * members.
     */
    private static final int MEMBER_ID_REQUIRED_VERSION = 4;

    /** The first version whose response may have a null protocol name. */
    private static final int NULL_PROTOCOL_NAME_VERSION = 7;

    /**
     * @throws GroupException if the request is rejected; nothing has changed then
     */
    void join(
            ConsumerGroup group,
            RequestOrigin from,
            JoinGroupRequest request,
            ReplyTo<JoinGroupResponse> to,
            ClusterImage image,
            StepTime now,
            CoordinatorEffects out) {
        classic.checkSession(request);
        List<ClassicProtocol> protocols = protocols(request);
        EmbeddedProtocol.Subscription subscription = subscription(group, request, protocols);
        @Nullable String instanceId = request.groupInstanceId();
        @Nullable ConsumerGroupMember predecessor = predecessor(group, request.memberId(), instanceId);
        checkCommonProtocol(group, predecessor, protocols);
        admission.checkSize(group.groupId(), group.size(), predecessor != null);
        if (request.memberId().isEmpty() && instanceId == null && from.apiVersion() >= MEMBER_ID_REQUIRED_VERSION) {
            String memberId = ids.generateFor(from.clientId());
            out.reply(to, errorResponse(memberId, ErrorCode.MEMBER_ID_REQUIRED, from.apiVersion()));
            return;
        }
        String memberId = request.memberId().isEmpty()
                ? ids.generateFor(instanceId == null ? from.clientId() : instanceId)
                : request.memberId();
        String assignor = predecessor == null ? "" : rebalancer.assignor(group);
        boolean bumpEpoch =
                admission.join(group, memberId, predecessor, metadata(from, request, subscription, protocols), out)
                        || !assignor.equals(rebalancer.assignor(group));
        if (downgrade.isDue(group)) {
            // It replaced the last member that used the consumer protocol.
            JoinGroupRequest named = request.toBuilder().memberId(memberId).build();
            downgrade.convertAndJoin(group, from, named, to, image, now, out);
            return;
        }
        ConsumerGroupMember member = ConsumerMemberValidator.find(group, memberId, instanceId);
        OwnedPartitions owned = OwnedPartitions.joining(subscription.owned(image));
        out.reply(to, joined(group, member, bumpEpoch, owned, image, now, out));
    }

    /** Completes the JoinGroup requests that were parked when their group was upgraded. */
    void joinWaiting(
            ConsumerGroup group, List<WaitingJoin> waiting, ClusterImage image, StepTime now, CoordinatorEffects out) {
        for (WaitingJoin join : waiting) {
            @Nullable ConsumerGroupMember member = group.find(join.memberId());
            out.reply(
                    join.to(),
                    member == null
                            ? errorResponse(join.memberId(), ErrorCode.FENCED_INSTANCE_ID, join.apiVersion())
                            : joinWaiting(group, member, image, now, out));
        }
    }

    private JoinGroupResponse joinWaiting(
            ConsumerGroup group, ConsumerGroupMember member, ClusterImage image, StepTime now, CoordinatorEffects out) {
        OwnedPartitions owned = member.classicSubscription()
                .map(s -> OwnedPartitions.joining(s.owned(image)))
                .orElse(OwnedPartitions.UNREPORTED);
        return joined(group, member, false, owned, image, now, out);
    }

    private JoinGroupResponse joined(
            ConsumerGroup group,
            ConsumerGroupMember member,
            boolean bumpEpoch,
            OwnedPartitions owned,
            ClusterImage image,
            StepTime now,
            CoordinatorEffects out) {
        rebalancer.advance(group, member, bumpEpoch, owned, image, now, out);
        timers.renewSession(group, member, now);
        timers.expectSync(group, member, now);
        return JoinGroupResponse.builder()
                .generationId(member.epoch())
                .protocolType(EmbeddedProtocol.PROTOCOL_TYPE)
                .protocolName(member.classicProtocol())
                .memberId(member.id())
                .build();
    }

    private static JoinGroupResponse errorResponse(String memberId, ErrorCode error, short apiVersion) {
        return JoinGroupResponse.builder()
                .errorCode(error.code())
                .protocolName(apiVersion >= NULL_PROTOCOL_NAME_VERSION ? null : "")
                .memberId(memberId)
                .build();
    }

    private static @Nullable ConsumerGroupMember predecessor(
            ConsumerGroup group, String memberId, @Nullable String instanceId) {
        if (memberId.isEmpty()) {
            // As always in the classic protocol, the newest process of an instance wins.
            return instanceId == null ? null : group.findInstance(instanceId);
        }
        return instanceId == null ? group.find(memberId) : ConsumerMemberValidator.find(group, memberId, instanceId);
    }

    private static EmbeddedProtocol.Subscription subscription(
            ConsumerGroup group, JoinGroupRequest request, List<ClassicProtocol> protocols) {
        Optional<EmbeddedProtocol.Subscription> subscription =
                request.protocolType().equals(EmbeddedProtocol.PROTOCOL_TYPE)
                        ? EmbeddedProtocol.subscription(protocols)
                        : Optional.empty();
        return subscription.orElseThrow(() -> inconsistent(
                group,
                "a member of protocol type '" + request.protocolType()
                        + "' without a valid consumer subscription cannot join"));
    }

    /** Without a common protocol the group could never be downgraded. */
    private static void checkCommonProtocol(
            ConsumerGroup group, @Nullable ConsumerGroupMember self, List<ClassicProtocol> protocols) {
        List<ConsumerGroupMember> others = new ArrayList<>(group.members());
        others.removeIf(member -> member == self || !member.isClassic());
        if (CommonClassicProtocols.common(protocols, others).isEmpty()) {
            throw inconsistent(group, "the member shares no partition.assignment.strategy with the others");
        }
    }

    private static GroupException inconsistent(ConsumerGroup group, String reason) {
        return new GroupException(
                ErrorCode.INCONSISTENT_GROUP_PROTOCOL, "Group " + group.groupId() + " is a consumer group: " + reason);
    }

    private static ConsumerGroupMemberMetadataValue metadata(
            RequestOrigin from,
            JoinGroupRequest request,
            EmbeddedProtocol.Subscription subscription,
            List<ClassicProtocol> protocols) {
        return new ConsumerGroupMemberMetadataValue(
                request.groupInstanceId(),
                subscription.rackId(),
                from.clientId(),
                from.clientHost(),
                subscription.topics(),
                null,
                // Version 0 has no separate rebalance timeout.
                request.rebalanceTimeoutMs() == -1 ? request.sessionTimeoutMs() : request.rebalanceTimeoutMs(),
                null,
                new ClassicMemberMetadata(request.sessionTimeoutMs(), protocols));
    }

    /** Copies the protocols, because the request's buffers are released with the response. */
    private static List<ClassicProtocol> protocols(JoinGroupRequest request) {
        List<ClassicProtocol> protocols = new ArrayList<>();
        for (var protocol : request.protocols()) {
            ByteBuffer metadata = ByteBuffer.allocate(protocol.metadata().remaining());
            metadata.put(protocol.metadata().duplicate()).flip();
            protocols.add(new ClassicProtocol(protocol.name(), metadata.asReadOnlyBuffer()));
        }
        return List.copyOf(protocols);
    }
}
