package io.odradek.broker.schemas.store;

import io.odradek.common.schemas.SchemaLogException;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Checks that {@code _schemas} still continues what the registry has read: it is the same topic, it was not truncated,
 * and no tombstone can have expired unread. Otherwise the registry's state is not that of the log, and every check fails
 * from then on. Confined to the log's event loop, except for {@link #isPinned} and {@link #broken}.
 */
final class LogContinuity {
    private final CompletableFuture<String> broken = new CompletableFuture<>();
    private volatile @Nullable UUID topicId;
    private LogPosition position = LogPosition.at(0);
    private long knownEnd;

    /** Every tombstone that was committed before this time, and concerns a record that was read, has been read. */
    private long currentAtMs;

    /** Completes with the reason when continuity is lost. */
    CompletableFuture<String> broken() {
        return broken;
    }

    /** Whether the registry has learned of any record. Until then, the topic may be replaced freely. */
    boolean isPinned() {
        return topicId != null;
    }

    /** The highest offset below which records are known to have been committed. */
    long knownEnd() {
        return knownEnd;
    }

    void checkTopic(UUID id) {
        if (broken.isDone()) {
            throw fail(broken.join());
        }
        if (topicId != null && !id.equals(topicId)) {
            throw fail("the topic was replaced by another one of the same name");
        }
    }

    /** The registry skips its own appends. They are fetched nevertheless, so that the last leader epoch is known. */
    LogPosition fetchPosition(long offset) {
        return offset >= position.offset() ? position : LogPosition.at(offset);
    }

    void onCommitted(UUID id, long end) {
        checkTopic(id);
        if (end > knownEnd) {
            knownEnd = end;
            topicId = id;
        }
    }

    /** @param knownBefore the {@link #knownEnd} when the leader was asked for {@code end} */
    void onCommittedEnd(UUID id, long end, long knownBefore) {
        onCommitted(id, end);
        if (end < knownBefore) {
            throw truncated(knownBefore);
        }
    }

    /**
     * @param sentMs when the fetch was sent
     * @param reachedEnd whether no committed record followed {@code end}
     */
    void onFetched(UUID id, LogPosition end, boolean reachedEnd, long sentMs, long nowMs, long deleteRetentionMs) {
        onCommitted(id, end.offset());
        if (position.offset() == 0) {
            currentAtMs = sentMs;
        } else if (end.offset() > position.offset() && nowMs - currentAtMs > deleteRetentionMs) {
            throw fail(
                    "this node was behind for longer than the topic's delete.retention.ms, and may have missed a deletion");
        }
        if (reachedEnd) {
            currentAtMs = sentMs;
        }
        position = end;
    }

    SchemaLogException truncated(long offset) {
        return fail("the topic has lost committed records below offset " + offset);
    }

    private SchemaLogException fail(String reason) {
        broken.complete(reason);
        return SchemaLogException.lasting(broken.join());
    }
}
