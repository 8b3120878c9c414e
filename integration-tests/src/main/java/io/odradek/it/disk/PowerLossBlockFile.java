package io.odradek.it.disk;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.WrappedDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A real file of {@link Disk.Mode#BLOCKS}, with direct I/O and io_uring. It cannot be read back, so a copy of each write goes to
 * the store: at the fsync, or when io_uring completes it.
 */
final class PowerLossBlockFile extends WrappedDisk.File {
    private record Write(ByteBuffer bytes, long position) {
        static Write copyOf(ByteBuffer src, long position) {
            return new Write(
                    ByteBuffer.allocate(src.remaining()).put(src.duplicate()).flip(), position);
        }
    }

    private final DiskFile real;
    private final Path durable;
    private final List<Write> unsynced = new ArrayList<>();

    PowerLossBlockFile(DiskFile real, Path durable) {
        super(real);
        this.real = real;
        this.durable = durable;
    }

    @Override
    public void write(ByteBuffer src, long position) throws IOException {
        Write write = Write.copyOf(src, position);
        super.write(src, position);
        synchronized (unsynced) {
            unsynced.add(write);
        }
    }

    @Override
    public void write(ByteBuffer[] sources, long position) throws IOException {
        long at = position;
        for (ByteBuffer source : sources) {
            int bytes = source.remaining();
            write(source, at);
            at += bytes;
        }
    }

    @Override
    public void sync() throws IOException {
        super.sync();
        synchronized (unsynced) {
            unsynced.forEach(this::store);
            unsynced.clear();
        }
    }

    @Override
    public boolean canStartWrite() {
        return real.canStartWrite();
    }

    @Override
    public void startWrite(ByteBuffer src, long position, Consumer<Boolean> done) {
        real.startWrite(src, position, written -> {
            if (written) {
                store(Write.copyOf(src, position));
            }
            done.accept(written);
        });
    }

    private void store(Write write) {
        try (var out = FileChannel.open(durable, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            while (write.bytes.hasRemaining()) {
                out.write(write.bytes, write.position + write.bytes.position());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
