package io.odradek.iceberg.upsert;

import java.util.BitSet;

/** The keys of one partition's new records, in a hash table with open addressing, and which of the new rows they outdate. Pure. */
public final class ChangedKeys {
    private static final int FREE = 0;
    private static final int NO_ROW = -1;

    private final long[] highs;
    private final int[] lows;

    /** The number of the key's latest row, counted from 1, or one of the two constants. */
    private final int[] rows;

    private final BitSet outdated = new BitSet();
    private int rowCount;

    /** @param recordsMax how often it is changed at most */
    public ChangedKeys(int recordsMax) {
        int slots = Integer.highestOneBit(recordsMax + recordsMax / 2 + 1) * 2;
        highs = new long[slots];
        lows = new int[slots];
        rows = new int[slots];
    }

    /** The partition's next new row has this key. */
    public void written(byte[] key) {
        put(key, ++rowCount);
    }

    public void deleted(byte[] key) {
        put(key, NO_ROW);
    }

    private void put(byte[] key, int row) {
        long high = KeyHash.high(key);
        int low = KeyHash.low(key);
        int slot = slot(high, low);
        if (rows[slot] > 0) {
            outdated.set(rows[slot] - 1);
        }
        highs[slot] = high;
        lows[slot] = low;
        rows[slot] = row;
    }

    boolean contains(long high, int low) {
        return rows[slot(high, low)] != FREE;
    }

    private int slot(long high, int low) {
        int mask = rows.length - 1;
        int slot = (int) high & mask;
        while (rows[slot] != FREE && (highs[slot] != high || lows[slot] != low)) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    /** Those of the new rows from {@code from} to before {@code to}, counted from the first of them. */
    BitSet outdated(int from, int to) {
        return outdated.get(from, to);
    }
}
