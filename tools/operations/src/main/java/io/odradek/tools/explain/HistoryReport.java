package io.odradek.tools.explain;

import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistoryQuery;
import io.odradek.common.history.HistorySubject;
import io.odradek.tools.cli.Json;
import io.odradek.tools.history.HistoryResult;
import io.odradek.tools.history.HistoryText;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The output of {@code --history}: the events, and a warning for each reason why they may be incomplete. Pure. */
record HistoryReport(HistoryQuery query, HistoryResult result, ZoneId zone) {
    List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(HistoryText.printable(question()), ""));
        HistorySubject subject = query.subject();
        lines.addAll(HistoryText.lines(
                result.events(), zone, subject == null || subject.type() != HistorySubject.Type.TOPIC));
        if (result.events().isEmpty()) {
            lines.add("No events were found. An earlier --from searches further back.");
        }
        List<Finding> warnings = warnings();
        if (!warnings.isEmpty()) {
            lines.add("");
        }
        for (Finding warning : warnings) {
            lines.add(HistoryText.printable(warning.severity() + " " + warning.cause() + ": " + warning.text()));
        }
        return lines;
    }

    /** The fields of a diagnosis, followed by those of the history. */
    String json() {
        List<Finding> warnings = warnings();
        return Json.write(Json.object(
                "question",
                question(),
                "severity",
                (warnings.isEmpty() ? Severity.OK : Severity.WARNING).label(),
                "findings",
                warnings.stream()
                        .map(one -> Json.object(
                                "severity",
                                one.severity().label(),
                                "cause",
                                one.cause(),
                                "text",
                                one.text(),
                                "next",
                                one.next()))
                        .toList(),
                "nodes",
                result.nodes(),
                "truncated",
                result.truncated(),
                "gaps",
                result.gaps().stream().map(HistoryReport::json).toList(),
                "events",
                result.events().stream().map(HistoryReport::json).toList()));
    }

    private String question() {
        HistorySubject subject = query.subject();
        String what =
                subject == null ? "in the cluster" : "to " + subject.type().label() + " " + subject.name();
        return "What happened %s%s %s (%s)?"
                .formatted(
                        what,
                        query.partition() < 0 ? "" : ", partition " + query.partition() + ",",
                        range(query.fromMs(), query.toMs()),
                        zone);
    }

    private String range(long fromMs, long toMs) {
        return toMs == Long.MAX_VALUE
                ? "since " + HistoryText.time(fromMs, zone)
                : "from " + HistoryText.time(fromMs, zone) + " to " + HistoryText.time(toMs, zone);
    }

    private List<Finding> warnings() {
        List<Finding> warnings = new ArrayList<>();
        if (result.truncated()) {
            warnings.add(new Finding(
                    Severity.WARNING,
                    "history-truncated",
                    "Only the newest %d events are shown. Narrow the query, or set an earlier --to."
                            .formatted(result.events().size()),
                    List.of()));
        }
        for (HistoryResult.Gap gap : result.gaps()) {
            warnings.add(new Finding(
                    Severity.WARNING,
                    "history-gap",
                    "%s (%s)".formatted(gap.message(), range(gap.fromMs(), gap.toMs())),
                    List.of()));
        }
        return warnings;
    }

    private static Map<String, @Nullable Object> json(HistoryResult.Gap gap) {
        return Json.object(
                "node", orNull(gap.node()),
                "fromMs", gap.fromMs(),
                "toMs", gap.toMs() == Long.MAX_VALUE ? null : gap.toMs(),
                "reason", gap.reason(),
                "text", gap.message());
    }

    private static Map<String, @Nullable Object> json(HistoryEvent event) {
        return Json.object(
                "time", Instant.ofEpochMilli(event.timeMs()).toString(),
                "timeMs", event.timeMs(),
                "kind", event.kind(),
                "type", event.subject().type().label(),
                "name", event.subject().name(),
                "partition", orNull(event.partition()),
                "leaderEpoch", orNull(event.leaderEpoch()),
                "old", event.oldValue(),
                "new", event.newValue(),
                "cause", event.cause(),
                "detail", event.detail(),
                "principal", event.principal(),
                "brokers", event.brokers(),
                "node", orNull(event.node()),
                "metadataOffset", orNull(event.metadataOffset()));
    }

    private static @Nullable Long orNull(long number) {
        return number == HistoryEvent.NONE ? null : number;
    }
}
