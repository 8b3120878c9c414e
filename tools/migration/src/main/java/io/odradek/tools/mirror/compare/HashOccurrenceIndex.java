package io.odradek.tools.mirror.compare;

import java.util.function.LongUnaryOperator;

/**
 * An index of the positions at which each hash occurs in a sequence. It is built on first use, so equal logs never pay
 * for it.
 */
final class HashOccurrenceIndex {
    static final long NONE = -1;

    private final long size;
    private final LongUnaryOperator hashes;

    // All three store an index plus one, so that an untouched slot means NONE.
    private final PagedLongArray firstBySlot;
    private final PagedLongArray nextEquals;
    private final PagedLongArray cursorByFirst;
    private boolean built;

    HashOccurrenceIndex(long size, LongUnaryOperator hashes, PagedLongArray.Pages pages) {
        this.size = size;
        this.hashes = hashes;
        this.firstBySlot = new PagedLongArray(pages);
        this.nextEquals = new PagedLongArray(pages);
        this.cursorByFirst = new PagedLongArray(pages);
    }

    long at(long index) {
        return hashes.applyAsLong(index);
    }

    long first(long hash) {
        build();
        return firstBySlot.get(slot(hash)) - 1;
    }

    /** The next index with the same hash as {@code index}. */
    long nextEqual(long index) {
        build();
        return nextEquals.get(index) - 1;
    }

    boolean hasDuplicate(long index) {
        return nextEqual(first(at(index))) != NONE;
    }

    /**
     * The first occurrence at or after {@code from}; amortized constant time as long as {@code from} only increases.
     */
    long next(long hash, long from) {
        long first = first(hash);
        if (first == NONE) {
            return NONE;
        }
        long passed = cursorByFirst.get(first) - 1;
        long index = passed != NONE && passed < from ? passed : first;
        while (index != NONE && index < from) {
            cursorByFirst.set(first, index + 1);
            index = nextEqual(index);
        }
        return index;
    }

    private void build() {
        if (built) {
            return;
        }
        built = true;
        for (long index = size - 1; index >= 0; index--) {
            long slot = slot(at(index));
            nextEquals.set(index, firstBySlot.get(slot));
            firstBySlot.set(slot, index + 1);
        }
    }

    private long slot(long hash) {
        long slots = 2 * size + 1;
        long slot = Math.floorMod(hash, slots);
        while (firstBySlot.get(slot) != 0 && at(firstBySlot.get(slot) - 1) != hash) {
            slot = (slot + 1) % slots;
        }
        return slot;
    }
}
