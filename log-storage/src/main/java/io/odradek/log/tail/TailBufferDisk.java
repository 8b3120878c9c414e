package io.odradek.log.tail;

import io.odradek.log.io.Disk;
import io.odradek.log.io.WrappedDisk;
import java.util.concurrent.Executor;

/**
 * Forwards every call, for programs that were written against 0.4.0.
 *
 * @deprecated a log has its own tail: see {@code PartitionLog.deferWrites}
 */
@Deprecated
public final class TailBufferDisk extends WrappedDisk {
    public static final long SWEEP_NANOS = 100_000_000;

    public TailBufferDisk(Disk delegate, long budgetBytes, boolean defers, Executor later) {
        super(delegate);
    }
}
