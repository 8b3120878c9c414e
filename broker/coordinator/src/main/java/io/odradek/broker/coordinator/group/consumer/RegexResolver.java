package io.odradek.broker.coordinator.group.consumer;

import com.google.re2j.Pattern;
import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.broker.regex.BoundedRegex;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.ImageDelta;
import io.odradek.wire.api.ErrorCode;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the subscribed regular expressions of all groups to topics. The matches are updated incrementally as topics
 * are created and deleted, once per expression however many groups share it. All topics are scanned when an expression
 * is first used and after each refresh interval.
 *
 * <p>An expression must match the whole name. Internal topics match only expressions that start with two underscores.
 */
final class RegexResolver {
    private static final class Entry {
        final Set<ConsumerGroup> groups = new LinkedHashSet<>();
        final boolean wantsInternal;

        @Nullable
        Pattern pattern;

        @Nullable
        SortedSet<String> topics;

        long scannedAtMs;

        Entry(String regex) {
            wantsInternal = regex.startsWith("__");
            try {
                pattern = compile(regex);
            } catch (GroupException e) {
                // Written by a broker that accepted it; here it matches nothing.
                pattern = null;
            }
        }

        boolean matches(String topic) {
            return pattern != null && (wantsInternal || !CoordinatorTopics.contains(topic)) && pattern.matches(topic);
        }
    }

    private final Map<String, Entry> entries = new HashMap<>();
    private final long refreshIntervalMs;

    RegexResolver(long refreshIntervalMs) {
        this.refreshIntervalMs = refreshIntervalMs;
    }

    long refreshIntervalMs() {
        return refreshIntervalMs;
    }

    private static Pattern compile(String regex) {
        try {
            return BoundedRegex.compile(regex);
        } catch (IllegalArgumentException e) {
            throw new GroupException(ErrorCode.INVALID_REGULAR_EXPRESSION, "SubscribedTopicRegex " + e.getMessage());
        }
    }

    /**
     * @throws GroupException INVALID_REGULAR_EXPRESSION
     */
    void check(String regex) {
        if (!entries.containsKey(regex)) {
            compile(regex);
        }
    }

    void use(String regex, ConsumerGroup group) {
        entries.computeIfAbsent(regex, Entry::new).groups.add(group);
    }

    void release(String regex, ConsumerGroup group) {
        @Nullable Entry entry = entries.get(regex);
        if (entry != null && entry.groups.remove(group) && entry.groups.isEmpty()) {
            entries.remove(regex);
        }
    }

    /** The existing topics that an expression in use matches, ascending. */
    List<String> topics(String regex, ClusterImage image, long nowMs) {
        Entry entry = entries.computeIfAbsent(regex, Entry::new);
        SortedSet<String> topics = entry.topics;
        if (topics == null || nowMs - entry.scannedAtMs >= refreshIntervalMs) {
            topics = new TreeSet<>();
            for (String topic : image.topicIds().keySet()) {
                if (entry.matches(topic)) {
                    topics.add(topic);
                }
            }
            entry.topics = topics;
            entry.scannedAtMs = nowMs;
        }
        return List.copyOf(topics);
    }

    /** Applies created and deleted topics, and marks the affected groups for a refresh. */
    void onMetadata(ClusterImage image, Collection<ImageDelta.TopicDelta> changes) {
        for (Entry entry : entries.values()) {
            SortedSet<String> topics = entry.topics;
            if (topics == null) {
                continue;
            }
            boolean changed = false;
            for (ImageDelta.TopicDelta change : changes) {
                if (change.kind() != ImageDelta.Kind.CHANGED && entry.matches(change.name())) {
                    changed |= image.topicIds().containsKey(change.name())
                            ? topics.add(change.name())
                            : topics.remove(change.name());
                }
            }
            if (changed) {
                entry.groups.forEach(ConsumerGroup::metadataChanged);
            }
        }
    }
}
