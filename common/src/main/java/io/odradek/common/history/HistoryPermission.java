package io.odradek.common.history;

import java.util.List;

/**
 * The permission that a client needs to see an event: Describe on the subject, or DescribeConfigs. For a broker, it is
 * that on the cluster.
 */
public record HistoryPermission(HistorySubject subject, boolean describeConfigs) {
    public static HistoryPermission of(HistoryEvent event) {
        return new HistoryPermission(event.subject(), event.showsConfig());
    }

    /** The further permissions without which the client gets the event {@link HistoryEvent#withoutTopics}. */
    public static List<HistoryPermission> ofTopics(HistoryEvent event) {
        return event.topics().stream()
                .map(topic -> new HistoryPermission(HistorySubject.topic(topic), false))
                .toList();
    }
}
