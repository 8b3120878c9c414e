package io.odradek.iceberg.upsert;

import io.odradek.iceberg.row.RecordOrigin;
import io.odradek.iceberg.store.TableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Table;
import org.apache.iceberg.data.Record;
import org.apache.iceberg.util.ByteBuffers;
import org.jspecify.annotations.Nullable;

/**
 * The hashes of data files' keys in the order of their rows, within one budget for all tables. Every commit scans all files of
 * its partitions, which would defeat a least-recently-used cache, so only idle partitions are evicted. Thread-safe.
 */
public final class KeyIndex {
    private static final int ROW_BYTES = Long.BYTES + Integer.BYTES;
    private static final int FILE_BYTES = 512;
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(10);

    private record Owner(UUID table, int partition) {}

    /** It is in the index, and counts against the budget, while it is still being filled. */
    private static final class Hashes {
        final long[] highs;
        final int[] lows;
        volatile boolean complete;

        Hashes(int rows) {
            highs = new long[rows];
            lows = new int[rows];
        }
    }

    private static final class Files {
        final Map<String, Hashes> byLocation = new HashMap<>();
        long usedNanos;
    }

    private final long bytesMax;
    private final Map<Owner, Files> owners = new HashMap<>();
    private long bytes;

    public KeyIndex(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Forgets the partition's other files. */
    synchronized void retain(Table table, int partition, Set<String> locations) {
        Files files = filesOf(table, partition);
        files.usedNanos = System.nanoTime();
        files.byLocation
                .entrySet()
                .removeIf(file ->
                        !(locations.contains(file.getKey()) && file.getValue().complete) && release(file.getValue()));
    }

    /** The positions of the rows that have one of the keys, whether or not they are deleted. */
    BitSet find(Table table, int partition, DataFile file, ChangedKeys keys) {
        Hashes hashes = admit(table, partition, file);
        BitSet found = new BitSet();
        if (hashes != null && hashes.complete) {
            for (int row = 0; row < hashes.highs.length; row++) {
                if (keys.contains(hashes.highs[row], hashes.lows[row])) {
                    found.set(row);
                }
            }
            return found;
        }
        try (var rows = TableFiles.read(table, file, table.schema().select(RecordOrigin.KEY_COLUMN))) {
            int row = 0;
            for (Record each : rows) {
                // Another writer's row may have no key, and then matches none.
                ByteBuffer stored = each.get(0) instanceof Record origin ? origin.get(0, ByteBuffer.class) : null;
                byte[] key = ByteBuffers.toByteArray(stored);
                long high = key == null ? 0 : KeyHash.high(key);
                int low = key == null ? 0 : KeyHash.low(key);
                if (keys.contains(high, low)) {
                    found.set(row);
                }
                if (hashes != null) {
                    hashes.highs[row] = high;
                    hashes.lows[row] = low;
                }
                row++;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (hashes != null) {
            hashes.complete = true;
        }
        return found;
    }

    private Files filesOf(Table table, int partition) {
        return owners.computeIfAbsent(new Owner(table.uuid(), partition), _ -> new Files());
    }

    /** Null if the budget has no space for the file. */
    private synchronized @Nullable Hashes admit(Table table, int partition, DataFile file) {
        Files files = filesOf(table, partition);
        files.usedNanos = System.nanoTime();
        Hashes hashes = files.byLocation.get(file.location());
        if (hashes == null && reserve(size(file.recordCount()))) {
            hashes = new Hashes((int) file.recordCount());
            files.byLocation.put(file.location(), hashes);
        }
        return hashes;
    }

    private boolean reserve(long needed) {
        for (Iterator<Files> all = owners.values().iterator(); bytes + needed > bytesMax && all.hasNext(); ) {
            Files files = all.next();
            if (System.nanoTime() - files.usedNanos > IDLE_NANOS) {
                files.byLocation.values().forEach(this::release);
                all.remove();
            }
        }
        if (bytes + needed > bytesMax) {
            return false;
        }
        bytes += needed;
        return true;
    }

    private boolean release(Hashes hashes) {
        bytes -= size(hashes.highs.length);
        return true;
    }

    private static long size(long rows) {
        return FILE_BYTES + rows * ROW_BYTES;
    }

    public synchronized long bytes() {
        return bytes;
    }
}
