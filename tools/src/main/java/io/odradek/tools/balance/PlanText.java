package io.odradek.tools.balance;

import io.odradek.tools.balance.plan.Move;
import io.odradek.tools.balance.plan.Plan;
import io.odradek.tools.balance.plan.Shift;
import io.odradek.tools.balance.run.Waves;
import io.odradek.tools.cli.Json;
import io.odradek.tools.cli.Table;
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

/** A plan for people and for programs. Pure. */
final class PlanText {
    private static final int MOVES_SHOWN = 10;

    private PlanText() {}

    static List<String> lines(Plan plan, Goals goals, List<String> notes) {
        var text = new StringWriter();
        var out = new PrintWriter(text);
        Table.print(
                out,
                List.of("BROKER", "RACK", "SIZE", "WRITES/S", "REPLICAS", "LEADERS", "RECEIVES", "SENDS"),
                plan.effects().stream().map(PlanText::row).toList());
        out.println("Farthest from the mean: size %s, writes %s, leaders %s."
                .formatted(
                        skew(plan, l -> (double) l.bytes()),
                        skew(plan, Plan.Load::bytesPerSecond),
                        skew(plan, Plan.Load::leaders)));
        if (plan.isEmpty()) {
            out.println(
                    "Nothing to move: the brokers are within the tolerance, or as near as racks, room and whole partitions allow.");
        } else {
            long copying = plan.moves().stream().filter(Move::copies).count();
            out.println("%d partitions move, %d only change their leader: %s to copy, at least %s at %s/s a broker."
                    .formatted(
                            copying,
                            plan.moves().size() - copying,
                            Amounts.bytes(bytesToCopy(plan)),
                            Amounts.time(secondsAtLeast(plan, goals)),
                            Amounts.bytes(goals.bytesPerSecond())));
        }
        plan.moves().stream()
                .sorted(Comparator.comparingLong(m -> -m.bytesToCopy()))
                .limit(MOVES_SHOWN)
                .forEach(m -> out.println("  %s: %s -> %s, %s"
                        .formatted(m.partition(), m.from(), m.to(), Amounts.bytes(m.bytesToCopy()))));
        if (plan.moves().size() > MOVES_SHOWN) {
            out.println(
                    "  and %d more, which --json lists".formatted(plan.moves().size() - MOVES_SHOWN));
        }
        if (!plan.shifts().isEmpty()) {
            out.println("%d replicas (%s) leave cordoned directories for others of their broker, without a throttle."
                    .formatted(
                            plan.shifts().size(),
                            Amounts.bytes(plan.shifts().stream()
                                    .mapToLong(Shift::bytes)
                                    .sum())));
        }
        notes.forEach(out::println);
        return text.toString().lines().toList();
    }

    private static List<String> row(Plan.Effect e) {
        Function<Function<Plan.Load, String>, String> cell = of -> change(of.apply(e.before()), of.apply(e.after()));
        return List.of(
                e.broker().id() + (e.broker().isOpen() ? "" : " (cordoned)"),
                e.broker().rack().isEmpty() ? "-" : e.broker().rack(),
                cell.apply(l -> Amounts.bytes(l.bytes())),
                cell.apply(l -> Amounts.bytes(Math.round(l.bytesPerSecond()))),
                cell.apply(l -> Integer.toString(l.replicas())),
                cell.apply(l -> Integer.toString(l.leaders())),
                Amounts.bytes(e.receivedBytes()),
                Amounts.bytes(e.sentBytes()));
    }

    private static String skew(Plan plan, ToDoubleFunction<Plan.Load> of) {
        return change(
                Math.round(plan.skewPercent(e -> of.applyAsDouble(e.before()))) + " %",
                Math.round(plan.skewPercent(e -> of.applyAsDouble(e.after()))) + " %");
    }

    private static String change(String before, String after) {
        return before.equals(after) ? before : before + " -> " + after;
    }

    private static long bytesToCopy(Plan plan) {
        return plan.moves().stream().mapToLong(Move::bytesToCopy).sum();
    }

    static String json(Plan plan, Goals goals, List<String> notes) {
        var brokers = plan.effects().stream()
                .map(e -> Json.object(
                        "id",
                        e.broker().id(),
                        "rack",
                        e.broker().rack(),
                        "cordoned",
                        !e.broker().isOpen(),
                        "before",
                        load(e.before()),
                        "after",
                        load(e.after()),
                        "receivedBytes",
                        e.receivedBytes(),
                        "sentBytes",
                        e.sentBytes()))
                .toList();
        var shifts = plan.shifts().stream()
                .map(s -> Json.object(
                        "topic",
                        s.partition().topic(),
                        "partition",
                        s.partition().partition(),
                        "broker",
                        s.broker(),
                        "from",
                        s.from(),
                        "to",
                        s.to(),
                        "bytes",
                        s.bytes()))
                .toList();
        return Json.write(Json.object(
                "type",
                "plan",
                "brokers",
                brokers,
                "bytesToCopy",
                bytesToCopy(plan),
                "secondsAtLeast",
                secondsAtLeast(plan, goals),
                "current",
                assignment(plan, Move::from),
                "proposed",
                assignment(plan, Move::to),
                "directoryMoves",
                shifts,
                "notes",
                notes));
    }

    private static Object load(Plan.Load load) {
        return Json.object(
                "bytes",
                load.bytes(),
                "bytesPerSecond",
                Math.round(load.bytesPerSecond()),
                "replicas",
                load.replicas(),
                "leaders",
                load.leaders());
    }

    private static @Nullable Object assignment(Plan plan, Function<Move, List<Integer>> side) {
        SortedMap<TopicPartition, List<Integer>> replicas = new TreeMap<>(PartitionJson.ORDER);
        plan.moves().forEach(move -> replicas.put(move.partition(), side.apply(move)));
        return Json.parse(PartitionJson.write(replicas));
    }

    private static long secondsAtLeast(Plan plan, Goals goals) {
        return Math.max(plan.secondsAtLeast(goals.bytesPerSecond()), Waves.secondsAtLeast(plan.moves(), goals.width()));
    }
}
