package io.odradek.broker.coordinator.group.sim;

import io.odradek.wire.coordinator.ConsumerGroupMetadataKey;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.GroupMetadataKey;
import io.odradek.wire.coordinator.OffsetCommitKey;
import io.odradek.wire.coordinator.OffsetCommitValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that an acknowledged offset is never lost, and that only a partition's owner moves its offset backwards: a new
 * owner resumes from the offset that it fetched.
 */
final class CommittedOffsetChecker {
    /**
     * A commit in the log; its metadata identifies the committer.
     *
     * @param era incremented when the group changes its protocol, which restarts the generations
     * @param committer a member id or an instance id
     */
    private record Commit(int era, String committer, int generation, long offset) {
        boolean isOlderThan(Commit other) {
            return era < other.era || (era == other.era && generation < other.generation);
        }
    }

    private final Map<Integer, List<Commit>> commits = new HashMap<>();
    private final Map<Integer, Integer> acknowledgedIndex = new HashMap<>();
    private int era;
    private int acknowledgements;

    /** The metadata that a commit must carry. */
    static String commitMetadata(String committer, int generation) {
        return generation + "@" + committer;
    }

    private List<Commit> of(int partition) {
        return commits.computeIfAbsent(partition, _ -> new ArrayList<>());
    }

    void committed(CoordinatorRecord record) {
        boolean ofGroup = record.key() instanceof GroupMetadataKey || record.key() instanceof ConsumerGroupMetadataKey;
        if (ofGroup && record.value() == null) {
            era++;
        }
        if (!(record.key() instanceof OffsetCommitKey key)) {
            return;
        }
        int partition = key.partition();
        if (!(record.value() instanceof OffsetCommitValue value)) {
            throw new Violation("the offset of partition " + partition + " was removed");
        }
        int at = value.metadata().indexOf('@');
        Commit commit = new Commit(
                era,
                value.metadata().substring(at + 1),
                Integer.parseInt(value.metadata().substring(0, at)),
                value.offset());
        List<Commit> before = of(partition);
        if (!before.isEmpty()) {
            checkFollows(partition, before.getLast(), commit);
        }
        before.add(commit);
    }

    private static void checkFollows(int partition, Commit former, Commit next) {
        boolean sameOwner = former.committer.equals(next.committer)
                && former.era == next.era
                && former.generation == next.generation;
        // On another connection an owner's older request may come after a newer one.
        Violation.unless(
                sameOwner || (former.isOlderThan(next) && next.offset >= former.offset),
                "partition " + partition + " went from " + former + " to " + next);
    }

    void acknowledged(int partition, long offset) {
        acknowledgements++;
        List<Commit> all = of(partition);
        int index = all.size() - 1;
        while (index >= 0 && all.get(index).offset != offset) {
            index--;
        }
        Violation.unless(index >= 0, "offset " + offset + " of partition " + partition + " was never in the log");
        acknowledgedIndex.merge(partition, index, Math::max);
    }

    /** The oldest commit that a later fetch may return; pass it to {@link #read}. */
    int acknowledgedIndex(int partition) {
        return acknowledgedIndex.getOrDefault(partition, -1);
    }

    /**
     * @param acknowledgedIndex its value when the fetch was sent
     */
    void read(int partition, long offset, int acknowledgedIndex) {
        List<Commit> all = of(partition);
        boolean kept = offset == -1
                ? acknowledgedIndex == -1
                : all.subList(Math.max(0, acknowledgedIndex), all.size()).stream()
                        .anyMatch(commit -> commit.offset == offset);
        Violation.unless(
                kept,
                "partition "
                        + partition
                        + " was read at "
                        + offset
                        + " though "
                        + (acknowledgedIndex < 0 ? "nothing" : all.get(acknowledgedIndex))
                        + " was acknowledged");
    }

    int acknowledgements() {
        return acknowledgements;
    }
}
