package io.odradek.tools.balance.run;

import io.odradek.tools.balance.plan.PartitionMove;
import io.odradek.tools.balance.plan.PlannedLogDirMove;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Cuts moves into waves that are small for every broker. Pure. */
public final class MoveWaves {
    /** The throttle counts only bytes. Small partitions would move as fast as brokers and clients can take the changes. */
    static final long MIN_INTERVAL_SECONDS = 2;

    /** A change of leader makes its producers wait for a moment, so few change at once. */
    private static final int MAX_PARTITIONS = 50;

    private static final int WAVES_PER_GROUP = 10;

    private MoveWaves() {}

    /** No broker has more than {@code concurrency} partitions to receive, to send or to begin leading in one wave. */
    static List<List<PartitionMove>> of(List<PartitionMove> moves, int concurrency) {
        return split(
                moves,
                concurrency,
                move -> move.copies()
                        ? Stream.concat(
                                        Stream.of("sends " + move.from().getFirst()),
                                        move.addedReplicas().stream().map(id -> "receives " + id))
                                .toList()
                        : List.of("leads " + move.to().getFirst()));
    }

    /**
     * The pause between the beginnings of two moves of a wave. Each makes every broker and controller work for some
     * milliseconds; together they would keep producers waiting.
     */
    static long gapMs(int moves) {
        return MIN_INTERVAL_SECONDS * 1_000 / moves;
    }

    /** Waves that are throttled together: a change of a topic's throttles makes brokers look at all its partitions. */
    static List<List<List<PartitionMove>>> inThrottleGroups(List<List<PartitionMove>> waves) {
        return waves.stream().gather(Gatherers.windowFixed(WAVES_PER_GROUP)).toList();
    }

    /** How long the moves take even with nothing to copy. */
    public static long minSeconds(List<PartitionMove> moves, int concurrency) {
        return MIN_INTERVAL_SECONDS * Math.max(0, of(moves, concurrency).size() - 1);
    }

    /** One for each broker, for nothing throttles them. */
    static List<List<PlannedLogDirMove>> ofLogDirMoves(List<PlannedLogDirMove> logDirMoves) {
        return split(logDirMoves, 1, shift -> List.of("shifts " + shift.broker()));
    }

    private static <T> List<List<T>> split(List<T> steps, int concurrency, Function<T, List<String>> roles) {
        List<List<T>> waves = new ArrayList<>();
        List<Map<String, Integer>> busy = new ArrayList<>();
        for (T step : steps) {
            List<String> needed = roles.apply(step);
            int at = IntStream.range(0, waves.size())
                    .filter(w -> waves.get(w).size() < MAX_PARTITIONS
                            && needed.stream().allMatch(role -> busy.get(w).getOrDefault(role, 0) < concurrency))
                    .findFirst()
                    .orElse(waves.size());
            if (at == waves.size()) {
                waves.add(new ArrayList<>());
                busy.add(new HashMap<>());
            }
            waves.get(at).add(step);
            needed.forEach(role -> busy.get(at).merge(role, 1, Integer::sum));
        }
        return waves;
    }
}
