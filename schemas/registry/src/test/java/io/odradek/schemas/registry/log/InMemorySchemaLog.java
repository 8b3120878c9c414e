package io.odradek.schemas.registry.log;

import static java.util.Objects.requireNonNullElse;

import io.odradek.common.schemas.LogRecord;
import io.odradek.common.schemas.SchemaLog;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** A {@link SchemaLog} in memory that commits at once, for the tests of this module and its users. Thread-safe by a lock. */
public final class InMemorySchemaLog implements SchemaLog {
    private static final int CHUNK_OFFSETS = 50;

    private final NavigableMap<Long, LogRecord> records = new TreeMap<>();
    private final NavigableSet<Long> batchEnds = new TreeSet<>();
    private CompletableFuture<Void> nextAppend = new CompletableFuture<>();
    private long end;
    private long failoverOffset = -1;
    private int idEpoch;

    /** As if the log had lost the records after its end. */
    public synchronized void setIdEpoch(int epoch) {
        idEpoch = epoch;
    }

    @Override
    public synchronized int idEpoch() {
        return idEpoch;
    }

    /** As if the log were a mirror's copy that is stopped now, without its source. */
    public synchronized void failOver() {
        failoverOffset = end;
    }

    @Override
    public synchronized long failoverOffset() {
        return failoverOffset;
    }

    @Override
    public CompletableFuture<AppendResult> append(long expectedEnd, List<LogRecord> batch) {
        CompletableFuture<Void> waitingReads;
        synchronized (this) {
            if (expectedEnd != end) {
                return CompletableFuture.completedFuture(new AppendResult.Conflict());
            }
            batch.forEach(record -> records.put(end++, record));
            batchEnds.add(end);
            waitingReads = nextAppend;
            nextAppend = new CompletableFuture<>();
        }
        waitingReads.complete(null);
        return CompletableFuture.completedFuture(new AppendResult.Committed());
    }

    @Override
    public CompletableFuture<Long> committedEnd() {
        return CompletableFuture.completedFuture(end());
    }

    @Override
    public synchronized CompletableFuture<Chunk> read(long offset) {
        if (offset >= end) {
            return nextAppend.thenCompose(_ -> read(offset));
        }
        long next = requireNonNullElse(batchEnds.ceiling(offset + CHUNK_OFFSETS), end);
        return CompletableFuture.completedFuture(new Chunk(entries(offset, next), next));
    }

    public synchronized long end() {
        return end;
    }

    /** All records that compaction has left. */
    public List<Entry> entries() {
        return entries(0, Long.MAX_VALUE);
    }

    private synchronized List<Entry> entries(long from, long to) {
        List<Entry> entries = new ArrayList<>();
        records.subMap(from, to).forEach((offset, record) -> entries.add(new Entry(offset, record)));
        return entries;
    }

    /** Keeps only the last record of each key, and removes the tombstones below {@code tombstonesBelow} too. */
    public synchronized void compact(long tombstonesBelow) {
        Set<ByteBuffer> seen = new HashSet<>();
        for (Entry entry : entries().reversed()) {
            boolean superseded = !seen.add(ByteBuffer.wrap(entry.record().key()));
            if (superseded || (entry.record().value() == null && entry.offset() < tombstonesBelow)) {
                records.remove(entry.offset());
            }
        }
    }
}
