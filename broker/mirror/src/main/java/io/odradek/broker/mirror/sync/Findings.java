package io.odradek.broker.mirror.sync;

import io.odradek.wire.api.LeftBehind;
import io.odradek.wire.control.mirror.StopOptions;
import io.odradek.wire.message.AlterMirrorsResponse.Finding;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Collects the results of one {@link SwitchCheck}. Not thread-safe. */
final class Findings {
    private static final int PER_CAUSE_MAX = 50;

    private final StopOptions options;
    private final List<Finding> obstacles = new ArrayList<>();
    private final Map<LeftBehind, List<Finding>> byKind = new EnumMap<>(LeftBehind.class);

    Findings(StopOptions options) {
        this.options = options;
    }

    static boolean accepts(StopOptions options, LeftBehind kind) {
        return options.getAcceptedList().contains(kind.name())
                || (kind == LeftBehind.CLIENTS && options.getMoveClients());
    }

    /** @param blocks unless the options accept the kind */
    void add(LeftBehind kind, boolean blocks, Stream<String> messages) {
        add(kind, blocks, false, messages);
    }

    /** What clients cause, and may end by stopping. */
    void addOfClients(LeftBehind kind, Stream<String> messages) {
        add(kind, true, true, messages);
    }

    private void add(LeftBehind kind, boolean blocks, boolean mayEnd, Stream<String> messages) {
        bounded(messages)
                .forEach(message -> byKind.computeIfAbsent(kind, _ -> new ArrayList<>())
                        .add(new Finding(kind.name(), message, blocks && !accepts(options, kind), mayEnd)));
    }

    /** What holds up a switch whatever it accepts. */
    void addObstacles(Stream<String> messages) {
        bounded(messages).forEach(message -> obstacles.add(new Finding(LeftBehind.OBSTACLE, message, true, false)));
    }

    private static Stream<String> bounded(Stream<String> messages) {
        List<String> all = messages.toList();
        Stream<String> rest = Stream.of("There are %d more of this kind.".formatted(all.size() - PER_CAUSE_MAX))
                .filter(_ -> all.size() > PER_CAUSE_MAX);
        return Stream.concat(all.stream().limit(PER_CAUSE_MAX), rest);
    }

    List<Finding> sorted() {
        return Stream.concat(obstacles.stream(), byKind.values().stream().flatMap(List::stream))
                .toList();
    }
}
