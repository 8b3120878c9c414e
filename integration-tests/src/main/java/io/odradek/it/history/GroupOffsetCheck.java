package io.odradek.it.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Checks that a group loses no commit: a partition's new owner starts neither before the committed offset nor after it,
 * since members commit only what they received. A commit is superseded only by one that started after it completed. Of
 * concurrent commits, or commits during a change of owner, either may be in effect.
 */
final class GroupOffsetCheck implements AnomalyCheck {
    @Override
    public List<Anomaly> find(History history, Observations observations) {
        var found = new ArrayList<Anomaly>();
        for (GroupHistory group : history.groups()) {
            List<GroupHistory.Commit> commits = group.commits();
            for (GroupHistory.Start start : group.starts()) {
                var partitionCommits = commits.stream()
                        .filter(c -> c.partition().equals(start.partition()))
                        .toList();
                check(group, start, partitionCommits, found);
            }
        }
        return found;
    }

    private static void check(
            GroupHistory group, GroupHistory.Start start, List<GroupHistory.Commit> commits, List<Anomaly> found) {
        OptionalLong lowest = lowestPossibleOffset(commits, start.ownedNanos());
        if (lowest.isPresent() && start.firstOffset() < lowest.getAsLong()) {
            found.add(anomaly(
                    Anomaly.Kind.LOST_COMMIT, group, start, "before the committed offset " + lowest.getAsLong()));
        }
        long highest = commits.stream()
                .filter(c -> c.startNanos() <= start.ownedNanos())
                .max(Comparator.comparingLong(GroupHistory.Commit::offset))
                .map(GroupHistory.Commit::offset)
                .orElse(0L);
        if (start.firstOffset() > highest) {
            found.add(anomaly(
                    Anomaly.Kind.GROUP_SKIP, group, start, "after the highest offset ever committed, " + highest));
        }
    }

    /** The lowest offset that may be in effect, among the commits that were not definitely superseded. */
    private static OptionalLong lowestPossibleOffset(List<GroupHistory.Commit> commits, long atNanos) {
        var acknowledged = commits.stream()
                .filter(c -> c.acknowledged() && c.doneNanos() < atNanos)
                .toList();
        if (acknowledged.isEmpty()) {
            return OptionalLong.empty();
        }
        long newestStart = acknowledged.stream()
                .mapToLong(GroupHistory.Commit::startNanos)
                .max()
                .orElseThrow();
        var uncertain = commits.stream().filter(c -> !c.acknowledged() && c.startNanos() < atNanos);
        return Stream.concat(acknowledged.stream(), uncertain)
                .filter(c -> c.doneNanos() >= newestStart)
                .mapToLong(GroupHistory.Commit::offset)
                .min();
    }

    private static Anomaly anomaly(Anomaly.Kind kind, GroupHistory group, GroupHistory.Start start, String where) {
        return new Anomaly(
                kind,
                start.partition(),
                "group %s: %s started at offset %d, %s"
                        .formatted(group.name(), start.member(), start.firstOffset(), where),
                List.of());
    }
}
