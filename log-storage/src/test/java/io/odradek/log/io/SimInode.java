package io.odradek.log.io;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * The contents of one simulated file: the bytes that readers see, the bytes in durable storage, and the unsynced
 * changes in between. Guarded by its {@link SimDisk}.
 */
final class SimInode {

    static final int SECTOR = 512;
    private static final int PAGE = 4096;

    private sealed interface Change {}

    private static final class Write implements Change {
        final long position;
        final byte[] bytes;

        Write(long position, byte[] bytes) {
            this.position = position;
            this.bytes = bytes;
        }
    }

    private record Truncate(long size) implements Change {}

    /** A hash code that is the same in every run, unlike an identity hash. */
    private final int number;

    private byte[] visible = new byte[0];
    private int size;
    private byte[] durable = new byte[0];
    private int durableSize;
    private List<Change> unsynced = new ArrayList<>();

    /** The pages that are not in the page cache. */
    private final BitSet uncached = new BitSet();

    SimInode(int number) {
        this.number = number;
    }

    @Override
    public int hashCode() {
        return number;
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    /** Returns an independent copy. */
    SimInode copy() {
        SimInode copy = new SimInode(number);
        copy.visible = Arrays.copyOf(visible, size);
        copy.size = size;
        copy.durable = Arrays.copyOf(durable, durableSize);
        copy.durableSize = durableSize;
        // Changes are immutable, so they can be shared.
        copy.unsynced = new ArrayList<>(unsynced);
        return copy;
    }

    int size() {
        return size;
    }

    byte[] bytes() {
        return visible;
    }

    void dropCache() {
        uncached.set(0, Math.ceilDiv(size, PAGE));
    }

    boolean isCached(long position, int bytes) {
        int next = uncached.nextSetBit((int) (position / PAGE));
        return position >= size || next < 0 || (long) next * PAGE >= Math.min(size, position + bytes);
    }

    /** Returns whether any of it was not in the page cache. */
    boolean loadPages(long position, int bytes) {
        boolean cached = isCached(position, bytes);
        uncached.clear((int) (position / PAGE), (int) Math.ceilDiv(position + bytes, PAGE));
        return !cached;
    }

    int unsyncedChanges() {
        return unsynced.size();
    }

    void write(long position, byte[] bytes) {
        unsynced.add(new Write(position, bytes));
        var _ = loadPages(position, bytes.length);
        visible = put(visible, size, position, bytes, 0, bytes.length);
        size = (int) Math.max(size, position + bytes.length);
    }

    void truncate(long to) {
        if (to >= size) {
            return;
        }
        unsynced.add(new Truncate(to));
        Arrays.fill(visible, (int) to, size, (byte) 0);
        size = (int) to;
    }

    void sync() {
        for (Change change : unsynced) {
            switch (change) {
                case Write w -> writeDurable(w.position, w.bytes, 0, w.bytes.length);
                case Truncate c -> truncateDurable(c.size);
            }
        }
        unsynced = new ArrayList<>();
    }

    /** Writes everything back and drops the cached pages, so readers see the durable bytes. */
    void unmount() {
        sync();
        visible = Arrays.copyOf(durable, durableSize);
        size = durableSize;
    }

    /**
     * Mimics a writeback failure in Linux: the pages stay readable and are marked clean, but some never reach the disk,
     * however often sync is called again. The file size is metadata, so the next successful sync persists it.
     */
    void failSync(RandomGenerator random) {
        persistRandomSubset(random);
        unsynced = new ArrayList<>();
        if (durableSize > size) {
            unsynced.add(new Truncate(size));
        }
    }

    /** Simulates a power loss: readers then see whatever reached durable storage. */
    void crash(RandomGenerator random) {
        persistRandomSubset(random);
        unsynced = new ArrayList<>();
        visible = Arrays.copyOf(durable, durableSize);
        size = durableSize;
    }

    void forgetUnsynced() {
        unsynced = new ArrayList<>();
    }

    void flipBit(long bit) {
        int at = (int) (bit / 8);
        byte mask = (byte) (1 << (bit % 8));
        visible[at] ^= mask;
        if (at < durableSize) {
            durable[at] ^= mask;
        }
    }

    /**
     * Persists a random, physically possible subset of the unsynced changes. A sector holds the state after some prefix
     * of the writes that touched it. A truncation is metadata, and precedes every later change that survives. The size
     * may be ahead of the data (zeros) or behind it.
     */
    private void persistRandomSubset(RandomGenerator random) {
        int sizeBefore = durableSize;
        int mode = random.nextInt(4); // 0: all lost, 1: all survives, else a mixture
        if (mode == 0) {
            return;
        }
        if (mode == 1) {
            List<Change> all = unsynced;
            sync();
            unsynced = all;
            return;
        }
        int lastTruncate = -1;
        for (int i = 0; i < unsynced.size(); i++) {
            if (unsynced.get(i) instanceof Truncate && random.nextInt(3) > 0) {
                lastTruncate = i;
            }
        }
        // If a truncation is durable, so are all earlier ones; writes after a lost truncation are lost too.
        int end = unsynced.size();
        for (int i = lastTruncate + 1; i < unsynced.size(); i++) {
            if (unsynced.get(i) instanceof Truncate) {
                end = i;
                break;
            }
        }
        Map<Long, Integer> survivesUntil = new HashMap<>();
        boolean grewOnly = true;
        for (int i = 0; i < end; i++) {
            switch (unsynced.get(i)) {
                case Truncate c -> {
                    truncateDurable(c.size);
                    grewOnly = false;
                }
                case Write w -> {
                    long last = w.position + w.bytes.length;
                    for (long at = w.position; at < last; ) {
                        long sector = at / SECTOR;
                        long until = Math.min(last, (sector + 1) * SECTOR);
                        int index = i;
                        int survives = survivesUntil.computeIfAbsent(sector, _ -> survivors(random, index));
                        if (i < survives) {
                            writeDurable(w.position, w.bytes, at - w.position, until - w.position);
                        }
                        at = until;
                    }
                }
            }
        }
        if (grewOnly && size > sizeBefore) {
            int sizeMode = random.nextInt(3);
            if (sizeMode == 0 && durableSize < size) {
                durable = Arrays.copyOf(durable, Math.max(durable.length, size));
                durableSize = size;
            } else if (sizeMode == 1 && durableSize > sizeBefore) {
                truncateDurable(sizeBefore + random.nextInt(durableSize - sizeBefore + 1));
            }
        }
    }

    /** Returns the index of the first change that a sector loses, given the first one that touched it. */
    private int survivors(RandomGenerator random, int first) {
        return switch (random.nextInt(3)) {
            case 0 -> first;
            case 1 -> Integer.MAX_VALUE;
            default -> first + random.nextInt(unsynced.size() - first + 1);
        };
    }

    private void writeDurable(long position, byte[] bytes, long from, long to) {
        durable = put(durable, durableSize, position + from, bytes, (int) from, (int) (to - from));
        durableSize = (int) Math.max(durableSize, position + to);
    }

    private void truncateDurable(long to) {
        if (to < durableSize) {
            Arrays.fill(durable, (int) to, durableSize, (byte) 0);
            durableSize = (int) to;
        }
    }

    private static byte[] put(byte[] target, int used, long position, byte[] source, int from, int length) {
        int end = Math.toIntExact(position + length);
        byte[] result = target;
        if (end > target.length) {
            result = Arrays.copyOf(target, Math.max(end, Math.max(1024, used * 2)));
        }
        System.arraycopy(source, from, result, (int) position, length);
        return result;
    }
}
