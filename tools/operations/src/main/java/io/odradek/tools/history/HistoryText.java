package io.odradek.tools.history;

import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistorySubject;
import io.odradek.common.text.TerminalText;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats events as plain text, one line each. Pure. */
public final class HistoryText {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT);

    /** A summary shows this many of the like events of one metadata batch. */
    private static final int BULK_SHOWN = 10;

    private record Bulk(long metadataOffset, String kind, String cause) {
        static Bulk of(HistoryEvent event) {
            return new Bulk(event.metadataOffset(), event.kind(), event.cause());
        }
    }

    private HistoryText() {}

    /** @param summarise whether the like partition events of one metadata batch are counted after the first few */
    public static List<String> lines(List<HistoryEvent> events, ZoneId zone, boolean summarise) {
        Map<Bulk, Long> sizes = events.stream()
                .filter(event -> summarise && isPartitionMetadata(event))
                .collect(Collectors.groupingBy(Bulk::of, Collectors.counting()));
        Map<Bulk, Integer> seen = new HashMap<>();
        List<String> lines = new ArrayList<>();
        for (HistoryEvent event : events) {
            int number = summarise && isPartitionMetadata(event) ? seen.merge(Bulk.of(event), 1, Integer::sum) : 0;
            if (number <= BULK_SHOWN) {
                lines.add(time(event.timeMs(), zone) + "  " + describe(event));
            } else if (number == BULK_SHOWN + 1) {
                lines.add(TerminalText.printable("%s  ... %d more %s [%s]; --topic or --json lists them"
                        .formatted(
                                time(event.timeMs(), zone),
                                sizes.getOrDefault(Bulk.of(event), 0L) - BULK_SHOWN,
                                event.kind(),
                                event.cause())));
            }
        }
        return lines;
    }

    private static boolean isPartitionMetadata(HistoryEvent event) {
        return event.isMetadata() && event.partition() >= 0;
    }

    /** Everything about an event except its time. */
    public static String describe(HistoryEvent event) {
        StringBuilder text = new StringBuilder(subject(event)).append("  ").append(event.kind());
        if (!event.oldValue().isEmpty() && !event.newValue().isEmpty()) {
            text.append(": ").append(event.oldValue()).append(" -> ").append(event.newValue());
        } else if (!event.oldValue().isEmpty() || !event.newValue().isEmpty()) {
            text.append(": ").append(event.oldValue()).append(event.newValue());
        }
        if (event.kind().equals(HistoryEvent.LEADER_CHANGED) && event.leaderEpoch() >= 0) {
            text.append(", epoch ").append(event.leaderEpoch());
        }
        if (!event.cause().isEmpty()) {
            text.append("  [").append(event.cause()).append(']');
        }
        if (!event.detail().isEmpty()) {
            text.append(' ').append(event.detail());
        }
        if (!event.principal().isEmpty()) {
            text.append(" (by ").append(event.principal()).append(')');
        }
        if (event.node() >= 0) {
            text.append(" (on node ").append(event.node()).append(')');
        }
        return TerminalText.printable(text.toString());
    }

    private static String subject(HistoryEvent event) {
        HistorySubject subject = event.subject();
        if (subject.type() == HistorySubject.Type.TOPIC && event.partition() >= 0) {
            return "partition " + subject.name() + "-" + event.partition();
        }
        return (subject.type().label() + " " + subject.name()).strip();
    }

    public static String time(long timeMs, ZoneId zone) {
        return TIME.format(Instant.ofEpochMilli(timeMs).atZone(zone));
    }
}
