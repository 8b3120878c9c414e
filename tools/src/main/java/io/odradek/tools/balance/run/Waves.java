package io.odradek.tools.balance.run;

import io.odradek.tools.balance.plan.Move;
import io.odradek.tools.balance.plan.Shift;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Cuts moves into waves that are small for every broker. Pure. */
public final class Waves {
    /** The throttle counts only bytes. Small partitions would move as fast as brokers and clients can take the changes. */
    static final long APART_SECONDS = 2;

    /** A change of leader makes its producers wait for a moment, so few change at once. */
    private static final int PARTITIONS_MAX = 50;

    private static final int STRETCH_WAVES = 10;

    private Waves() {}

    /** No broker has more than {@code width} partitions to receive, to send or to begin leading in one wave. */
    static List<List<Move>> of(List<Move> moves, int width) {
        return cut(
                moves,
                width,
                move -> move.copies()
                        ? Stream.concat(
                                        Stream.of("sends " + move.from().getFirst()),
                                        move.newcomers().stream().map(id -> "receives " + id))
                                .toList()
                        : List.of("leads " + move.to().getFirst()));
    }

    /**
     * The pause between the beginnings of two moves of a wave. Each makes every broker and controller work for some
     * milliseconds; together they would keep producers waiting.
     */
    static long gapMs(int moves) {
        return APART_SECONDS * 1_000 / moves;
    }

    /** Waves that are throttled together: a change of a topic's throttles makes brokers look at all its partitions. */
    static List<List<List<Move>>> inStretches(List<List<Move>> waves) {
        return waves.stream().gather(Gatherers.windowFixed(STRETCH_WAVES)).toList();
    }

    /** How long the moves take even with nothing to copy. */
    public static long secondsAtLeast(List<Move> moves, int width) {
        return APART_SECONDS * Math.max(0, of(moves, width).size() - 1);
    }

    /** One for each broker, for nothing throttles them. */
    static List<List<Shift>> ofShifts(List<Shift> shifts) {
        return cut(shifts, 1, shift -> List.of("shifts " + shift.broker()));
    }

    private static <T> List<List<T>> cut(List<T> steps, int width, Function<T, List<String>> duties) {
        List<List<T>> waves = new ArrayList<>();
        List<Map<String, Integer>> busy = new ArrayList<>();
        for (T step : steps) {
            List<String> needed = duties.apply(step);
            int at = IntStream.range(0, waves.size())
                    .filter(w -> waves.get(w).size() < PARTITIONS_MAX
                            && needed.stream().allMatch(duty -> busy.get(w).getOrDefault(duty, 0) < width))
                    .findFirst()
                    .orElse(waves.size());
            if (at == waves.size()) {
                waves.add(new ArrayList<>());
                busy.add(new HashMap<>());
            }
            waves.get(at).add(step);
            needed.forEach(duty -> busy.get(at).merge(duty, 1, Integer::sum));
        }
        return waves;
    }
}
