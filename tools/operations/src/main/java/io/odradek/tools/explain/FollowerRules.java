package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.BrokerFacts;
import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.explain.facts.ClusterSample;
import io.odradek.tools.state.ConfigView;
import io.odradek.tools.state.PartitionView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Diagnoses replicas that are out of sync for a reason other than an unavailable broker or disk, or a damaged log. Pure. */
record FollowerRules(ClusterFacts facts, SuggestedCommands commands) {
    private static final long MIN_SUGGESTED_RATE = 10L << 20;

    private enum Reason {
        BLOCKED_MOVE,
        THROTTLED_MOVE,
        MOVE,
        THROTTLED,
        ALL_BEHIND,
        BEHIND
    }

    /** A reason, and the broker to investigate. */
    private record Cause(Reason reason, int broker) {}

    private record Replica(PartitionView partition, int broker) {}

    private record Throttle(int broker, String key, long rate) {}

    List<Finding> findings() {
        Map<Cause, List<Replica>> byCause = new LinkedHashMap<>();
        for (PartitionView partition : facts.where(PartitionView::hasLeader)) {
            for (int broker : partition.outOfSync()) {
                Replica replica = new Replica(partition, broker);
                cause(replica)
                        .ifPresent(cause -> byCause.computeIfAbsent(cause, _ -> new ArrayList<>())
                                .add(replica));
            }
        }
        return byCause.entrySet().stream()
                .map(one -> finding(one.getKey(), one.getValue()))
                .toList();
    }

    private Optional<Cause> cause(Replica replica) {
        PartitionView partition = replica.partition;
        boolean moves = facts.adding(partition).contains(replica.broker);
        if (isExplained(partition, replica.broker)) {
            return moves ? Optional.of(new Cause(Reason.BLOCKED_MOVE, replica.broker)) : Optional.empty();
        }
        if (throttles(replica).findAny().isPresent()) {
            return Optional.of(new Cause(moves ? Reason.THROTTLED_MOVE : Reason.THROTTLED, replica.broker));
        }
        if (moves) {
            return Optional.of(new Cause(Reason.MOVE, replica.broker));
        }
        boolean allBehind = partition.isr().size() == 1
                && partition.replicas().size() > 2
                && partition.outOfSync().stream().noneMatch(id -> isExplained(partition, id));
        return Optional.of(
                allBehind
                        ? new Cause(Reason.ALL_BEHIND, partition.leader())
                        : new Cause(Reason.BEHIND, replica.broker));
    }

    private boolean isExplained(PartitionView partition, int broker) {
        return facts.isUnavailable(broker)
                || facts.isIsolated(broker)
                || facts.isDamaged(broker, partition.id())
                || new DiskRules(facts, commands).explains(broker, partition);
    }

    private Stream<Throttle> throttles(Replica replica) {
        return Stream.concat(
                throttle("leader", replica.partition, replica.partition.leader()),
                throttle("follower", replica.partition, replica.broker));
    }

    private Stream<Throttle> throttle(String side, PartitionView partition, int broker) {
        String key = side + ".replication.throttled.rate";
        long rate = facts.broker(broker)
                .map(BrokerFacts::settings)
                .orElse(ConfigView.UNKNOWN)
                .number(key, Long.MAX_VALUE);
        if (rate == Long.MAX_VALUE) {
            return Stream.empty();
        }
        String listed = ","
                + facts.settings(partition)
                        .text(side + ".replication.throttled.replicas")
                        .replace(" ", "") + ",";
        return listed.equals(",*,") || listed.contains("," + partition.id().partition() + ":" + broker + ",")
                ? Stream.of(new Throttle(broker, key, rate))
                : Stream.empty();
    }

