package io.odradek.sim.plant;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.WrappedDisk;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Predicate;

/** A disk wrapper that simulates buggy code by skipping the fsync, rename, read or close of selected files. */
final class BuggyDisk extends WrappedDisk {
    private final Predicate<Path> unsynced;
    private final Predicate<Path> unrenamed;
    private final Predicate<Path> unclosed;

    private BuggyDisk(Disk disk, Predicate<Path> unsynced, Predicate<Path> unrenamed, Predicate<Path> unclosed) {
        super(disk);
        this.unsynced = unsynced;
        this.unrenamed = unrenamed;
        this.unclosed = unclosed;
    }

    static Disk withoutSync(Disk disk, Predicate<Path> files) {
        return new BuggyDisk(disk, files, _ -> false, _ -> false);
    }

    static Disk withoutRename(Disk disk, Predicate<Path> names) {
        return new BuggyDisk(disk, _ -> false, names, _ -> false);
    }

    static Disk withoutReading(Disk disk, Predicate<Path> files) {
        return new WrappedDisk(disk) {
            @Override
            public DiskFile open(Path path, Mode mode) throws IOException {
                if (mode == Mode.READ && files.test(path)) {
                    throw new NoSuchFileException(path.toString());
                }
                return super.open(path, mode);
            }
        };
    }

    static Disk withoutClose(Disk disk, Predicate<Path> files) {
        return new BuggyDisk(disk, _ -> false, _ -> false, files);
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        DiskFile file = super.open(path, mode);
        if (unclosed.test(path)) {
            return new UnclosedFile(file);
        }
        return unsynced.test(path) ? new UnsyncedFile(file) : file;
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        if (unrenamed.test(to)) {
            delete(from);
        } else {
            super.rename(from, to);
        }
    }

    private static final class UnsyncedFile extends File {
        UnsyncedFile(DiskFile file) {
            super(file);
        }

        @Override
        public void sync() {}
    }

    private static final class UnclosedFile extends File {
        UnclosedFile(DiskFile file) {
            super(file);
        }

        @Override
        public void close() {}
    }
}
