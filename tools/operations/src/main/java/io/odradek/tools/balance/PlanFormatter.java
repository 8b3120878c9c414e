package io.odradek.tools.balance;

import io.odradek.tools.balance.plan.BalancePlan;
import io.odradek.tools.balance.plan.PartitionMove;
import io.odradek.tools.balance.plan.PlannedLogDirMove;
import io.odradek.tools.balance.run.MoveWaves;
import io.odradek.tools.cli.Json;
import io.odradek.tools.cli.TablePrinter;
import io.odradek.tools.partitions.PartitionJson;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Formats a balancing plan as a table or as JSON. Pure. */
final class PlanFormatter {
    private static final int MOVES_SHOWN = 10;

    private PlanFormatter() {}

    static List<String> lines(BalancePlan plan, BalanceOptions balanceOptions, List<String> notes) {
        var text = new StringWriter();
        var out = new PrintWriter(text);
        TablePrinter.print(
                out,
                List.of("BROKER", "RACK", "SIZE", "WRITES/S", "REPLICAS", "LEADERS", "RECEIVES", "SENDS"),
                plan.effects().stream().map(PlanFormatter::row).toList());
        out.println("Largest deviation from the mean: size %s, writes %s, leaders %s."
                .formatted(
                        skew(plan, l -> (double) l.bytes()),
                        skew(plan, BalancePlan.BrokerLoad::bytesPerSecond),
                        skew(plan, BalancePlan.BrokerLoad::leaders)));
        printRackSpread(plan.rackSpread(), out);
        if (plan.isEmpty()) {
            out.println("Nothing to move: the brokers are within the tolerance, or as close as racks, free"
                    + " space and partition sizes allow.");
        } else {
            long copying = plan.moves().stream().filter(PartitionMove::copies).count();
            out.println("%d partitions move, %d only change their leader: %s to copy, at least %s at %s/s per broker."
                    .formatted(
                            copying,
                            plan.moves().size() - copying,
                            BalanceUnits.bytes(bytesToCopy(plan)),
                            BalanceUnits.time(minSeconds(plan, balanceOptions)),
                            BalanceUnits.bytes(balanceOptions.bytesPerSecond())));
        }
        plan.moves().stream()
                .sorted(Comparator.comparingLong(m -> -m.bytesToCopy()))
                .limit(MOVES_SHOWN)
                .forEach(m -> out.println("  %s: %s -> %s, %s"
                        .formatted(m.partition(), m.from(), m.to(), BalanceUnits.bytes(m.bytesToCopy()))));
        if (plan.moves().size() > MOVES_SHOWN) {
            out.println(
                    "  and %d more, which --json lists".formatted(plan.moves().size() - MOVES_SHOWN));
        }
        if (!plan.logDirMoves().isEmpty()) {
            out.println(("%d replicas (%s) move from cordoned log directories to other directories of the same"
                            + " broker, without a throttle.")
                    .formatted(
                            plan.logDirMoves().size(),
                            BalanceUnits.bytes(plan.logDirMoves().stream()
                                    .mapToLong(PlannedLogDirMove::bytes)
                                    .sum())));
        }
        notes.forEach(out::println);
        return text.toString().lines().toList();
    }

    private static void printRackSpread(BalancePlan.RackSpread spread, PrintWriter out) {
        if (!spread.crowdedBefore().isEmpty()) {
            out.println("Partitions with more replicas in one rack than necessary: %d -> %d (%s)."
                    .formatted(
                            spread.crowdedBefore().size(), spread.crowdedAfter().size(), some(spread.crowdedBefore())));
        }
        if (!spread.crowdedAfter().isEmpty()) {
            out.println(("This plan does not spread %s: the other racks lack free space, the plan is full, or they"
                            + " may not move now.")
                    .formatted(some(spread.crowdedAfter())));
        }
    }

    private static String some(List<TopicPartition> partitions) {
        List<String> names = names(partitions);
        return names.size() <= MOVES_SHOWN
                ? String.join(", ", names)
                : "%s and %d more, which --json lists"
                        .formatted(String.join(", ", names.subList(0, MOVES_SHOWN)), names.size() - MOVES_SHOWN);
    }

