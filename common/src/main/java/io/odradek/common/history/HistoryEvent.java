package io.odradek.common.history;

import java.util.List;

/**
 * One state change. Text that does not apply is empty, and numbers that do not apply are {@link #NONE}. No field may
 * contain a secret. Every node derives equal events from a metadata batch, so equality identifies their copies.
 *
 * @param timeMs wall clock; for a metadata change, that of the controller that decided it
 * @param kind a stable code for what changed, such as {@code leader-changed}
 * @param leaderEpoch the partition's leader epoch after the change
 * @param cause a stable code for why it changed, such as {@code broker-fenced}
 * @param detail the specifics in words
 * @param principal the client that requested the change, such as {@code User:anna}
 * @param brokers the brokers involved, such as the old and new leader; a query for one of them finds the event
 * @param topics the topics that the values or the detail of a group's or transaction's event name; a client sees that
 *     text only if it may describe them
 * @param showsConfig whether the event shows a config or quota value, and therefore requires DescribeConfigs
 * @param node the node on which it happened; {@link #NONE} for a metadata change. Set by the store.
 * @param metadataOffset the offset of the metadata batch, for a metadata change. Set by the store.
 */
public record HistoryEvent(
        long timeMs,
        String kind,
        HistorySubject subject,
        int partition,
        int leaderEpoch,
        String oldValue,
        String newValue,
        String cause,
        String detail,
        String principal,
        List<Integer> brokers,
        List<String> topics,
        boolean showsConfig,
        int node,
        long metadataOffset) {
    public static final int NONE = -1;

    /** The kind of a partition's leader change. Its old and new value are broker ids, or {@code none}. */
    public static final String LEADER_CHANGED = "leader-changed";

    public HistoryEvent {
        brokers = List.copyOf(brokers);
        topics = List.copyOf(topics);
    }

    public static Builder builder(long timeMs, String kind, HistorySubject subject) {
        return new Builder(timeMs, kind, subject);
    }

    /** Whether the event was derived from the metadata log, so that every node may have a copy. */
    public boolean isMetadata() {
        return metadataOffset != NONE;
    }

    /** This event with its origin. */
    public HistoryEvent withOrigin(int node, long metadataOffset) {
        return new HistoryEvent(
                timeMs,
                kind,
                subject,
                partition,
                leaderEpoch,
                oldValue,
                newValue,
                cause,
                detail,
                principal,
                brokers,
                topics,
                showsConfig,
                node,
                metadataOffset);
    }

    /** This event without the text that names its {@link #topics}. */
    public HistoryEvent withoutTopics() {
        return builder(timeMs, kind, subject)
                .cause(cause)
                .detail("details hidden: they require Describe on a topic")
                .principal(principal)
                .build()
                .withOrigin(node, metadataOffset);
    }

    /** Collects the optional fields of an event. */
    public static final class Builder {
        private final long timeMs;
        private final String kind;
        private final HistorySubject subject;
        private int partition = NONE;
        private int leaderEpoch = NONE;
        private String oldValue = "";
        private String newValue = "";
        private String cause = "";
        private String detail = "";
        private String principal = "";
        private List<Integer> brokers = List.of();
        private List<String> topics = List.of();
        private boolean showsConfig;

        private Builder(long timeMs, String kind, HistorySubject subject) {
            this.timeMs = timeMs;
            this.kind = kind;
            this.subject = subject;
        }

        public Builder partition(int partition) {
            this.partition = partition;
            return this;
        }

        public Builder leaderEpoch(int leaderEpoch) {
            this.leaderEpoch = leaderEpoch;
            return this;
        }

        public Builder change(String oldValue, String newValue) {
            this.oldValue = oldValue;
            this.newValue = newValue;
            return this;
        }

        public Builder cause(String cause) {
            this.cause = cause;
            return this;
        }

        public Builder detail(String detail) {
            this.detail = detail;
            return this;
        }

        public Builder principal(String principal) {
            this.principal = principal;
            return this;
        }

        public Builder brokers(List<Integer> brokers) {
            this.brokers = brokers;
            return this;
        }

        public Builder topics(List<String> topics) {
            this.topics = topics;
            return this;
        }

        public Builder showsConfig() {
            this.showsConfig = true;
            return this;
        }

        public HistoryEvent build() {
            return new HistoryEvent(
                    timeMs,
                    kind,
                    subject,
                    partition,
                    leaderEpoch,
                    oldValue,
                    newValue,
                    cause,
                    detail,
                    principal,
                    brokers,
                    topics,
                    showsConfig,
                    NONE,
                    NONE);
        }
    }
}
