package io.odradek.broker.coordinator.group.consumer;

import io.odradek.broker.coordinator.group.common.TopicVisibility;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The principals that use each regular expression of one group. An expression has one resolution for the whole group, so it skips
 * every topic that one of them may not describe. This is not in the log: heartbeats rebuild it after a failover.
 */
final class RegexSubscribers {
    /**
     * One member represents its principal, so that members whose permissions differ by host do not undo each other's
     * resolution.
     */
    private record Subscriber(String memberId, TopicVisibility visibility, Object version) {}

    private final ConsumerGroup group;
    private final Map<String, Map<String, Subscriber>> byRegex = new HashMap<>();

    RegexSubscribers(ConsumerGroup group) {
        this.group = group;
    }

    /**
     * Records the permissions of a heartbeat, and makes the group resolve its expressions again if they may have
     * changed.
     */
    @SuppressWarnings("ReferenceEquality") // See TopicVisibility.version.
    void onHeartbeat(ConsumerGroupMember member, TopicVisibility visibility) {
        String regex = member.regex();
        if (regex.isEmpty()) {
            return;
        }
        Map<String, Subscriber> subscribers = byRegex.computeIfAbsent(regex, _ -> new TreeMap<>());
        @Nullable Subscriber before = subscribers.get(visibility.principal());
        if (before != null && !before.memberId.equals(member.id()) && stillUses(before, regex)) {
            return;
        }
        if (before == null) {
            // A member has one principal, so there are no more entries than members.
            subscribers.values().removeIf(other -> other.memberId.equals(member.id()));
        }
        Subscriber now = new Subscriber(member.id(), visibility, visibility.version());
        subscribers.put(visibility.principal(), now);
        if (before == null || before.version != now.version) {
            group.metadataChanged();
        }
    }

    /** Those of {@code matching} that all subscribers may describe; null while that is unknown. */
    @Nullable
    List<String> visible(String regex, List<String> matching) {
        @Nullable Map<String, Subscriber> subscribers = byRegex.get(regex);
        if (subscribers == null) {
            return null;
        }
        subscribers.values().removeIf(subscriber -> !stillUses(subscriber, regex));
        @Nullable List<String> visible = subscribers.isEmpty() ? null : matching;
        for (Subscriber subscriber : subscribers.values()) {
            if (visible != null) {
                visible = subscriber.visibility.describable(visible);
            }
        }
        return visible;
    }

    /** A member has stopped using {@code regex}, and may have been the one that hid a topic. */
    void released(String regex, boolean last) {
        if (last) {
            byRegex.remove(regex);
        } else if (byRegex.getOrDefault(regex, Map.of()).size() > 1) {
            group.metadataChanged();
        }
    }

    private boolean stillUses(Subscriber subscriber, String regex) {
        @Nullable ConsumerGroupMember member = group.find(subscriber.memberId);
        return member != null && member.regex().equals(regex);
    }
}
