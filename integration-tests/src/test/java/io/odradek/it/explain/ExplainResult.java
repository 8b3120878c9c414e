package io.odradek.it.explain;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.cli.Json;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.explain.ExplainCommand;
import io.odradek.tools.explain.Finding;
import io.odradek.tools.explain.Severity;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** The parsed result of one {@code kafka-explain.sh --json} call. */
public record ExplainResult(int status, List<Finding> findings, long tookMs) {
    /** Independent of the tool's own marking, so that an unmarked command is found too. */
    private static final Pattern DESTRUCTIVE = Pattern.compile(
            "^DESTRUCTIVE|--bootstrap-server .*(--reset-offsets(?!.*--to-earliest)|--delete|--purge"
                    + "|unclean| abort |forceTerminate|unregister|retention\\.\\w+=|min\\.insync\\.replicas=)|kafka-delete-records|kafka-storage.sh format");

    /** Runs the tool in this process; the arguments must include {@code --json}. */
    public static ExplainResult run(List<String> args) {
        long startNanos = System.nanoTime();
        StringWriter printed = new StringWriter();
        PrintWriter out = new PrintWriter(printed, true);
        int status = Launcher.run(new ExplainCommand(), out, out, args.toArray(String[]::new));
        return of(status, printed.toString(), (System.nanoTime() - startNanos) / 1_000_000);
    }

    /** The steps that are destructive commands, or the warnings before them. */
    public List<String> destructive() {
        return findings.stream()
                .flatMap(one -> one.next().stream())
                .filter(DESTRUCTIVE.asPredicate())
                .toList();
    }

    private static ExplainResult of(int status, String printed, long tookMs) {
        assertTrue(printed.startsWith("{"), printed);
        return new ExplainResult(
                status,
                list(Objects.requireNonNull(Json.parse(printed)), "findings").stream()
                        .map(one -> new Finding(
                                Severity.valueOf(
                                        field(one, "severity").toString().toUpperCase(Locale.ROOT)),
                                field(one, "cause").toString(),
                                field(one, "text").toString(),
                                list(one, "next").stream().map(Object::toString).toList()))
                        .toList(),
                tookMs);
    }

    private static Object field(Object object, String name) {
        return Objects.requireNonNull(((Map<?, ?>) object).get(name), name);
    }

    private static List<?> list(Object object, String name) {
        return (List<?>) field(object, name);
    }

    /** The cause codes of warnings and problems. */
    public List<String> alarms() {
        return findings.stream()
                .filter(one -> one.severity() != Severity.OK)
                .map(Finding::cause)
                .distinct()
                .toList();
    }
}
