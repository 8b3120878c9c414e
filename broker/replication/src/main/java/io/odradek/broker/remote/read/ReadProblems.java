package io.odradek.broker.remote.read;

import io.odradek.broker.remote.PartitionTier;
import io.odradek.broker.remote.TierCounters.Counter;
import io.odradek.broker.remote.TieringProblem.Kind;
import io.odradek.common.objectstore.ObjectStoreException;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.BiPredicate;

/**
 * Reports one partition's failed reads as problems. A missing or corrupt object stays reported until the failed offset
 * has been read or deleted, however many other reads succeed.
 */
final class ReadProblems {
    private final PartitionTier tier;
    private final Map<Kind, Long> failedOffsets = new EnumMap<>(Kind.class);

    ReadProblems(PartitionTier tier) {
        this.tier = tier;
    }

    void onFailure(ObjectStoreException failure, long offset) {
        Kind kind = switch (failure.kind()) {
            case NOT_FOUND -> Kind.OBJECT_MISSING;
            case CORRUPT, UNREADABLE -> Kind.OBJECT_CORRUPT;
            case UNAVAILABLE, MISCONFIGURED -> Kind.READ_FAILED;
        };
        failedOffsets.put(kind, offset);
        tier.onReadFailed(failure);
        tier.report(kind, String.valueOf(failure.getMessage()));
        tier.services().counters().add(tier.topic(), Counter.FETCH_ERRORS, 1);
    }

    /** Records from {@code from} up to {@code to} were read. */
    void onRead(long from, long to) {
        resolve((_, offset) -> from <= offset && offset < to);
    }

    /** The store has responded. */
    void onDownloaded() {
        resolve((kind, _) -> kind == Kind.READ_FAILED);
    }

    void onLogStart(long start) {
        resolve((_, offset) -> offset < start);
    }

    /** No client has tried for a while, so nothing would show that the store is back. */
    void onIdle() {
        onDownloaded();
    }

    void clear() {
        failedOffsets.clear();
    }

    private void resolve(BiPredicate<Kind, Long> isResolved) {
        if (failedOffsets.isEmpty()) {
            return;
        }
        for (Kind kind : failedOffsets.keySet().stream().toList()) {
            if (isResolved.test(kind, failedOffsets.getOrDefault(kind, -1L))) {
                failedOffsets.remove(kind);
                tier.resolve(kind);
            }
        }
    }
}
