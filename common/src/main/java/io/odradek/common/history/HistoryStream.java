package io.odradek.common.history;

import org.jspecify.annotations.Nullable;

/**
 * A part of a node's history with its own queue, files and share of the space, so that a flood of one kind of event
 * does not evict the others. The ordinals are sent: add new streams at the end.
 */
public enum HistoryStream {
    /** The changes in the metadata log. Every node has a copy. */
    METADATA,
    /** What this node's group and transaction coordinators did. */
    COORDINATORS,
    /** Everything else that happened on this node, such as segment deletions. */
    NODE;

    /** The stream for an event that is not derived from the metadata log. */
    public static HistoryStream ofLocal(HistorySubject subject) {
        return switch (subject.type()) {
            case GROUP, TRANSACTIONAL_ID -> COORDINATORS;
            case CLUSTER, BROKER, TOPIC -> NODE;
        };
    }

    /** Whether a query for {@code subject} can find events in this stream. */
    public boolean isRelevantTo(@Nullable HistorySubject subject) {
        return this == METADATA
                || subject == null
                || subject.type() == HistorySubject.Type.BROKER
                || this == ofLocal(subject);
    }
}
