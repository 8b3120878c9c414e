package io.odradek.tools.balance.run;

import io.odradek.tools.balance.plan.Move;
import io.odradek.tools.balance.plan.Shift;
import io.odradek.tools.cli.Failure;
import io.odradek.tools.cli.Json;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** The values in the journal. Fields that are not known are passed over. Pure. */
final class JournalJson {
    private JournalJson() {}

    static Object of(Run run) {
        return Json.object(
                "moves",
                ofMoves(run.moves()),
                "shifts",
                ofShifts(run.shifts()),
                "throttle",
                run.bytesPerSecond(),
                "automatic",
                run.automatic(),
                "backwards",
                run.backwards(),
                "state",
                run.state());
    }

    static Run run(Map<?, ?> json) {
        return new Run(
                moves(json),
                shifts(json),
                number(json, "throttle"),
                field(json, "automatic", Boolean.class),
                field(json, "backwards", Boolean.class),
                Run.State.valueOf(text(json, "state")));
    }

    static Object of(Traces traces) {
        var throttles = traces.throttles().stream()
                .map(s -> Json.object(
                        "type", s.resource().type(), "name", s.resource().name(), "key", s.key(), "value", s.value()))
                .toList();
        return Json.object(
                "moves", ofMoves(traces.moves()), "shifts", ofShifts(traces.shifts()), "throttles", throttles);
    }

    static Traces traces(Map<?, ?> json) {
        return new Traces(moves(json), shifts(json), each(json, "throttles", JournalJson::setting));
    }

    private static Traces.Setting setting(Map<?, ?> json) {
        var resource = new ConfigResource(ConfigResource.Type.valueOf(text(json, "type")), text(json, "name"));
        return new Traces.Setting(resource, text(json, "key"), text(json, "value"));
    }

    private static List<?> ofMoves(List<Move> moves) {
        return moves.stream()
                .map(m -> step(m.partition(), m.from(), m.to(), m.bytes()))
                .toList();
    }

    private static List<?> ofShifts(List<Shift> shifts) {
        return shifts.stream()
                .map(s -> {
                    var json = step(s.partition(), s.from(), s.to(), s.bytes());
                    json.put("broker", s.broker());
                    return json;
                })
                .toList();
    }

    private static Map<String, @Nullable Object> step(TopicPartition p, Object from, Object to, long bytes) {
        return Json.object("topic", p.topic(), "partition", p.partition(), "from", from, "to", to, "bytes", bytes);
    }

    private static List<Move> moves(Map<?, ?> json) {
        return each(json, "moves", m -> new Move(partition(m), ids(m, "from"), ids(m, "to"), number(m, "bytes")));
    }

    private static List<Shift> shifts(Map<?, ?> json) {
        return each(
                json,
                "shifts",
                s -> new Shift(
                        partition(s), (int) number(s, "broker"), text(s, "from"), text(s, "to"), number(s, "bytes")));
    }

    private static TopicPartition partition(Map<?, ?> json) {
        return new TopicPartition(text(json, "topic"), (int) number(json, "partition"));
    }

    private static List<Integer> ids(Map<?, ?> json, String name) {
        List<?> ids = field(json, name, List.class);
        return ids.stream().map(id -> as(id, name, Long.class).intValue()).toList();
    }

    private static <T> List<T> each(Map<?, ?> json, String name, Function<Map<?, ?>, T> read) {
        List<?> items = field(json, name, List.class);
        return items.stream().map(item -> read.apply(object(item))).toList();
    }

    static Map<?, ?> object(@Nullable Object value) {
        return as(value, "a value", Map.class);
    }

    static String text(Map<?, ?> json, String name) {
        return field(json, name, String.class);
    }

    static long number(Map<?, ?> json, String name) {
        return field(json, name, Long.class);
    }

    private static <T> T field(Map<?, ?> json, String name, Class<T> type) {
        return as(json.get(name), name, type);
    }

    private static <T> T as(@Nullable Object value, String name, Class<T> type) {
        if (value == null || !type.isInstance(value)) {
            throw new Failure(name + " is no " + type.getSimpleName());
        }
        return type.cast(value);
    }
}
