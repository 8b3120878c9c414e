package io.odradek.tools.balance.run;

import io.odradek.tools.balance.plan.PartitionMove;
import io.odradek.tools.balance.plan.PlannedLogDirMove;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Json;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** Converts the values in the balancer's journal to and from JSON. Unknown fields are ignored. Pure. */
final class BalanceJournalJson {
    private BalanceJournalJson() {}

    static Object of(BalanceRun run) {
        return Json.object(
                "moves",
                ofMoves(run.moves()),
                "shifts",
                ofLogDirMoves(run.logDirMoves()),
                "throttle",
                run.bytesPerSecond(),
                "automatic",
                run.automatic(),
                "backwards",
                run.rollback(),
                "state",
                run.state());
    }

    static BalanceRun run(Map<?, ?> json) {
        return new BalanceRun(
                moves(json),
                logDirMoves(json),
                number(json, "throttle"),
                field(json, "automatic", Boolean.class),
                field(json, "backwards", Boolean.class),
                BalanceRun.State.valueOf(text(json, "state")));
    }

    static Object of(InFlightChanges changes) {
        var throttles = changes.throttles().stream()
                .map(s -> Json.object(
                        "type", s.resource().type(), "name", s.resource().name(), "key", s.key(), "value", s.value()))
                .toList();
        return Json.object(
                "moves",
                ofMoves(changes.moves()),
                "shifts",
                ofLogDirMoves(changes.logDirMoves()),
                "throttles",
                throttles);
    }

    static InFlightChanges inFlightChanges(Map<?, ?> json) {
        return new InFlightChanges(
                moves(json), logDirMoves(json), each(json, "throttles", BalanceJournalJson::setting));
    }

    private static InFlightChanges.ThrottleSetting setting(Map<?, ?> json) {
        var resource = new ConfigResource(ConfigResource.Type.valueOf(text(json, "type")), text(json, "name"));
        return new InFlightChanges.ThrottleSetting(resource, text(json, "key"), text(json, "value"));
    }

    private static List<?> ofMoves(List<PartitionMove> moves) {
        return moves.stream()
                .map(m -> step(m.partition(), m.from(), m.to(), m.bytes()))
                .toList();
    }

    private static List<?> ofLogDirMoves(List<PlannedLogDirMove> logDirMoves) {
        return logDirMoves.stream()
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

    private static List<PartitionMove> moves(Map<?, ?> json) {
        return each(
                json, "moves", m -> new PartitionMove(partition(m), ids(m, "from"), ids(m, "to"), number(m, "bytes")));
    }

    private static List<PlannedLogDirMove> logDirMoves(Map<?, ?> json) {
        return each(
                json,
                "shifts",
                s -> new PlannedLogDirMove(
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
            throw new CommandException(name + " is not a " + type.getSimpleName());
        }
        return type.cast(value);
    }
}
