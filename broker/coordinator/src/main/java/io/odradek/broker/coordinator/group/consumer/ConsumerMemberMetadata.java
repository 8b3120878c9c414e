package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.common.GroupEvents;
import io.odradek.broker.coordinator.group.common.RequestOrigin;
import io.odradek.wire.coordinator.ConsumerGroupMemberMetadataValue;
import io.odradek.wire.message.ConsumerGroupHeartbeatRequest;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Builds a member's metadata record from its ConsumerGroupHeartbeat requests. */
final class ConsumerMemberMetadata {
    /** The placeholder for a member whose metadata record has not been replayed yet. */
    static final ConsumerGroupMemberMetadataValue NONE =
            new ConsumerGroupMemberMetadataValue(null, null, "", "", List.of(), null, 0, null, null);

    private ConsumerMemberMetadata() {}

    /** The first heartbeat carries every field. */
    static ConsumerGroupMemberMetadataValue joining(RequestOrigin from, ConsumerGroupHeartbeatRequest request) {
        return new ConsumerGroupMemberMetadataValue(
                request.instanceId(),
                request.rackId(),
                from.clientId(),
                from.clientHost(),
                sorted(request.subscribedTopicNames(), List.of()),
                regex(request.subscribedTopicRegex(), null),
                request.rebalanceTimeoutMs(),
                request.serverAssignor(),
                null);
    }

    /** In later heartbeats a null field is unchanged. Returns {@code old} if nothing has changed. */
    static ConsumerGroupMemberMetadataValue updated(
            ConsumerGroupMemberMetadataValue old, RequestOrigin from, ConsumerGroupHeartbeatRequest request) {
        var updated = new ConsumerGroupMemberMetadataValue(
                old.instanceId(),
                orElse(request.rackId(), old.rackId()),
                from.clientId(),
                from.clientHost(),
                sorted(request.subscribedTopicNames(), old.subscribedTopicNames()),
                regex(request.subscribedTopicRegex(), old.subscribedTopicRegex()),
                request.rebalanceTimeoutMs() == -1 ? old.rebalanceTimeoutMs() : request.rebalanceTimeoutMs(),
                orElse(request.serverAssignor(), old.serverAssignor()),
                old.classicMemberMetadata());
        return updated.equals(old) ? old : updated;
    }

    /** Whether the subscription has changed. */
    static boolean subscriptionChanged(
            ConsumerGroupMemberMetadataValue before, ConsumerGroupMemberMetadataValue after) {
        return !before.subscribedTopicNames().equals(after.subscribedTopicNames())
                || !Objects.equals(before.subscribedTopicRegex(), after.subscribedTopicRegex());
    }

    /** Describes a member for the server log and the history. */
    static String describe(String memberId, ConsumerGroupMemberMetadataValue metadata) {
        return GroupEvents.member(memberId, metadata.instanceId(), metadata.clientId(), metadata.clientHost());
    }

    /** Returns whether the subscription has changed, and reports it if so. */
    static boolean reportSubscription(
            GroupEvents events,
            String memberId,
            ConsumerGroupMemberMetadataValue before,
            ConsumerGroupMemberMetadataValue after) {
        boolean changed = subscriptionChanged(before, after);
        if (changed) {
            events.subscriptionChanged(
                    GroupEvents.subscription(memberId, before.subscribedTopicNames(), before.subscribedTopicRegex()),
                    GroupEvents.subscription(memberId, after.subscribedTopicNames(), after.subscribedTopicRegex()));
        }
        return changed;
    }

    private static @Nullable String orElse(@Nullable String sent, @Nullable String old) {
        return sent == null ? old : sent;
    }

    /** Sorts the names, so that equal subscriptions are equal lists. */
    static List<String> sorted(@Nullable List<String> sent, List<String> old) {
        return sent == null ? old : List.copyOf(new TreeSet<>(sent));
    }

    /** An empty expression removes the regex subscription. */
    private static @Nullable String regex(@Nullable String sent, @Nullable String old) {
        if (sent == null) {
            return old;
        }
        return sent.isEmpty() ? null : sent;
    }
}
