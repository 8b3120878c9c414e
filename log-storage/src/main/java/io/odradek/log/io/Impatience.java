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
 * after it was read as before: its disk fails, or its file system has a cache of its own (ZFS).
 */
public final class Impatience {
    static final int TRIES_MAX = 32;

    /** To ask about so much costs little more than about one page, and answers most questions of a fetch. */
    private static final int ASKED_BYTES = 2 << 20;

    /** So much is brought on either side of what is missing: scans and searches go on nearby. */
    private static final int AROUND_BYTES = 32 << 10;

    private static final ScopedValue<Impatience> READER = ScopedValue.newInstance();

    private int tries;
    private boolean waits;
    private @Nullable Miss lastMiss;

    /** Known to be in the page cache, for the length of one look. */
    private @Nullable Range warm;

    private record Range(SharedFile file, long from, long to) {
        boolean covers(Range part) {
            return file.equals(part.file) && from <= part.from && part.to <= to;
        }
    }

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
        waits = tries >= TRIES_MAX;
        try {
            T found = ScopedValue.where(READER, this).call(look);
            tries = 0;
            lastMiss = null;
            return found;
        } catch (Refusal refusal) {
            tries++;
            throw refusal.cold;
        } finally {
            warm = null;
        }
    }

    private static @Nullable Impatience reader() {
        return READER.isBound() && !READER.get().waits ? READER.get() : null;
    }

    /** Ends the look that is under way, if any, unless these bytes can be read at once. */
    public static void beforeRead(SharedFile file, long position, int bytes) {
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
            throw new Refusal(new ColdRead(bringing));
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

    private void require(Range range) {
        if (isWarm(range)) {
            return;
        }
        if (lastMiss != null && lastMiss.range.equals(range) && lastMiss.cold.wasBrought()) {
            range.file.neverSeemsWarm();
            return;
        }
        range.file.retain();
        lastMiss = new Miss(range, new ColdRead(() -> bring(range)));
        throw new Refusal(lastMiss.cold);
    }

    private boolean isWarm(Range range) {
        if (warm != null && warm.covers(range)) {
            return true;
        }
        int bytes = (int) (range.to - range.from);
        if (bytes < ASKED_BYTES && range.file.isCached(range.from, ASKED_BYTES)) {
            warm = new Range(range.file, range.from, range.from + ASKED_BYTES);
            return true;
        }
        return range.file.isCached(range.from, bytes);
    }

    private static void bring(Range range) {
        ByteBuffer piece = ByteBuffer.allocate(2 * AROUND_BYTES);
        try (Closeable _ = range.file::release) {
            long to = range.to + AROUND_BYTES;
            for (long at = Math.max(0, range.from - AROUND_BYTES); at < to; at += piece.position()) {
                piece.clear().limit((int) Math.min(piece.capacity(), to - at));
                if (range.file.file().read(piece, at) < 0) {
                    return;
                }
            }
        } catch (IOException e) {
            // The shard meets it at its next try, and knows what follows from it.
        }
    }
}
