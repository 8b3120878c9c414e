package io.odradek.tools.balance;

import io.odradek.tools.balance.plan.BalancePlan;
import io.odradek.tools.balance.run.BalanceProgress;
import io.odradek.tools.cli.Json;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints the balancer's plan, progress and messages, as text or as one JSON object per line. */
final class BalanceReporter implements BalanceProgress.Listener {
    private final Consumer<String> out;
    private final boolean json;
    private final long intervalMs;
    private long lastReportedPeriod;

    BalanceReporter(Consumer<String> out, boolean json, long intervalMs) {
        this.out = out;
        this.json = json;
        this.intervalMs = intervalMs;
    }

    void plan(BalancePlan plan, BalanceOptions balanceOptions, List<String> healthIssues) {
        List<String> notes = Stream.concat(
                        plan.notes().stream(), healthIssues.stream().map(t -> t + ": they will not be moved."))
                .toList();
        (json
                        ? List.of(PlanFormatter.json(plan, balanceOptions, notes))
                        : PlanFormatter.lines(plan, balanceOptions, notes))
                .forEach(out);
    }

    void status(String state, boolean rollback, BalanceProgress progress, String text) {
        var fields = fields("status", progress);
        fields.putAll(Json.object("state", state, "rollback", rollback, "text", text));
        out.accept(json ? Json.write(fields) : text);
    }

    @Override
    public void message(String message) {
        out.accept(json ? Json.write(Json.object("type", "message", "text", message)) : message);
    }

    @Override
    public void progress(BalanceProgress progress) {
        long period = progress.elapsedMs() / intervalMs;
        if (period != lastReportedPeriod || progress.movesDone() == progress.moves()) {
            lastReportedPeriod = period;
            out.accept(json ? Json.write(fields("progress", progress)) : text(progress));
        }
    }

    static String text(BalanceProgress p) {
        long left = p.secondsLeft().orElse(0);
        return "%d of %d moves, %s of %s%s"
                .formatted(
                        p.movesDone(),
                        p.moves(),
                        BalanceUnits.bytes(p.bytesDone()),
                        BalanceUnits.bytes(p.bytes()),
                        left == 0 ? "" : ", about " + BalanceUnits.time(left) + " left");
    }

    private static Map<String, @Nullable Object> fields(String type, BalanceProgress p) {
        var fields = Json.object(
                "type",
                type,
                "movesDone",
                p.movesDone(),
                "moves",
                p.moves(),
                "bytesDone",
                p.bytesDone(),
                "bytes",
                p.bytes());
        p.secondsLeft().ifPresent(seconds -> fields.put("secondsLeft", seconds));
        return fields;
    }
}
