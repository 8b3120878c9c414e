package io.odradek.sim.node;

import io.odradek.log.io.Disk;
import io.odradek.log.io.InterceptedDisk;
import io.odradek.log.segment.SegmentFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Fails the run if an event loop makes a call that can wait for the disk. It may read from the page cache, which the simulated
 * disk checks, and open again what an I/O thread has just prefetched.
 */
final class LoopGuardDisk extends InterceptedDisk {
    private final BooleanSupplier onLoop;
    private final Consumer<Throwable> fail;

    LoopGuardDisk(Disk delegate, BooleanSupplier onLoop, Consumer<Throwable> fail) {
        super(delegate);
        this.onLoop = onLoop;
        this.fail = fail;
    }

    @Override
    protected void before(Call call, Path path) {
        if (call != Call.READ && onLoop.getAsBoolean() && (call.changes() || !isPrefetched(path))) {
            fail.accept(new IllegalStateException("An event loop made the disk call %s on %s".formatted(call, path)));
        }
    }

    private static boolean isPrefetched(Path path) {
        List<String> methods = StackWalker.getInstance()
                .walk(frames ->
                        frames.map(StackWalker.StackFrame::getMethodName).toList());
        return methods.contains("reopenPrefetched")
                ? methods.contains("tryRead") || methods.contains("tryContinueRead")
                : methods.contains("truncateTo") && path.toString().endsWith(SegmentFiles.PRODUCER_SNAPSHOT);
    }
}
