package io.odradek.it.transfer;

import io.odradek.log.io.DiskFile;
import io.odradek.log.io.NioDisk;
import io.odradek.log.io.WrappedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The real disk as a killed process leaves it: from a given step on, every operation fails. An fsync counts as a step
 * but is skipped.
 */
final class CrashAtStepDisk extends WrappedDisk {

    private final AtomicInteger steps = new AtomicInteger();
    private final Set<Integer> syncs = ConcurrentHashMap.newKeySet();
    private final int last;

    CrashAtStepDisk(int last) {
        super(new NioDisk());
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

    private void syncStep() throws IOException {
        syncs.add(steps.get());
        step();
    }

    private void step() throws IOException {
        if (steps.getAndIncrement() >= last) {
            throw new IOException("killed");
        }
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        if (mode == Mode.CREATE) {
            step();
        }
        return new WrappedDisk.File(super.open(path, mode)) {
            @Override
            public void write(ByteBuffer src, long position) throws IOException {
                step();
                super.write(src, position);
            }

            @Override
            public void sync() throws IOException {
                syncStep();
            }
        };
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        step();
        super.createDirectories(directory);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        step();
        super.rename(from, to);
    }

    @Override
    public void delete(Path path) throws IOException {
        step();
        super.delete(path);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        syncStep();
    }
}
