package io.odradek.it.chaos.leaders;

import static io.odradek.it.chaos.fault.FaultKind.DAMAGE_FILE;
import static io.odradek.it.chaos.fault.FaultKind.EXCHANGE_DISK;
import static io.odradek.it.chaos.fault.FaultKind.FILL_DISK;
import static io.odradek.it.chaos.fault.FaultKind.KILL;
import static io.odradek.it.chaos.fault.FaultKind.KILL_ALL;
import static io.odradek.it.chaos.fault.FaultKind.KILL_ALL_LOSE_ONE;
import static io.odradek.it.chaos.fault.FaultKind.KILL_CONTROLLER;
import static io.odradek.it.chaos.fault.FaultKind.KILL_LEADER;
import static io.odradek.it.chaos.fault.FaultKind.KILL_RACK;
import static io.odradek.it.chaos.fault.FaultKind.MOVE_LEADERS;
import static io.odradek.it.chaos.fault.FaultKind.REASSIGN;
import static io.odradek.it.chaos.fault.FaultKind.SET_BACK_DISK;
import static io.odradek.it.chaos.fault.FaultKind.TERMINATE;
import static io.odradek.it.chaos.fault.FaultKind.TERMINATE_ALL;

import io.odradek.it.chaos.fault.FaultKind;
import io.odradek.it.chaos.leaders.RecordedLeaders.Change;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether recorded causes agree with the injected faults, in both directions. A cause that needs an action,
 * such as a controlled shutdown or an election request, must follow a fault that performs it. And a fault whose effect
 * is certain must appear under its own cause. A timeout or a demotion needs no fault, because an overloaded machine
 * causes them too. Pure.
 */
record CauseRules(List<TimedFault> faults) {
    /** Allows for the conversion of fault times to the wall clock. */
    static final long CLOCK_SLACK_MS = 1_000;

    /** How long after its repair a fault can still change leaders: a restart, or a request that is applied late. */
    private static final long AFTEREFFECT_MS = 90_000;

    private static final Set<FaultKind> ANY = EnumSet.allOf(FaultKind.class);
    private static final Set<FaultKind> RESTARTS = EnumSet.of(
            KILL,
            KILL_LEADER,
            KILL_CONTROLLER,
            KILL_ALL,
            KILL_ALL_LOSE_ONE,
            KILL_RACK,
            TERMINATE,
            TERMINATE_ALL,
            EXCHANGE_DISK,
            SET_BACK_DISK,
            DAMAGE_FILE,
            // A combined node may exit when its disk is full.
            FILL_DISK);

    /** The causes by which the controller takes leadership from a broker that it has lost. */
    private static final Set<String> LOSSES =
            Set.of("session-closed", "heartbeat-timeout", "controlled-shutdown", "broker-restarted", "fence-requested");

    boolean isPossible(Change change) {
        int old = change.oldLeader();
        return switch (change.cause()) {
            // A broker also closes its stream when an overloaded controller does not respond, and then registers again.
            case "heartbeat-timeout", "session-closed", "broker-request", "demoted-slow-disk", "demoted-unreachable" ->
                true;
            case "auto-preferred-election", "rack-rules" -> old >= 0 && change.newLeader() >= 0;
            case "broker-returned", "log-comparison" -> change.newLeader() >= 0;
            case "controlled-shutdown" -> follows(change, Set.of(TERMINATE, TERMINATE_ALL), old);
            case "broker-restarted", "broker-started" -> follows(change, RESTARTS, -1);
            case "preferred-election" -> follows(change, Set.of(MOVE_LEADERS), -1);
            case "reassignment" -> follows(change, Set.of(MOVE_LEADERS, REASSIGN), -1);
            case "demoted-full-disk" -> follows(change, Set.of(FILL_DISK), -1);
            case "corrupt-replica", "leader-lacks-records", "unclean-election" ->
                faults.stream()
                        .anyMatch(fault -> RESTARTS.contains(fault.kind()) && fault.beganMs() <= change.timeMs());
            case "fence-requested", "log-dir-failure", "log-dir-assignment" -> follows(change, ANY, old);
            default -> false;
        };
    }

    /** @param broker the node that the fault must affect; -1 for any */
    private boolean follows(Change change, Set<FaultKind> kinds, int broker) {
        return faults.stream()
                .anyMatch(fault -> kinds.contains(fault.kind())
                        && (broker < 0 || fault.affects(broker))
                        && change.timeMs() >= fault.beganMs() - CLOCK_SLACK_MS
                        && change.timeMs() <= fault.endedMs() + AFTEREFFECT_MS);
    }

    /** Describes each fault whose node lost its leaderships under another cause than the fault's own. */
    List<String> misattributedFaults(List<Change> changes) {
        List<String> found = new ArrayList<>();
        for (TimedFault fault : faults) {
            List<String> causes = lossesDuring(fault, changes);
            certainCause(fault.kind())
                    .filter(expected -> fault.unambiguous() && !causes.isEmpty() && !causes.contains(expected))
                    .ifPresent(expected -> found.add("%s: node %d lost its leaderships for the cause %s, not %s"
                            .formatted(fault.kind().title(), fault.node(), causes, expected)));
        }
        return found;
    }

    /** Excludes the last moments, in which the repair may already have taken effect. */
    private static List<String> lossesDuring(TimedFault fault, List<Change> changes) {
        return changes.stream()
                .filter(change -> change.oldLeader() == fault.node()
                        && change.timeMs() >= fault.beganMs()
                        && change.timeMs() <= fault.endedMs() - CLOCK_SLACK_MS)
                .map(Change::cause)
                .filter(LOSSES::contains)
                .distinct()
                .toList();
    }

    private static Optional<String> certainCause(FaultKind kind) {
        return switch (kind) {
            case KILL, KILL_LEADER, EXCHANGE_DISK, SET_BACK_DISK, DAMAGE_FILE -> Optional.of("session-closed");
            case TERMINATE -> Optional.of("controlled-shutdown");
            case FREEZE, FREEZE_LEADER -> Optional.of("heartbeat-timeout");
            default -> Optional.empty();
        };
    }
}
