package io.odradek.common.history;

/**
 * The permission that a client needs to see an event: Describe on the subject, or DescribeConfigs. For a broker, it is
 * that on the cluster.
 */
public record HistoryPermission(HistorySubject subject, boolean describeConfigs) {
    public static HistoryPermission of(HistoryEvent event) {
        return new HistoryPermission(event.subject(), event.showsConfig());
    }
}
