package io.odradek.log.io;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Path;

/**
 * The real {@link Disk}, based on {@link FileChannel}. Thread-safe. It is stateless except on Windows, where the
 * instance that opened a file must also be the one that renames or deletes it ({@link WindowsDisk}).
 *
 * <p>Interrupting a thread inside a {@link FileChannel} call closes the channel for all threads, so never interrupt a
 * thread that uses this disk.
 */
public final class NioDisk extends WrappedDisk {
    /** Taken from the JDK's file system, because a wrong {@code os.name} must not switch off directory fsyncs. */
    static final boolean WINDOWS = FileSystems.getDefault().getSeparator().equals("\\");

    /** Only their owner can use the files and directories that it creates, because they may hold records and secrets. */
    public NioDisk() {
        this(PosixFiles.Access.OWNER);
    }

    public NioDisk(PosixFiles.Access access) {
        this(new ChannelDisk(System.getProperty("os.name", ""), access));
    }

    private NioDisk(ChannelDisk channels) {
        super(WINDOWS ? new WindowsDisk(channels) : channels);
    }

    @Override
    public boolean exists(Path path) {
        try {
            return super.exists(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // The JDK reports a failure as false.
        }
    }

    @Override
    public boolean isDirectory(Path path) {
        try {
            return super.isDirectory(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // The JDK reports a failure as false.
        }
    }
}
