package io.odradek.log.io;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Gives a simulated disk {@link DiskFile#startWrite}, as io_uring does a real one. */
public abstract class AsyncWriteDisk extends WrappedDisk {
    protected AsyncWriteDisk(Disk delegate) {
        super(delegate);
    }

    /** See {@link DiskFile#canStartWrite}. */
    protected abstract boolean canStart();

    /** Runs {@code write} at some time, and passes its result to {@code done}. */
    protected abstract void start(BooleanSupplier write, Consumer<Boolean> done);

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        DiskFile file = super.open(path, mode);
        return mode != Mode.BLOCKS
                ? file
                : new File(file) {
                    @Override
                    public boolean canStartWrite() {
                        return canStart();
                    }

                    @Override
                    public void startWrite(ByteBuffer src, long position, Consumer<Boolean> done) {
                        start(() -> tryWrite(file, src, position), done);
                    }
                };
    }

    private static boolean tryWrite(DiskFile file, ByteBuffer src, long position) {
        try {
            file.write(src, position);
            file.sync();
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
