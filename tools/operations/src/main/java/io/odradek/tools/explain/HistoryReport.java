package io.odradek.tools.explain;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistoryQuery;
import io.odradek.common.history.HistorySubject;
import io.odradek.common.text.TerminalText;
import io.odradek.tools.cli.Json;
import io.odradek.tools.history.HistoryResult;
import io.odradek.tools.history.HistoryText;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The output of {@code --history}: the events, and a warning for each reason why they may be incomplete. Pure. */
record HistoryReport(HistoryQuery query, HistoryResult result, ZoneId zone) {
    List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(TerminalText.printable(question()), ""));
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
            lines.add(TerminalText.printable(warning.severity() + " " + warning.cause() + ": " + warning.text()));
        }
        return lines;
    }

    /** The fields of a diagnosis, followed by those of the history. */
    String json() {
        List<Finding> warnings = warnings();
        return Json.write(new Document(
                question(),
                (warnings.isEmpty() ? Severity.OK : Severity.WARNING).label(),
                warnings.stream()
                        .map(one -> new Warning(one.severity().label(), one.cause(), one.text(), one.next()))
                        .toList(),
                result.nodes(),
                result.truncated(),
                result.gaps().stream().map(HistoryReport::json).toList(),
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

    private static GapJson json(HistoryResult.Gap gap) {
        return new GapJson(
                orNull(gap.node()),
                gap.fromMs(),
                gap.toMs() == Long.MAX_VALUE ? null : gap.toMs(),
                gap.reason(),
                gap.message());
    }

    private static EventJson json(HistoryEvent event) {
        return new EventJson(
                Instant.ofEpochMilli(event.timeMs()),
                event.timeMs(),
                event.kind(),
                event.subject().type().label(),
                event.subject().name(),
                orNull(event.partition()),
                orNull(event.leaderEpoch()),
                event.oldValue(),
                event.newValue(),
                event.cause(),
                event.detail(),
                event.principal(),
                event.brokers(),
                orNull(event.node()),
                orNull(event.metadataOffset()));
    }

    private static @Nullable Long orNull(long number) {
        return number == HistoryEvent.NONE ? null : number;
    }

    record GapJson(
            @Nullable Long node, long fromMs, @Nullable Long toMs, String reason, String text) {}

    record EventJson(
            Instant time,
            long timeMs,
            String kind,
            String type,
            String name,
            @Nullable Long partition,
            @Nullable Long leaderEpoch,
            String old,
            @JsonProperty("new") String newValue,
            String cause,
            String detail,
            String principal,
            List<Integer> brokers,
            @Nullable Long node,
            @Nullable Long metadataOffset) {}

    record Warning(String severity, String cause, String text, List<String> next) {}

    record Document(
            String question,
            String severity,
            List<Warning> findings,
            List<Integer> nodes,
            boolean truncated,
            List<GapJson> gaps,
            List<EventJson> events) {}
}
