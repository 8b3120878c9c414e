package io.odradek.it.transfer;

import io.odradek.log.io.InterceptedDisk;
import io.odradek.log.io.UnsyncedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The real disk as a killed process leaves it: from a given step on, every change fails. An fsync counts as a step
 * but is skipped.
 */
final class CrashAtStepDisk extends InterceptedDisk {

    private final AtomicInteger steps = new AtomicInteger();
    private final Set<Integer> syncs = ConcurrentHashMap.newKeySet();
    private final int last;

    CrashAtStepDisk(int last) {
        super(new UnsyncedDisk());
        this.last = last;
    }

    static CrashAtStepDisk never() {
        return new CrashAtStepDisk(Integer.MAX_VALUE);
    }

    int steps() {
        return steps.get();
    }

    /** Whether that step was an fsync, so that a kill before it and one after it leave the same files. */
    boolean isSync(int step) {
        return syncs.contains(step);
    }

    @Override
    protected void before(Call call, Path path) throws IOException {
        if (call == Call.SYNC || call == Call.SYNC_DIRECTORY) {
            syncs.add(steps.get());
        }
        if (call.changes() && steps.getAndIncrement() >= last) {
            throw new IOException("killed");
        }
    }
}
