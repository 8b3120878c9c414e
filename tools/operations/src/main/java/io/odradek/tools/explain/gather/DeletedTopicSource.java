package io.odradek.tools.explain.gather;

import io.odradek.common.history.EventKind;
import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistoryQuery;
import io.odradek.common.history.HistorySubject;
import io.odradek.common.undelete.DeletedTopicSummary;
import io.odradek.tools.explain.facts.DeletedTopicFacts;
import io.odradek.tools.explain.facts.TopicDeletion;
import io.odradek.tools.history.HistoryClient;
import io.odradek.tools.state.DeletedTopicsClient;
import io.odradek.tools.state.PartitionView;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.jspecify.annotations.Nullable;

/**
 * Finds deleted topics in the listing of retained ones and in the history. Both are optional features, so a failure to read
 * them is not a missing fact.
 *
 * @param settings those of the admin client
 * @param brokers the responsive brokers; at least one
 */
record DeletedTopicSource(Admin admin, Map<String, ?> settings, List<Node> brokers, Duration timeout) {
    /** How far back the history is read, unless an older deletion is still retained. */
    private static final Duration LOOKBACK = Duration.ofHours(24);

    private static final int MAX_EVENTS = 10_000;

    /** @param group if not null, the topics whose deletion took offsets from this group are in question too */
    DeletedTopicFacts collect(Set<String> topics, @Nullable String group) {
        List<DeletedTopicSummary> listing = listing();
        long fromMs = listing.stream()
                .mapToLong(topic -> topic.deletedMs() - Duration.ofMinutes(1).toMillis())
                .reduce(System.currentTimeMillis() - LOOKBACK.toMillis(), Math::min);
        Set<String> lostOffsets = group == null ? Set.of() : lostOffsets(group, fromMs);
        Set<String> wanted = new HashSet<>(topics);
        wanted.addAll(lostOffsets);
        List<TopicDeletion> deletions = TopicDeletion.of(listing, topicEvents(wanted, fromMs)).stream()
                .filter(deletion -> wanted.contains(deletion.topic()))
                .toList();
        Set<String> existing = new TopicFactSource(admin, new HedgedAdminCalls(timeout))
                .partitions(deletions.stream().map(TopicDeletion::topic).toList()).stream()
                        .map(PartitionView::topic)
                        .collect(Collectors.toSet());
        return new DeletedTopicFacts(
                deletions,
                existing,
                lostOffsets,
                listing.stream()
                        .filter(DeletedTopicSummary::hasData)
                        .map(DeletedTopicSummary::name)
                        .distinct()
                        .toList());
    }

    private List<DeletedTopicSummary> listing() {
        var listing = new DeletedTopicsClient(admin).list();
        DeadlineWaits.until(listing, System.nanoTime() + timeout.toNanos());
        return listing.state() == Future.State.SUCCESS ? listing.resultNow().topics() : List.of();
    }

    /** Any broker may have been the group's coordinator. */
    private Set<String> lostOffsets(String group, long fromMs) {
        return events(brokers, HistorySubject.group(group), fromMs).stream()
                .filter(event -> event.kind().equals(EventKind.OFFSETS_DELETED.code())
                        && event.cause().equals(EventKind.TOPIC_DELETED.code()))
                .flatMap(event -> event.topics().stream())
                .collect(Collectors.toSet());
    }

    /** Every broker has the metadata changes. A query selects either one subject or all. */
    private List<HistoryEvent> topicEvents(Set<String> topics, long fromMs) {
        if (topics.isEmpty()) {
            return List.of();
        }
        HistorySubject subject =
                topics.size() == 1 ? HistorySubject.topic(topics.iterator().next()) : null;
        return events(brokers.subList(0, 1), subject, fromMs);
    }

    private List<HistoryEvent> events(List<Node> from, @Nullable HistorySubject subject, long fromMs) {
        // Selecting partition 0 omits the events of a topic's other partitions.
        var query = new HistoryQuery(subject, 0, fromMs, Long.MAX_VALUE, MAX_EVENTS);
        return HistoryClient.availableEvents(settings, from, query, timeout);
    }
}
