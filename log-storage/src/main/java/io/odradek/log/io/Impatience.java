package io.odradek.log.io;

import java.io.Closeable;
import java.io.IOException;
import java.lang.ScopedValue.CallableOp;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One reader on a shard, which waits for no disk. Within {@link #look}, code that is about to read a file asks here
 * first, and the look ends with a {@link ColdRead} where the page cache lacks the bytes. Outside of it nothing changes.
 * Confined to the shard that owns the files.
 *
 * <p>No reader is put off for ever. It waits after {@value #TRIES_MAX} tries in a row, and for a file that seems as cold
 * after it was read as before: its file system has a cache of its own (ZFS).
 */
public final class Impatience {
    static final int TRIES_MAX = 32;

    /** For so long the page cache is trusted to keep what it had. */
    private static final long TRUST_NANOS = 1_000_000_000;

    /** So much is brought on either side of what is missing: scans and searches go on nearby. */
    private static final int AROUND_BYTES = 32 << 10;

    private static final ScopedValue<Impatience> READER = ScopedValue.newInstance();

    private int tries;
    private boolean waits;
    private @Nullable Miss lastMiss;

    // Of the file that was read last, and of the one before: a segment and its index take turns.
    private WarmStretch latest = new WarmStretch();
    private WarmStretch before = new WarmStretch();
    private long trustedSinceNanos;

    private record Range(SharedFile file, long from, long to) {}

    private record Miss(Range range, ColdRead cold) {}

    /** Carries a {@link ColdRead} through code that takes every {@link IOException} for a failed disk. */
    @SuppressWarnings("serial") // It never leaves the process.
    private static final class Refusal extends RuntimeException {
        private final ColdRead cold;

        Refusal(ColdRead cold) {
            super(null, null, false, false);
            this.cold = cold;
        }
    }

    /** Runs {@code look}, which must bear being ended at any read and run again. */
    public <T extends @Nullable Object, X extends Exception> T look(CallableOp<T, X> look) throws X, ColdRead {
        forgetStretches();
        return run(look);
    }

    /** The same, but cheaper for who reads on where it stopped: what the page cache had a moment ago is not asked again. */
    public <T extends @Nullable Object, X extends Exception> T lookOn(long nowNanos, CallableOp<T, X> look)
            throws X, ColdRead {
        if (Math.abs(nowNanos - trustedSinceNanos) > TRUST_NANOS) {
            forgetStretches();
            trustedSinceNanos = nowNanos;
        }
        return run(look);
    }

    private void forgetStretches() {
        latest.forget();
        before.forget();
    }

    private <T extends @Nullable Object, X extends Exception> T run(CallableOp<T, X> look) throws X, ColdRead {
        waits = tries >= TRIES_MAX;
        try {
            T found = ScopedValue.where(READER, this).call(look);
            tries = 0;
            lastMiss = null;
            return found;
        } catch (Refusal refusal) {
            tries++;
            throw refusal.cold;
        }
    }

    private static @Nullable Impatience reader() {
        return READER.isBound() && !READER.get().waits ? READER.get() : null;
    }

    /** Ends the look that is under way, if any, unless these bytes can be read at once. */
    public static void beforeRead(SharedFile file, long position, int bytes) throws IOException {
        @Nullable Impatience reader = reader();
        if (reader != null) {
            reader.require(new Range(file, position, position + bytes));
        }
    }

    /** Whether there is a look under way for which these bytes would have to come from the disk. */
    public static boolean isCold(SharedFile file, long position, int bytes) {
        @Nullable Impatience reader = reader();
        return reader != null && !reader.isWarm(new Range(file, position, position + bytes));
    }

    /** Ends the look that is under way, if any, until {@code bringing} has run: for files that are not open yet. */
    public static void putOff(Runnable bringing) {
        if (reader() != null) {
            throw new Refusal(new ColdRead(bringing::run));
        }
    }

    /** Runs what must not be ended half way. */
    public static <T, X extends Exception> T whole(CallableOp<T, X> work) throws X {
        @Nullable Impatience reader = reader();
        if (reader == null) {
            return work.call();
        }
        reader.waits = true;
        try {
            return work.call();
        } finally {
            reader.waits = false;
        }
    }

    /** The look that is under way has learnt what no later one will have to: its tries were not in vain. */
    public static void progressed() {
        if (READER.isBound()) {
            READER.get().tries = 0;
            READER.get().waits = false;
        }
    }

    private void require(Range range) throws IOException {
        if (isWarm(range)) {
            return;
        }
        @Nullable Miss last = lastMiss;
        lastMiss = null;
        if (last != null && last.range.equals(range) && last.cold.wasBrought()) {
            range.file.neverSeemsWarm();
            return;
        }
        range.file.retain();
        lastMiss = new Miss(range, new ColdRead(() -> bring(range)));
        throw new Refusal(lastMiss.cold);
    }

    private boolean isWarm(Range range) {
        if (!latest.isIn(range.file)) {
            WarmStretch other = before;
            before = latest;
            latest = other;
        }
        return latest.has(range.file, range.from, (int) (range.to - range.from));
    }

    private static void bring(Range range) throws IOException {
        ByteBuffer piece = ByteBuffer.allocate(2 * AROUND_BYTES);
        try (Closeable _ = range.file::release) {
            long to = range.to + AROUND_BYTES;
            for (long at = Math.max(0, range.from - AROUND_BYTES); at < to; at += piece.position()) {
                piece.clear().limit((int) Math.min(piece.capacity(), to - at));
                if (range.file.file().read(piece, at) < 0) {
                    return;
                }
            }
        }
    }
}
