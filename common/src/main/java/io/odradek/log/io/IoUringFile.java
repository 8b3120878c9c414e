package io.odradek.log.io;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A file of {@link Disk.Mode#BLOCKS} with a second descriptor for {@link IoUring}, because the JDK hides its own. Thread-safe. */
final class IoUringFile extends WrappedDisk.File {
    private static final Logger LOG = LoggerFactory.getLogger(IoUringFile.class);

    private final AtomicInteger descriptor;

    /** Blocks. If the second descriptor cannot be opened, the file has only blocking writes. */
    IoUringFile(DiskFile file, Path path) {
        super(file);
        descriptor = new AtomicInteger(LinuxCalls.openDirect(path));
        if (descriptor.get() < 0) {
            LOG.info(
                    "I/O threads write {} instead of io_uring: {}.",
                    path,
                    LinuxCalls.describe("open", descriptor.get()));
        }
    }

    @Override
    public boolean canStartWrite() {
        return descriptor.get() >= 0 && IoUring.available() != null;
    }

    @Override
    public void startWrite(ByteBuffer src, long position, Consumer<Boolean> done) {
        Objects.requireNonNull(IoUring.available()).write(descriptor.get(), src, position, done);
    }

    @Override
    public void close() throws IOException {
        int open = descriptor.getAndSet(-1);
        if (open >= 0) {
            LinuxCalls.close(open);
        }
        super.close();
    }
}
