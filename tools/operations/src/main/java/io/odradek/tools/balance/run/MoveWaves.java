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

/** Splits a plan's moves into waves, so that no broker takes part in many reassignments at once. Pure. */
public final class MoveWaves {
    /**
     * The throttle limits only bytes. Without this interval, small partitions would move as fast as brokers and clients
     * can process the metadata changes.
     */
    static final long MIN_INTERVAL_SECONDS = 2;

    /** A leader change briefly blocks the partition's producers, so only a few happen at once. */
    private static final int MAX_PARTITIONS = 50;

    private static final int WAVES_PER_GROUP = 10;

    private MoveWaves() {}

    /** In one wave, no broker receives, sends or starts leading more than {@code concurrency} partitions. */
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
     * The delay between the starts of two moves in a wave. Each start costs every broker and controller some
     * milliseconds; all at once they would delay producers.
     */
    static long gapMs(int moves) {
        return MIN_INTERVAL_SECONDS * 1_000 / moves;
    }

    /**
     * Groups waves that share one throttle update, because changing a topic's throttles makes brokers revisit all its
     * partitions.
     */
    static List<List<List<PartitionMove>>> inThrottleGroups(List<List<PartitionMove>> waves) {
        return waves.stream().gather(Gatherers.windowFixed(WAVES_PER_GROUP)).toList();
    }

    /** The time that the moves take even with no data to copy. */
    public static long minSeconds(List<PartitionMove> moves, int concurrency) {
        return MIN_INTERVAL_SECONDS * Math.max(0, of(moves, concurrency).size() - 1);
    }

    /** One move per broker and wave, because moves between log directories are not throttled. */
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
