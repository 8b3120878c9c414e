package io.odradek.broker.logging;

import io.odradek.common.history.EventKind;
import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistorySubject;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Renders an event as a log message, and as fields for a structured layout. */
final class EventText {
    private static final int NAME_CHARS_MAX = 300;
    private static final int VALUE_CHARS_MAX = 2_000;
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(subject|old|new)}");

    private EventText() {}

    /** Such as {@code Fenced broker 2; cause: session-closed (the session stream of broker 2 closed)}. */
    static String message(HistoryEvent event) {
        String template = EventKind.of(event.kind())
                .map(EventKind::template)
                .orElseGet(() -> event.kind() + " of {subject}: from {old} to {new}");
        String change = PLACEHOLDER
                .matcher(template)
                .replaceAll(placeholder -> Matcher.quoteReplacement(
                        switch (placeholder.group(1)) {
                            case "old" -> value(event.oldValue());
                            case "new" -> value(event.newValue());
                            default -> subject(event);
                        }));
        boolean showsEpoch = event.kind().equals(EventKind.LEADER_CHANGED.code());
        return change + (showsEpoch ? " in leader epoch " + event.leaderEpoch() : "") + why(event);
    }

    /** The end of a message: principal and cause. */
    static String why(HistoryEvent event) {
        return (event.principal().isEmpty() ? "" : "; principal: " + name(event.principal()))
                + (event.cause().isEmpty() ? "" : "; cause: " + name(event.cause()))
                + (event.detail().isEmpty() ? "" : " (" + value(event.detail()) + ")");
    }

    static String subject(HistoryEvent event) {
        HistorySubject subject = event.subject();
        String name = name(subject.name());
        return switch (subject.type()) {
            case CLUSTER -> "the cluster";
            case BROKER -> "broker " + name;
            case TOPIC -> event.partition() < 0 ? "topic " + name : name + "-" + event.partition();
            case GROUP -> "group " + quoted(name);
            case TRANSACTIONAL_ID -> "transactional id " + quoted(name);
        };
    }

    /** @param metadataOffset that of the event's batch; -1 for an event of this node */
    static Map<String, String> fields(HistoryEvent event, long metadataOffset) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("event", event.kind());
        fields.put("eventTime", Instant.ofEpochMilli(event.timeMs()).toString());
        fields.put("subjectType", event.subject().type().label());
        fields.put("subject", name(event.subject().name()));
        fields.put("partition", number(event.partition()));
        fields.put("leaderEpoch", number(event.leaderEpoch()));
        fields.put("old", value(event.oldValue()));
        fields.put("new", value(event.newValue()));
        fields.put("cause", name(event.cause()));
        fields.put("detail", value(event.detail()));
        fields.put("principal", name(event.principal()));
        fields.put("metadataOffset", number(metadataOffset));
        fields.values().removeIf(String::isEmpty);
        return fields;
    }

    private static String number(long value) {
        return value < 0 ? "" : Long.toString(value);
    }

    private static String quoted(String name) {
        return "'" + name.replace("'", "\\'") + "'";
    }

    private static String name(String text) {
        return LogText.oneLine(text, NAME_CHARS_MAX);
    }

    private static String value(String text) {
        return LogText.oneLine(text, VALUE_CHARS_MAX);
    }
}
