package io.odradek.it.chaos.fault;

import io.odradek.it.explain.ExplainResult;
import io.odradek.tools.explain.Finding;
import io.odradek.tools.explain.Severity;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a correct diagnosis says about an injected fault. Pure.
 *
 * @param causes a hit has one of these, naming one of the nodes; empty if nothing is wrong
 * @param effects findings that the fault may also cause
 * @param nodes the nodes that the fault affects; empty for all
 */
record FaultTruth(Set<String> causes, Set<String> effects, Set<String> nodes) {
    private static final Pattern NODE = Pattern.compile("(?<=nodes? |and )\\d");
    private static final Pattern BLAMED = Pattern.compile("(?:broker|controller)s? (\\d)");

    /** What the loss or return of any node does to replicas, groups and the diagnosis itself. */
    private static final Set<String> AFTER_NODE_LOSS = Set.of(
            "quorum-short",
            "follower-slow",
            "under-min-isr",
            "no-leader",
            "members-changing",
            "rebalance-stuck",
            "not-learned");

    /** These blame one node, and are false alarms if it is another. */
    private static final Set<String> BLAMING = Set.of(
            "broker-down",
            "broker-unresponsive",
            "broker-isolated",
            "broker-demoted",
            "disk-full",
            "disk-slow",
            "data-repaired",
            "replica-damaged");

    /** The workload's members join and leave all the time. */
    static final FaultTruth HEALTHY = new FaultTruth(Set.of(), Set.of("members-changing"), Set.of());

    static FaultTruth of(FaultKind kind, String target) {
        Set<String> nodes =
                NODE.matcher(target).results().map(MatchResult::group).collect(Collectors.toSet());
        return switch (kind) {
            case KILL, KILL_LEADER, KILL_CONTROLLER, TERMINATE, KILL_ALL_LOSE_ONE, EXCHANGE_DISK, DAMAGE_FILE ->
                new FaultTruth(Set.of("broker-down"), AFTER_NODE_LOSS, nodes);
            case FREEZE, FREEZE_LEADER, FREEZE_CONTROLLER ->
                new FaultTruth(Set.of("broker-unresponsive"), AFTER_NODE_LOSS, nodes);
            case ISOLATE, ISOLATE_LEADER ->
                new FaultTruth(Set.of("broker-isolated", "broker-unresponsive"), AFTER_NODE_LOSS, nodes);
            case ISOLATE_FROM_ALL -> new FaultTruth(Set.of("broker-down"), AFTER_NODE_LOSS, nodes);
            case SET_BACK_DISK ->
                new FaultTruth(
                        Set.of("broker-down", "broker-unresponsive", "replica-damaged", "follower-slow"),
                        AFTER_NODE_LOSS,
                        nodes);
            case KILL_ALL, TERMINATE_ALL -> new FaultTruth(Set.of("cluster-unreachable"), Set.of(), Set.of());
            case FREEZE_ALL -> new FaultTruth(Set.of("no-kafka-answer"), Set.of(), Set.of());
            case CUT_ONE_WAY, CUT_BOTH_WAYS, BLOCK_FOLLOWERS ->
                new FaultTruth(
                        Set.of("link-broken", "broker-demoted", "broker-isolated", "broker-unresponsive"),
                        AFTER_NODE_LOSS,
                        nodes);
            case FILL_DISK -> new FaultTruth(Set.of("disk-full"), AFTER_NODE_LOSS, nodes);
            case STICK_DISK, SLOW_DISK ->
                new FaultTruth(Set.of("broker-demoted", "disk-slow", "broker-unresponsive"), AFTER_NODE_LOSS, nodes);
            case KILL_RACK, ISOLATE_RACK, CUT_RACKS, CUT_CONTROLLERS ->
                throw new IllegalArgumentException("diagnoses are scored on a cluster without racks, not for " + kind);
            case MOVE_LEADERS, REASSIGN ->
                new FaultTruth(Set.of(), Set.of("reassignment-running", "members-changing"), Set.of());
        };
    }

    /** An administrator's action is no fault. */
    boolean isFault() {
        return !causes.isEmpty();
    }

    boolean isHitBy(ExplainResult result) {
        return result.findings().stream().anyMatch(one -> causes.contains(one.cause()) && namesTarget(one));
    }

    /** @param afterCorruption whether a file was corrupted earlier; its repair is reported for an hour */
    List<Finding> falseAlarms(ExplainResult result, boolean afterCorruption) {
        return result.findings().stream()
                .filter(one -> one.severity() != Severity.OK)
                .filter(one -> !(afterCorruption && one.cause().equals("data-repaired")))
                .filter(one -> !(causes.contains(one.cause()) || effects.contains(one.cause()))
                        || (BLAMING.contains(one.cause()) && !blamesTarget(one)))
                .toList();
    }

    private boolean namesTarget(Finding finding) {
        return BLAMING.contains(finding.cause())
                ? blamesTarget(finding)
                : nodes.isEmpty() || named(finding).stream().anyMatch(nodes::contains);
    }

    private boolean blamesTarget(Finding finding) {
        return nodes.isEmpty() || named(finding).stream().limit(1).anyMatch(nodes::contains);
    }

    private static List<String> named(Finding finding) {
        return BLAMED.matcher(finding.text().toLowerCase(Locale.ROOT))
                .results()
                .map(one -> one.group(1))
                .toList();
    }
}
