package io.odradek.log.clean;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/**
 * Maps each key in a range of the log to its latest offset, in a fixed amount of memory. An entry takes 24 bytes, of
 * which 16 are a truncated SHA-256 hash, so that collisions cannot be crafted. Not thread-safe.
 */
public final class OffsetMap {

    public static final int ENTRY_BYTES = 24;

    private static final int WORDS = ENTRY_BYTES / Long.BYTES;
    private static final long ABSENT = -1;

    private final MessageDigest digest = sha256();
    private final long[] table;
    private final int slots;
    private final int entriesMax;
    private int entries;
    private long high;
    private long low;

    /**
     * @param memoryBytes the maximum size of the table
     * @param loadFactor the maximum fill ratio, above 0 and at most 1
     * @param keysMax an upper bound on the number of keys, which may allow a smaller table
     */
    public OffsetMap(long memoryBytes, double loadFactor, long keysMax) {
        double affordable = (double) memoryBytes / ENTRY_BYTES;
        double enough = (double) Math.max(1, keysMax) / loadFactor + 2;
        slots = Math.clamp((long) Math.min(affordable, enough), 2, Integer.MAX_VALUE / WORDS - 8);
        entriesMax = Math.clamp((long) (slots * loadFactor), 1, slots - 1);
        table = new long[slots * WORDS];
    }

    /**
     * Records that {@code key} occurs at {@code offset}, which must exceed all earlier offsets. Returns false and
     * changes nothing if the map is full.
     */
    public boolean put(ByteBuffer key, long offset) {
        int at = find(key);
        if (table[at + 2] == 0) {
            if (entries == entriesMax) {
                return false;
            }
            entries++;
            table[at] = high;
            table[at + 1] = low;
        }
        table[at + 2] = offset + 1;
        return true;
    }

    /** Returns the latest offset recorded for {@code key}, or -1. */
    public long latest(ByteBuffer key) {
        long found = table[find(key) + 2];
        return found == 0 ? ABSENT : found - 1;
    }

    public int size() {
        return entries;
    }

    /** Returns the maximum number of keys. */
    public int capacity() {
        return entriesMax;
    }

    public void clear() {
        Arrays.fill(table, 0);
        entries = 0;
    }

    /** Returns the key's slot, or the empty slot where it would be inserted. */
    private int find(ByteBuffer key) {
        digest.reset();
        digest.update(key.duplicate());
        ByteBuffer hash = ByteBuffer.wrap(digest.digest()).order(ByteOrder.BIG_ENDIAN);
        high = hash.getLong();
        low = hash.getLong();
        int slot = (int) Long.remainderUnsigned(low, slots);
        while (true) {
            int at = slot * WORDS;
            if (table[at + 2] == 0 || (table[at] == high && table[at + 1] == low)) {
                return at;
            }
            slot = slot + 1 == slots ? 0 : slot + 1;
        }
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is unavailable, although every Java platform must provide it", e);
        }
    }
}
