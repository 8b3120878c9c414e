package io.odradek.log.io;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.function.Predicate;

/** A disk on which a run of calls fails with one error, before they take effect. Not thread-safe. */
public final class FlakyDisk extends InterceptedDisk {
    /** The errors, as {@link NioDisk} reports them. */
    public enum Errno {
        EMFILE,
        ENOSPC,
        EDQUOT,
        EACCES,
        EIO;

        /** A failed fsync is always reported as EIO. That of a directory opens it first. */
        boolean canFail(Call call) {
            boolean opens =
                    call == Call.OPEN || call == Call.CREATE || call == Call.LIST || call == Call.SYNC_DIRECTORY;
            return switch (this) {
                case EMFILE -> opens;
                case ENOSPC, EDQUOT -> call.changes() && call != Call.SYNC && call != Call.SYNC_DIRECTORY;
                case EACCES -> opens || call == Call.MKDIR || call == Call.RENAME || call == Call.DELETE;
                case EIO -> true;
            };
        }

        IOException at(Path path) {
            return switch (this) {
                case EMFILE -> new OpenFilesException(path, new IOException("simulated"));
                case ENOSPC, EDQUOT -> new DiskFullException(path, "simulated " + this, null);
                case EACCES -> new AccessDeniedException(path.toString(), null, "simulated");
                case EIO -> new IOException("Input/output error (EIO), simulated: " + path);
            };
        }
    }

    private Errno error = Errno.EIO;
    private Predicate<Path> affected = _ -> true;
    private long toSkip;
    private long toFail;
    private long failures;

    public FlakyDisk(Disk disk) {
        super(disk);
    }

    /** Of the next calls that can have this error, lets {@code skip} pass and then fails {@code count}. */
    public void fail(Errno errno, long skip, long count) {
        fail(errno, skip, count, _ -> true);
    }

    /** The same, for the calls on certain paths. */
    public void fail(Errno errno, long skip, long count, Predicate<Path> paths) {
        affected = paths;
        error = errno;
        toSkip = skip;
        toFail = count;
    }

    public void heal() {
        toFail = 0;
    }

    /** How many calls have failed. */
    public long failures() {
        return failures;
    }

    @Override
    protected void before(Call call, Path path) throws IOException {
        if (toFail > 0 && error.canFail(call) && affected.test(path) && toSkip-- <= 0) {
            toFail--;
            failures++;
            throw error.at(path);
        }
    }
}
