package io.odradek.broker.replica.rules;

import java.util.ArrayList;
import java.util.List;

/** An in-memory log of numbers that loses its unflushed tail in a crash. */
public final class SimLog implements ReplicaLog {
    private long start;

    public record Entry(int epoch, long value) {}

    private final List<Entry> entries = new ArrayList<>();
    private long flushed;

    public List<Entry> entries() {
        return entries;
    }

    public Entry at(long offset) {
        return entries.get((int) offset);
    }

    public void append(int epoch, long value) {
        entries.add(new Entry(epoch, value));
    }

    public void append(List<Entry> more) {
        entries.addAll(more);
    }

    public List<Entry> read(long from, long limit) {
        return List.copyOf(entries.subList((int) from, (int) limit));
    }

    public void flushedTo(long offset) {
        flushed = Math.max(flushed, Math.min(offset, entries.size()));
    }

    public void truncateTo(long offset) {
        while (entries.size() > offset) {
            entries.removeLast();
        }
        flushed = Math.min(flushed, offset);
    }

    /** Simulates a power failure in which {@code kept} of the unflushed entries happen to survive. */
    public void crash(int kept) {
        truncateTo(Math.min(entries.size(), flushed + kept));
        flushed = entries.size();
    }

    @Override
    public long logStartOffset() {
        return start;
    }

    void deleteBefore(long offset) {
        start = offset;
    }

    @Override
    public long logEndOffset() {
        return entries.size();
    }

    @Override
    public long flushedOffset() {
        return flushed;
    }

    @Override
    public int latestEpoch() {
        return entries.isEmpty() ? -1 : entries.getLast().epoch();
    }

    @Override
    public EpochEnd endOffsetForEpoch(int epoch) {
        int found = -1;
        long end = 0;
        for (int i = 0; i < entries.size() && entries.get(i).epoch() <= epoch; i++) {
            found = entries.get(i).epoch();
            end = i + 1L;
        }
        return new EpochEnd(found, end);
    }
}