    private Finding finding(Cause cause, List<Replica> replicas) {
        String partitions = FindingFormat.partitions(
                replicas.stream().map(Replica::partition).distinct().toList());
        String moving = "A reassignment copies %s to broker %d".formatted(partitions, cause.broker);
        String behind = "Broker %d runs, but is out of sync for %s".formatted(cause.broker, partitions);
        String list = commands.of("reassign-partitions", "--list");
        return switch (cause.reason) {
            case BLOCKED_MOVE ->
                Finding.warning(
                        "reassignment-blocked",
                        moving + ", and cannot complete while that broker or its disk is offline.",
                        "Bring broker %d back, or cancel the reassignment with --cancel and its JSON file."
                                .formatted(cause.broker),
                        list);
            case THROTTLED_MOVE -> throttled("reassignment-throttled", moving, replicas);
            case MOVE ->
                Finding.warning(
                        "reassignment-running",
                        moving + ", without a throttle." + progress(replicas),
                        "Wait for it to complete:",
                        list);
            case THROTTLED -> throttled("replication-throttled", behind + ", outside any reassignment", replicas);
            case ALL_BEHIND ->
                Finding.warning(
                        "all-followers-slow",
                        ("Every follower of %s is running but out of sync, so only the leader, broker %d,"
                                        + " is sure to have the newest records.%s Probably the followers' disks or their"
                                        + " network path to the leader cannot keep up.")
                                .formatted(partitions, cause.broker, progress(replicas)),
                        "Check the disks of %s, and the address at which they reach broker %d:"
                                .formatted(
                                        FindingFormat.ids(
                                                "broker",
                                                replicas.stream()
                                                        .map(Replica::broker)
                                                        .distinct()
                                                        .toList()),
                                        cause.broker),
                        commands.explain("--addresses"));
            case BEHIND ->
                Finding.warning(
                        "follower-slow",
                        behind + "." + progress(replicas)
                                + " Unless it has just started, its disk or network is probably slow.",
                        "If this persists, check the disk, network and server.log of broker %d. To watch it:"
                                .formatted(cause.broker),
                        commands.explain(
                                "--topic ? --sample-ms 10000",
                                replicas.getFirst().partition.topic()));
        };
    }

    private Finding throttled(String cause, String prefix, List<Replica> replicas) {
        List<Throttle> throttles = replicas.stream()
                .flatMap(this::throttles)
                .distinct()
                .sorted(Comparator.comparingLong(Throttle::rate))
                .limit(4)
                .toList();
        Throttle lowest = throttles.getFirst();
        List<String> next = new ArrayList<>(List.of("If disks and network have spare capacity, raise the throttle:"));
        throttles.forEach(one -> next.add(commands.of(
                "configs",
                "--alter --broker ? --add-config ?",
                one.broker,
                one.key + "=" + Math.max(MIN_SUGGESTED_RATE, 2 * Math.min(one.rate, Long.MAX_VALUE / 2)))));
        long lagBytes = lagBytes(facts.after(), replicas);
        return new Finding(
                Severity.WARNING,
                cause,
                "%s. Replication is throttled to %s/s by %s of broker %d.%s"
                        .formatted(
                                prefix,
                                FindingFormat.bytes(lowest.rate),
                                lowest.key,
                                lowest.broker,
                                isMeasured(replicas) && lowest.rate > 0
                                        ? " The missing %s take about %s at that rate."
                                                .formatted(
                                                        FindingFormat.bytes(lagBytes),
                                                        FindingFormat.time(lagBytes * 1000 / lowest.rate))
                                        : ""),
                next);
    }

    private String progress(List<Replica> replicas) {
        if (!isMeasured(replicas)) {
            return "";
        }
        long lagBytes = lagBytes(facts.after(), replicas);
        long gained = lagBytes(facts.before(), replicas) - lagBytes;
        if (lagBytes == 0) {
            return " The records have been replicated, but are not confirmed as flushed.";
        }
        String window = FindingFormat.time(facts.windowMs());
        return gained > 0
                ? " The lag is %s; at the rate of the last %s it catches up in %s."
                        .formatted(FindingFormat.bytes(lagBytes), window, FindingFormat.time((long)
                                ((double) lagBytes / gained * facts.windowMs())))
                : " The lag is %s, and %s in %s."
                        .formatted(
                                FindingFormat.bytes(lagBytes),
                                gained == 0 ? "did not shrink" : "grew by " + FindingFormat.bytes(-gained),
                                window);
    }

    /** The replicas of a tiered partition start at different offsets, so their sizes do not tell the lag. */
    private boolean isMeasured(List<Replica> replicas) {
        Set<Integer> measured = facts.after().directories().keySet();
        return replicas.stream()
                .allMatch(one -> measured.contains(one.broker)
                        && measured.contains(one.partition.leader())
                        && !facts.tiering().isTiered(one.partition.topic()));
    }

    private static long lagBytes(ClusterSample sample, List<Replica> replicas) {
        return replicas.stream()
                .mapToLong(one -> Math.max(
                        0,
                        sample.size(one.partition.leader(), one.partition.id())
                                - sample.size(one.broker, one.partition.id())))
                .sum();
    }
}
