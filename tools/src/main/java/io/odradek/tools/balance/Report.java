package io.odradek.tools.balance;

import io.odradek.tools.balance.plan.Plan;
import io.odradek.tools.balance.run.Progress;
import io.odradek.tools.cli.Json;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells what happens, in sentences or as one JSON object a line. */
final class Report implements Progress.Listener {
    private final Consumer<String> out;
    private final boolean json;
    private final long everyMs;
    private long toldPeriod;

    Report(Consumer<String> out, boolean json, long everyMs) {
        this.out = out;
        this.json = json;
        this.everyMs = everyMs;
    }

    void plan(Plan plan, Goals goals, List<String> troubles) {
        List<String> notes = Stream.concat(
                        plan.notes().stream(), troubles.stream().map(t -> t + ": they stay where they are."))
                .toList();
        (json ? List.of(PlanText.json(plan, goals, notes)) : PlanText.lines(plan, goals, notes)).forEach(out);
    }

    void status(String state, boolean backwards, Progress progress, String sentences) {
        var fields = fields("status", progress);
        fields.putAll(Json.object("state", state, "rollback", backwards, "text", sentences));
        out.accept(json ? Json.write(fields) : sentences);
    }

    @Override
    public void say(String sentence) {
        out.accept(json ? Json.write(Json.object("type", "message", "text", sentence)) : sentence);
    }

    @Override
    public void progress(Progress progress) {
        long period = progress.elapsedMs() / everyMs;
        if (period != toldPeriod || progress.movesDone() == progress.moves()) {
            toldPeriod = period;
            out.accept(json ? Json.write(fields("progress", progress)) : text(progress));
        }
    }

    static String text(Progress p) {
        long left = p.secondsLeft().orElse(0);
        return "%d of %d moves, %s of %s%s"
                .formatted(
                        p.movesDone(),
                        p.moves(),
                        Amounts.bytes(p.bytesDone()),
                        Amounts.bytes(p.bytes()),
                        left == 0 ? "" : ", about " + Amounts.time(left) + " left");
    }

    private static Map<String, @Nullable Object> fields(String type, Progress p) {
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
