package io.odradek.sim.node;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.InterceptedDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BiConsumer;

/** Offers a pause before every call, and after those that a caller takes as proof of a file's state. */
final class PausingDisk extends InterceptedDisk {
    private final BiConsumer<Call, Path> pause;

    PausingDisk(Disk disk, BiConsumer<Call, Path> pause) {
        super(disk);
        this.pause = pause;
    }

    @Override
    protected void before(Call call, Path path) {
        pause.accept(call, path);
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        return new File(super.open(path, mode)) {
            @Override
            public void sync() throws IOException {
                super.sync();
                pause.accept(Call.SYNC, path);
            }
        };
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        super.rename(from, to);
        pause.accept(Call.RENAME, from);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        super.syncDirectory(directory);
        pause.accept(Call.SYNC_DIRECTORY, directory);
    }
}
