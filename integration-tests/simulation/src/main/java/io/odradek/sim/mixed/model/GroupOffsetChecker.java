package io.odradek.sim.mixed.model;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.sim.check.ClusterChecker.Violation;
import io.odradek.sim.mixed.model.FeatureCoverage.TopicState;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks that a committed offset lasts exactly as long as its topic, and never comes from an open or aborted transaction. */
public final class GroupOffsetChecker {
    /** A commit of one offset. Its id travels as the offset's metadata. */
    public record Commit(String id, String group, PartitionKey key, long offset, SentTransaction transaction) {}

    private final ClusterModel model;
    private final Map<String, Commit> commits = new HashMap<>();

    /** Only commits that certainly reached the topic id that they were meant for. */
    private final Map<Commit, RoundTrip> acknowledged = new LinkedHashMap<>();

    GroupOffsetChecker(ClusterModel model) {
        this.model = model;
        model.onDeletion(this::observeDeletion);
    }

    private void observeDeletion(PartitionModel partition) {
        for (Commit commit : acknowledged.keySet()) {
            if (commit.key.equals(partition.key)) {
                model.countIf(TopicState.COMMITTED_OFFSETS, commit.transaction.isCommitted());
                model.countIf(TopicState.PENDING_OFFSETS, commit.transaction.isOpen());
            }
        }
    }

    public boolean hasPendingOffsets() {
        return acknowledged.keySet().stream().anyMatch(commit -> commit.transaction.isOpen());
    }

    /** Registers one request; a retry is another commit. */
    public Commit committing(String group, PartitionKey key, long offset, SentTransaction transaction) {
        Commit commit = new Commit(String.valueOf(commits.size()), group, key, offset, transaction);
        commits.put(commit.id, commit);
        return commit;
    }

    public void acknowledged(Commit commit, RoundTrip trip) {
        if (reached(commit.key, trip)) {
            acknowledged.put(commit, trip);
            model.observe(commit.key, Feature.CONSUMER_GROUPS, trip.receivedMs());
        }
    }

    /**
     * Checks a stable offset from OffsetFetch.
     *
     * @return whether it was committed for this topic id; a commit by name that races with a re-creation may not be
     */
    public boolean fetched(String group, PartitionKey key, long offset, @Nullable String metadata, RoundTrip trip) {
        if (!reached(key, trip)) {
            return false;
        }
        PartitionModel partition = model.partition(key);
        if (offset < 0) {
            acknowledged.forEach((commit, acknowledgement) -> {
                if (commit.key.equals(key)
                        && commit.group.equals(group)
                        && commit.transaction.isCommitted()
                        && !partition.topic.isDeleted()
                        && model.follows(trip, acknowledgement)) {
                    throw new Violation(
                            GroupOffsetChecker.class,
                            "%s found no offset for %s after %s by %s"
                                    .formatted(trip, partition, commit, acknowledgement));
                }
            });
            return false;
        }
        Commit commit = commits.get(metadata);
        if (commit == null
                || commit.offset != offset
                || !commit.group.equals(group)
                || !commit.transaction.mayBeCommittedAt(trip.receivedMs())
                || (acknowledged.containsKey(commit) && !commit.key.equals(key) && !partition.topic.isDeleted())) {
            throw new Violation(
                    GroupOffsetChecker.class,
                    "%s fetched offset %d for %s, which comes from %s".formatted(trip, offset, partition, commit));
        }
        return commit.key.equals(key);
    }

    private boolean reached(PartitionKey key, RoundTrip trip) {
        return model.resolve(model.address(key), trip).equals(Optional.of(key));
    }
}
