package io.odradek.sim;

import io.odradek.log.io.InterceptedDisk;
import io.odradek.sim.check.ClusterChecker;
import io.odradek.sim.node.IoPauses;
import io.odradek.sim.node.SimEnvironment;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

/**
 * Pauses I/O tasks at random disk calls for up to 200 ms, and checks that no event loop waits for one. The rarer a kind
 * of call, the likelier its pause: otherwise flushes would crowd out repairs, deletions and truncations.
 */
final class RandomIoPauses implements IoPauses {
    private static final long[] NANOS_MAX = {1_000_000, 20_000_000, 200_000_000};
    private static final int ONE_IN_MAX = 300;

    /** A kind of call pauses this often before it becomes less likely to. */
    private static final int FIRST_CALLS = 3;

    private record Kind(String task, String call, String extension) {}

    private final SimEnvironment world;
    private final SplittableRandom random;
    private final Map<Kind, Integer> calls = new HashMap<>();
    private final Set<String> waits = new TreeSet<>();

    RandomIoPauses(SimEnvironment world, SplittableRandom random) {
        this.world = world;
        this.random = random;
    }

    @Override
    public long nanosAt(Class<?> task, InterceptedDisk.Call call, Path path) {
        String name = path.toString();
        int dot = name.lastIndexOf('.');
        var kind = new Kind(task.getName(), call.name(), dot > name.lastIndexOf('/') ? name.substring(dot) : "");
        int oneIn = Math.min(ONE_IN_MAX, Math.ceilDiv(calls.merge(kind, 1, Integer::sum), FIRST_CALLS));
        if (random.nextInt(oneIn) > 0) {
            return 0;
        }
        long nanos = 1 + random.nextLong(NANOS_MAX[random.nextInt(NANOS_MAX.length)]);
        world.detail(() -> "an I/O task pauses for %.1f ms at %s %s".formatted(nanos / 1e6, call, path));
        return nanos;
    }

    @Override
    public void onLoopBlocked(List<StackTraceElement> loop, List<StackTraceElement> task) {
        waits.add("in %s, for %s".formatted(describe(loop), describe(task)));
    }

    private static List<String> describe(List<StackTraceElement> stack) {
        return stack.stream()
                .filter(frame -> frame.getClassName().matches("io\\.odradek\\.(?!sim\\.|log\\.io\\.).*"))
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                .limit(6)
                .toList();
    }

    /** Call it last, so that a wait does not hide a loss in the same run. */
    void requireNoLoopWaited() {
        if (!waits.isEmpty()) {
            throw new ClusterChecker.Violation(
                    RandomIoPauses.class,
                    "an event loop waited for a lock that was held during a disk call\n" + String.join("\n", waits));
        }
    }
}
