package io.odradek.tools.explain.facts;

import io.odradek.common.history.EventKind;
import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistorySubject;
import io.odradek.common.undelete.DeletedTopicSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The latest deletion of a topic name, and what has happened since.
 *
 * @param deletedMs epoch milliseconds
 * @param principal who deleted it; empty if unknown
 * @param retained the deleted topics of that name that are still retained, the latest first
 * @param erased whether the history shows that the deleted topic was never retained, or has been purged
 * @param creation the event that created the name again; null if there is none, or the history lacks it
 */
public record TopicDeletion(
        String topic,
        long deletedMs,
        String principal,
        List<DeletedTopicSummary> retained,
        boolean erased,
        @Nullable HistoryEvent creation) {

    /**
     * Combines the two sources, either of which may be incomplete. A name that a restore has taken again is omitted.
     *
     * @param listing by name, and the latest first
     * @param history oldest first
     */
    public static List<TopicDeletion> of(List<DeletedTopicSummary> listing, List<HistoryEvent> history) {
        Map<String, List<DeletedTopicSummary>> retained =
                listing.stream().collect(Collectors.groupingBy(DeletedTopicSummary::name));
        Map<String, List<HistoryEvent>> events = history.stream()
                .filter(event -> event.subject().type() == HistorySubject.Type.TOPIC)
                .collect(Collectors.groupingBy(event -> event.subject().name()));
        Set<String> names = new TreeSet<>(retained.keySet());
        names.addAll(events.keySet());
        List<TopicDeletion> deletions = new ArrayList<>();
        for (String name : names) {
            of(name, retained.getOrDefault(name, List.of()), events.getOrDefault(name, List.of()))
                    .ifPresent(deletions::add);
        }
        return deletions;
    }

    private static Optional<TopicDeletion> of(
            String topic, List<DeletedTopicSummary> retained, List<HistoryEvent> events) {
        HistoryEvent deletion = null;
        HistoryEvent creation = null;
        boolean erased = false;
        for (HistoryEvent event : events) {
            if (is(event, EventKind.TOPIC_DELETED)) {
                deletion = event;
                creation = null;
                erased = !event.newValue().startsWith("restorable");
            } else if (is(event, EventKind.TOPIC_CREATED) || is(event, EventKind.TOPIC_RESTORED)) {
                creation = event;
            } else if (is(event, EventKind.TOPIC_PURGED) && deletion != null) {
                // Both values begin with the topic id.
                erased |= deletion.oldValue().startsWith(event.oldValue());
            }
        }
        if (creation != null && is(creation, EventKind.TOPIC_RESTORED)) {
            return Optional.empty();
        }
        if (deletion != null) {
            return Optional.of(
                    new TopicDeletion(topic, deletion.timeMs(), deletion.principal(), retained, erased, creation));
        }
        return retained.isEmpty()
                ? Optional.empty()
                : Optional.of(new TopicDeletion(topic, retained.getFirst().deletedMs(), "", retained, false, creation));
    }

    private static boolean is(HistoryEvent event, EventKind kind) {
        return event.kind().equals(kind.code());
    }

    /** The retained topics that still have records, the latest first. */
    public List<DeletedTopicSummary> restorable() {
        return retained.stream().filter(DeletedTopicSummary::hasData).toList();
    }

    public boolean isAutoCreated() {
        return creation != null && creation.cause().equals("auto-creation");
    }
}