    private static List<String> names(List<TopicPartition> partitions) {
        return partitions.stream()
                .sorted(PartitionJson.ORDER)
                .map(String::valueOf)
                .toList();
    }

    private static List<String> row(BalancePlan.BrokerEffect e) {
        Function<Function<BalancePlan.BrokerLoad, String>, String> cell =
                of -> change(of.apply(e.before()), of.apply(e.after()));
        return List.of(
                e.broker().id() + (e.broker().acceptsReplicas() ? "" : " (cordoned)"),
                e.broker().rack().isEmpty() ? "-" : e.broker().rack(),
                cell.apply(l -> BalanceUnits.bytes(l.bytes())),
                cell.apply(l -> BalanceUnits.bytes(Math.round(l.bytesPerSecond()))),
                cell.apply(l -> Integer.toString(l.replicas())),
                cell.apply(l -> Integer.toString(l.leaders())),
                BalanceUnits.bytes(e.receivedBytes()),
                BalanceUnits.bytes(e.sentBytes()));
    }

    private static String skew(BalancePlan plan, ToDoubleFunction<BalancePlan.BrokerLoad> of) {
        return change(
                Math.round(plan.skewPercent(e -> of.applyAsDouble(e.before()))) + " %",
                Math.round(plan.skewPercent(e -> of.applyAsDouble(e.after()))) + " %");
    }

    private static String change(String before, String after) {
        return before.equals(after) ? before : before + " -> " + after;
    }

    private static long bytesToCopy(BalancePlan plan) {
        return plan.moves().stream().mapToLong(PartitionMove::bytesToCopy).sum();
    }

    static String json(BalancePlan plan, BalanceOptions balanceOptions, List<String> notes) {
        var brokers = plan.effects().stream()
                .map(e -> new BrokerJson(
                        e.broker().id(),
                        e.broker().rack(),
                        !e.broker().acceptsReplicas(),
                        load(e.before()),
                        load(e.after()),
                        e.receivedBytes(),
                        e.sentBytes()))
                .toList();
        var logDirMoves = plan.logDirMoves().stream()
                .map(s -> new DirectoryMove(
                        s.partition().topic(), s.partition().partition(), s.broker(), s.from(), s.to(), s.bytes()))
                .toList();
        return Json.write(Json.object(
                "type",
                "plan",
                "brokers",
                brokers,
                "bytesToCopy",
                bytesToCopy(plan),
                "secondsAtLeast",
                minSeconds(plan, balanceOptions),
                "current",
                assignment(plan, PartitionMove::from),
                "proposed",
                assignment(plan, PartitionMove::to),
                "directoryMoves",
                logDirMoves,
                "sharedRacks",
                Json.object(
                        "before",
                        names(plan.rackSpread().crowdedBefore()),
                        "after",
                        names(plan.rackSpread().crowdedAfter())),
                "notes",
                notes));
    }

    private static LoadJson load(BalancePlan.BrokerLoad brokerLoad) {
        return new LoadJson(
                brokerLoad.bytes(),
                Math.round(brokerLoad.bytesPerSecond()),
                brokerLoad.replicas(),
                brokerLoad.leaders());
    }

    private static @Nullable Object assignment(BalancePlan plan, Function<PartitionMove, List<Integer>> side) {
        SortedMap<TopicPartition, List<Integer>> replicas = new TreeMap<>(PartitionJson.ORDER);
        plan.moves().forEach(move -> replicas.put(move.partition(), side.apply(move)));
        return Json.parse(PartitionJson.write(replicas));
    }

    private static long minSeconds(BalancePlan plan, BalanceOptions balanceOptions) {
        return Math.max(
                plan.minSeconds(balanceOptions.bytesPerSecond()),
                MoveWaves.minSeconds(plan.moves(), balanceOptions.concurrency()));
    }

    record DirectoryMove(String topic, int partition, int broker, String from, String to, long bytes) {}

    record LoadJson(long bytes, long bytesPerSecond, int replicas, int leaders) {}

    record BrokerJson(
            int id,
            String rack,
            boolean cordoned,
            LoadJson before,
            LoadJson after,
            long receivedBytes,
            long sentBytes) {}
}
