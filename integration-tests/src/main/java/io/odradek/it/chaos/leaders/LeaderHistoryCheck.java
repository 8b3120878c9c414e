package io.odradek.it.chaos.leaders;

import io.odradek.it.chaos.fault.FaultKind;
import io.odradek.it.chaos.fault.FaultRecord;
import io.odradek.it.chaos.fault.HealthPoller;
import io.odradek.it.chaos.leaders.LeaderObserver.Sighting;
import io.odradek.it.chaos.leaders.RecordedLeaders.Change;
import io.odradek.it.chaos.leaders.RecordedLeaders.Period;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Matches every leader change that a client saw to an entry of the history, and checks the entry's cause. */
public final class LeaderHistoryCheck {
    /** Longer than the history's events remain without an fsync. */
    private static final long UNSYNCED_MS = 10_000;

    /**
     * @param matched the number of matched leader changes, by cause
     * @param unknowable the number of leader changes of which the faults destroyed every record
     */
    public record Verdict(Map<String, Integer> matched, int unknowable, List<String> violations) {
        public static final Verdict NOT_CHECKED = new Verdict(Map.of(), 0, List.of());

        public String summary() {
            if (equals(NOT_CHECKED)) {
                return "no leader change was checked against the event history";
            }
            int count = matched.values().stream().mapToInt(Integer::intValue).sum();
            return "%d leader changes that clients saw are in the event history %s%s"
                    .formatted(count, matched, unknowable == 0 ? "" : "; faults destroyed the record of " + unknowable);
        }
    }

    private final RecordedLeaders recorded;
    private final List<TimedFault> faults;
    private final CauseRules causes;
    private final int nodes;
    private final Map<String, Integer> matched = new TreeMap<>();
    private final List<String> violations = new ArrayList<>();
    private int unknowable;

    private LeaderHistoryCheck(RecordedLeaders recorded, List<TimedFault> faults, int nodes) {
        this.recorded = recorded;
        this.faults = faults;
        this.causes = new CauseRules(faults);
        this.nodes = nodes;
    }

    /** The cluster under test, which must be healthy again. */
    public record Target(Distribution dist, String bootstrapServers, String topic, int nodes) {}

    /** Reads the history with the distribution's {@code kafka-explain.sh}. */
    public static Verdict run(
            Target target, LeaderObserver observer, List<FaultRecord> faults, List<HealthPoller.View> views) {
        // Taken first, so that the history is at least as new.
        List<Sighting> sightings = observer.sightings();
        Command.Result history = RecordedLeaders.query(target.dist(), target.bootstrapServers(), target.topic());
        if (history.err().startsWith("history is not a recognized option")) {
            return Verdict.NOT_CHECKED; // An earlier release.
        }
        if (history.status() != 0) {
            return new Verdict(Map.of(), 0, List.of("the history cannot be read: " + history));
        }
        List<TimedFault> timed =
                faults.stream().map(fault -> TimedFault.of(fault, views)).toList();
        return check(sightings, RecordedLeaders.parse(history.out()), timed, target.nodes());
    }

    static Verdict check(List<Sighting> sightings, RecordedLeaders recorded, List<TimedFault> faults, int nodes) {
        var check = new LeaderHistoryCheck(recorded, faults, nodes);
        if (sightings.isEmpty()) {
            check.violations.add("no leader was seen");
        }
        List<Sighting> ordered = sightings.stream()
                // A broker may report no leader before the controller has decided so, in the former leader's epoch.
                .filter(seen -> seen.leader() >= 0
                        || recorded.changes().stream()
                                .anyMatch(change -> change.partition() == seen.partition()
                                        && change.epoch() == seen.epoch()
                                        && change.newLeader() < 0))
                .sorted(Comparator.comparingInt(Sighting::partition).thenComparingInt(Sighting::epoch))
                .toList();
        for (int i = 1; i < ordered.size(); i++) {
            Sighting before = ordered.get(i - 1);
            Sighting after = ordered.get(i);
            if (before.partition() == after.partition()) {
                check.match(before, after);
            }
        }
        check.violations.addAll(check.causes.misattributedFaults(recorded.changes()));
        return new Verdict(check.matched, check.unknowable, check.violations);
    }

    /** The entries between two sightings must lead from the one leader to the other, through any that nobody saw. */
    private void match(Sighting before, Sighting after) {
        List<Change> between = recorded.changes().stream()
                .filter(change -> change.partition() == after.partition()
                        && change.epoch() > before.epoch()
                        && change.epoch() <= after.epoch())
                .sorted(Comparator.comparingInt(Change::epoch))
                .toList();
        String seen = "partition %d went from leader %d (epoch %d) to %d (epoch %d)"
                .formatted(after.partition(), before.leader(), before.epoch(), after.leader(), after.epoch());
        if (!leads(before.leader(), between, after.leader())) {
            if (isUnknowable(before, after)) {
                unknowable++;
            } else {
                violations.add("%s, but the history has %s".formatted(seen, between));
            }
            return;
        }
        for (Change change : between) {
            if (change.timeMs() > after.timeMs() + CauseRules.CLOCK_SLACK_MS) {
                violations.add("%s at %d ms, before the time of %s".formatted(seen, after.timeMs(), change));
            } else if (!causes.isPossible(change)) {
                violations.add("%s, but no fault explains the cause of %s".formatted(seen, change));
            } else {
                matched.merge(change.cause(), 1, Integer::sum);
            }
        }
    }

    private static boolean leads(int from, List<Change> changes, int to) {
        int leader = from;
        for (Change change : changes) {
            if (change.oldLeader() != leader) {
                return false;
            }
            leader = change.newLeader();
        }
        return leader == to;
    }

    /** An entry may be missing only if the history admits it, and the faults can have destroyed every copy. */
    private boolean isUnknowable(Sighting before, Sighting after) {
        return before.timeMs() <= recorded.completeSinceMs()
                || recorded.metadataGaps().stream()
                        .anyMatch(gap -> gap.fromMs() <= after.timeMs()
                                && gap.toMs() >= before.timeMs() - CauseRules.CLOCK_SLACK_MS
                                && IntStream.rangeClosed(1, nodes).allMatch(node -> lostCopy(node, gap)));
    }

    private boolean lostCopy(int node, Period gap) {
        Set<FaultKind> powerFailures = Set.of(FaultKind.KILL_ALL, FaultKind.KILL_ALL_LOSE_ONE);
        Set<FaultKind> lostDisks = Set.of(FaultKind.EXCHANGE_DISK, FaultKind.SET_BACK_DISK);
        return faults.stream()
                .filter(fault -> fault.affects(node) && fault.endedMs() >= gap.fromMs())
                .anyMatch(fault -> lostDisks.contains(fault.kind())
                        || (powerFailures.contains(fault.kind()) && fault.beganMs() <= gap.toMs() + UNSYNCED_MS));
    }
}
