package io.odradek.tools.explain;

import io.odradek.common.undelete.DeletedTopicSummary;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds to a finding about a missing topic that a deleted one can still be restored. Pure, except for the supplier.
 *
 * @param deleted called only if there is such a finding
 */
record DeletedTopicRules(Supplier<List<DeletedTopicSummary>> deleted, long nowMs, SuggestedCommands commands) {
    private static final List<String> MISSING_TOPIC = List.of("unknown-topic", "nothing-assigned", "streams-not-ready");

    /** @param topic the topic in question; null for a group, whose subscription is not known */
    List<Finding> addTo(List<Finding> findings, @Nullable String topic) {
        if (findings.stream().map(Finding::cause).noneMatch(MISSING_TOPIC::contains)) {
            return findings;
        }
        List<DeletedTopicSummary> candidates = deleted.get().stream()
                .filter(one -> topic == null || one.name().equals(topic))
                .toList();
        if (candidates.isEmpty()) {
            return findings;
        }
        return Stream.concat(
                        findings.stream(),
                        Stream.of(topic == null ? some(candidates) : restorable(candidates.getFirst())))
                .toList();
    }

    private Finding restorable(DeletedTopicSummary topic) {
        return Finding.warning(
                "topic-deleted",
                "Topic %s was deleted %s ago, and is retained for another %s (%s)."
                        .formatted(
                                topic.name(),
                                FindingFormat.time(Math.max(0, nowMs - topic.deletedMs())),
                                FindingFormat.time(Math.max(0, topic.expiresMs() - nowMs)),
                                topic.status()),
                "If that was a mistake, restore it with its records, configs and group offsets:",
                commands.of("topics", "--restore --topic ?", topic.name()));
    }

    private Finding some(List<DeletedTopicSummary> topics) {
        return Finding.ok(
                "topic-deleted",
                "The group may need a topic that was deleted. These can still be restored: %s."
                        .formatted(FindingFormat.abbreviated(topics.stream()
                                .map(DeletedTopicSummary::name)
                                .distinct()
                                .toList())),
                commands.of("topics", "--list-deleted"));
    }
}
