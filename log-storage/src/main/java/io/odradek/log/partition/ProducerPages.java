package io.odradek.log.partition;

import static io.odradek.log.partition.PackedProducer.lengthAt;

import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A map of {@link PackedProducer} records, sorted by producer id and split into small pages. A write changes its page in place,
 * so it leaves no garbage that outlives it. Unlike a hash table, it never rehashes, and no choice of ids makes it slow. Not
 * thread-safe.
 */
final class ProducerPages {
    private static final int PAGE_BYTES = 768;

    /** A page begins with the position of its end. */
    private static final int FIRST = Short.BYTES;

    /** A page's capacity is a multiple of this. */
    private static final int GRAIN = 16;

    private static final int ARRAY_HEADER_BYTES = 16;

    /** A page's elements of {@link #pages} and {@link #lowestIds}. */
    private static final int SLOT_BYTES = 4 + 8;

    /** This object and the headers of its arrays. */
    private static final int OVERHEAD_BYTES = 40 + 2 * ARRAY_HEADER_BYTES;

    private byte[][] pages = {newPage(FIRST)};

    /** Of each page, the lowest id that belongs in it. */
    private long[] lowestIds = {Long.MIN_VALUE};

    private int pageCount = 1;
    private int size;
    private long capacityBytes = GRAIN;

    int size() {
        return size;
    }

    long heapBytes() {
        return OVERHEAD_BYTES
                + capacityBytes
                + (long) pageCount * ARRAY_HEADER_BYTES
                + (long) pages.length * SLOT_BYTES;
    }

    /** Returns a copy; null if there is none. */
    @Nullable
    ProducerEntry get(long producerId) {
        byte[] page = pages[pageOf(producerId)];
        int at = search(page, producerId);
        return at < 0 ? null : new PackedProducer(page).moveTo(at).entry();
    }

    void put(ProducerEntry entry) {
        byte[] record = PackedProducer.pack(entry);
        int length = lengthAt(record, 0);
        int index = pageOf(entry.producerId());
        byte[] page = pages[index];
        int found = search(page, entry.producerId());
        int at = Math.abs(found);
        int next = found < 0 ? at : at + lengthAt(page, at);
        int following = end(page) - next;
        int end = at + length + following;
        if (end > page.length) {
            page = resize(index, end);
        }
        if (at + length != next) {
            System.arraycopy(page, next, page, at + length, following);
        }
        System.arraycopy(record, 0, page, at, length);
        end(page, end);
        size += found < 0 ? 1 : 0;
        if (end > PAGE_BYTES) {
            split(index);
        }
    }

    /** In the order of the ids. The cursor is valid during the call only. */
    void forEach(Consumer<PackedProducer> action) {
        for (int i = 0; i < pageCount; i++) {
            byte[] page = pages[i];
            var cursor = new PackedProducer(page);
            for (int at = FIRST, end = end(page); at < end; at += lengthAt(page, at)) {
                action.accept(cursor.moveTo(at));
            }
        }
    }

    /** Frees the memory of the removed records, and joins the pages that have become small. */
    void removeIf(Predicate<PackedProducer> removed) {
        int kept = 0;
        for (int i = 0; i < pageCount; i++) {
            byte[] page = pages[i];
            int length = filter(page, removed) - FIRST;
            int joinedEnd = kept == 0 ? 0 : end(pages[kept - 1]) + length;
            if (kept > 0 && (length == 0 || joinedEnd <= PAGE_BYTES / 2)) {
                byte[] joined = resize(kept - 1, joinedEnd);
                System.arraycopy(page, FIRST, joined, joinedEnd - length, length);
                end(joined, joinedEnd);
                capacityBytes -= page.length;
            } else {
                pages[kept] = page;
                lowestIds[kept] = lowestIds[i];
                if (page.length - end(page) > 2 * GRAIN) {
                    var _ = resize(kept, end(page));
                }
                kept++;
            }
        }
        if (kept < pageCount) {
            pageCount = kept;
            pages = Arrays.copyOf(pages, kept);
            lowestIds = Arrays.copyOf(lowestIds, kept);
        }
    }

    /** Returns the page's new end. */
    private int filter(byte[] page, Predicate<PackedProducer> removed) {
        var cursor = new PackedProducer(page);
        int to = FIRST;
        for (int at = FIRST, end = end(page); at < end; ) {
            int length = lengthAt(page, at);
            if (removed.test(cursor.moveTo(at))) {
                size--;
            } else {
                if (to != at) {
                    System.arraycopy(page, at, page, to, length);
                }
                to += length;
            }
            at += length;
        }
        end(page, to);
        return to;
    }

    private int pageOf(long producerId) {
        int found = Arrays.binarySearch(lowestIds, 0, pageCount, producerId);
        return found >= 0 ? found : -found - 2;
    }

    /** Returns the position of the producer's record, or the negated position at which it belongs. */
    private static int search(byte[] page, long producerId) {
        var cursor = new PackedProducer(page);
        int end = end(page);
        for (int at = FIRST; at < end; at += lengthAt(page, at)) {
            long id = cursor.producerIdAt(at);
            if (id >= producerId) {
                return id == producerId ? at : -at;
            }
        }
        return -end;
    }

    private void split(int index) {
        byte[] page = pages[index];
        int middle = FIRST;
        while (middle < PAGE_BYTES / 2) {
            middle += lengthAt(page, middle);
        }
        int moved = end(page) - middle;
        byte[] upper = newPage(FIRST + moved);
        System.arraycopy(page, middle, upper, FIRST, moved);
        capacityBytes += upper.length;
        end(resize(index, middle), middle);

        int count = pageCount++;
        if (count == pages.length) {
            pages = Arrays.copyOf(pages, count + count / 4 + 1);
            lowestIds = Arrays.copyOf(lowestIds, pages.length);
        }
        System.arraycopy(pages, index, pages, index + 1, count - index);
        System.arraycopy(lowestIds, index, lowestIds, index + 1, count - index);
        pages[index + 1] = upper;
        lowestIds[index + 1] = new PackedProducer(upper).producerIdAt(FIRST);
    }

    private byte[] resize(int index, int end) {
        int capacity = capacityFor(end);
        if (capacity != pages[index].length) {
            capacityBytes += capacity - pages[index].length;
            pages[index] = Arrays.copyOf(pages[index], capacity);
        }
        return pages[index];
    }

    private static byte[] newPage(int end) {
        byte[] page = new byte[capacityFor(end)];
        end(page, end);
        return page;
    }

    private static int capacityFor(int end) {
        return Math.ceilDiv(end, GRAIN) * GRAIN;
    }

    private static int end(byte[] page) {
        return page[0] << Byte.SIZE | Byte.toUnsignedInt(page[1]);
    }

    private static void end(byte[] page, int end) {
        page[0] = (byte) (end >>> Byte.SIZE);
        page[1] = (byte) end;
    }
}
