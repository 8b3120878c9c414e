package io.odradek.tools.mirror.compare;

import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.List;

/** A growable array of longs, initially zero, stored in pages that may be off-heap. */
public final class PagedLongArray {
    public static final int PAGE_LONGS = 1 << 12;

    /** Allocates pages. */
    public interface Pages {
        /** Returns a page of {@link #PAGE_LONGS} zeros. */
        LongBuffer next();
    }

    private final Pages source;
    private final List<LongBuffer> pages = new ArrayList<>();

    PagedLongArray(Pages source) {
        this.source = source;
    }

    long get(long index) {
        long page = index / PAGE_LONGS;
        return page < pages.size() ? pages.get((int) page).get((int) (index % PAGE_LONGS)) : 0;
    }

    void set(long index, long value) {
        int page = Math.toIntExact(index / PAGE_LONGS);
        while (page >= pages.size()) {
            pages.add(source.next());
        }
        pages.get(page).put((int) (index % PAGE_LONGS), value);
    }
}
