package io.odradek.broker.coordinator.group.consumer;

import io.odradek.wire.coordinator.ConsumerGroupRegularExpressionValue;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The subscriptions of one consumer group, by name and by regular expression. They are reference-counted, so that a
 * change to one member needs no scan of the others.
 */
final class ConsumerSubscriptions {
    private final ConsumerGroup group;
    private final TopicSubscriberIndex index;
    private final RegexResolver regexes;
    private final RegexSubscribers subscribers;
    private final NavigableMap<String, Integer> topics = new TreeMap<>();
    private final NavigableMap<String, Integer> expressions = new TreeMap<>();
    private final Map<String, ConsumerGroupRegularExpressionValue> resolved = new HashMap<>();

    ConsumerSubscriptions(ConsumerGroup group, TopicSubscriberIndex index, RegexResolver regexes) {
        this.group = group;
        this.index = index;
        this.regexes = regexes;
        this.subscribers = new RegexSubscribers(group);
    }

    RegexSubscribers regexSubscribers() {
        return subscribers;
    }

    void add(List<String> names, String regex) {
        names.forEach(this::addTopic);
        if (!regex.isEmpty() && expressions.merge(regex, 1, Integer::sum) == 1) {
            regexes.use(regex, group);
        }
    }

    void remove(List<String> names, String regex) {
        names.forEach(this::removeTopic);
        if (regex.isEmpty()) {
            return;
        }
        boolean last = decrement(expressions, regex);
        subscribers.released(regex, last);
        if (last) {
            regexes.release(regex, group);
        }
    }

    void resolve(String regex, ConsumerGroupRegularExpressionValue resolution) {
        unresolve(regex);
        resolved.put(regex, resolution);
        resolution.topics().forEach(this::addTopic);
    }

    void unresolve(String regex) {
        @Nullable ConsumerGroupRegularExpressionValue old = resolved.remove(regex);
        if (old != null) {
            old.topics().forEach(this::removeTopic);
        }
    }

    /** Releases everything when the group is deleted. */
    void clear() {
        topics.keySet().forEach(topic -> index.remove(topic, group));
        expressions.keySet().forEach(regex -> regexes.release(regex, group));
        topics.clear();
        expressions.clear();
        resolved.clear();
    }

    /** All subscribed names in ascending order, whether the topics exist or not. */
    SortedSet<String> topics() {
        return Collections.unmodifiableSortedSet(topics.navigableKeySet());
    }

    /** The regular expressions that some member uses. */
    Set<String> expressions() {
        return Collections.unmodifiableSet(expressions.keySet());
    }

    /** The regular expressions that a record of the group resolves, used or not. */
    Set<String> resolvedExpressions() {
        return Collections.unmodifiableSet(resolved.keySet());
    }

    /** The persisted resolution of a regular expression; null if there is none yet. */
    @Nullable
    List<String> topicsOf(String regex) {
        @Nullable ConsumerGroupRegularExpressionValue value = resolved.get(regex);
        return value == null ? null : value.topics();
    }

    boolean contains(String topic) {
        return topics.containsKey(topic);
    }

    private void addTopic(String topic) {
        if (topics.merge(topic, 1, Integer::sum) == 1) {
            index.add(topic, group);
        }
    }

    private void removeTopic(String topic) {
        if (decrement(topics, topic)) {
            index.remove(topic, group);
        }
    }

    /** Returns whether the count reached zero. */
    private static boolean decrement(Map<String, Integer> counts, String key) {
        @Nullable Integer count = counts.get(key);
        if (count == null) {
            return false;
        }
        if (count == 1) {
            counts.remove(key);
            return true;
        }
        counts.put(key, count - 1);
        return false;
    }
}
