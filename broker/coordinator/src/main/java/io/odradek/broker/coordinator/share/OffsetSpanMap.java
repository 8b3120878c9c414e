package io.odradek.broker.coordinator.share;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Maps offsets to values. Adjacent offsets with equal values are stored as one {@link OffsetSpan}, so memory grows with
 * the number of runs, not of offsets. Confined to its owner.
 */
public final class OffsetSpanMap<V> {
    private final NavigableMap<Long, OffsetSpan<V>> byFirst = new TreeMap<>();
    private long offsets;

    /** The highest offset that ever had a value, so that appends in order need no search. */
    private long highest = Long.MIN_VALUE;

    /** Replaces any previous values of these offsets. */
    public void put(long first, long last, V value) {
        boolean afterAll = first > highest;
        remove(first, last);
        offsets += last - first + 1;
        Map.@Nullable Entry<Long, OffsetSpan<V>> before = afterAll ? byFirst.lastEntry() : byFirst.lowerEntry(first);
        boolean extendsPrevious = before != null
                && before.getValue().last() == first - 1
                && before.getValue().value().equals(value);
        long from = before != null && extendsPrevious ? before.getKey() : first;
        @Nullable OffsetSpan<V> after = afterAll ? null : byFirst.get(last + 1);
        long to = last;
        if (after != null && after.value().equals(value)) {
            byFirst.remove(after.first());
            to = after.last();
        }
        byFirst.put(from, new OffsetSpan<>(from, to, value));
        highest = Math.max(highest, last);
    }

    public void remove(long first, long last) {
        for (OffsetSpan<V> span = from(first); span != null && span.first() <= last; span = from(first)) {
            byFirst.remove(span.first());
            offsets -= Math.min(span.last(), last) - Math.max(span.first(), first) + 1;
            if (span.first() < first) {
                byFirst.put(span.first(), new OffsetSpan<>(span.first(), first - 1, span.value()));
            }
            if (span.last() > last) {
                byFirst.put(last + 1, new OffsetSpan<>(last + 1, span.last(), span.value()));
            }
        }
    }

    public void removeBelow(long offset) {
        if (firstOr(offset) < offset) {
            remove(firstOr(offset), offset - 1);
        }
    }

    /** The span that contains {@code offset}, or else the next one; null if there is none. */
    public @Nullable OffsetSpan<V> from(long offset) {
        if (offset > highest) {
            return null;
        }
        Map.@Nullable Entry<Long, OffsetSpan<V>> at = byFirst.floorEntry(offset);
        if (at == null || at.getValue().last() < offset) {
            at = byFirst.higherEntry(offset);
        }
        return at == null ? null : at.getValue();
    }

    /** A copy of the spans from {@code first} to {@code last}, clipped to that range. */
    public List<OffsetSpan<V>> within(long first, long last) {
        List<OffsetSpan<V>> found = new ArrayList<>();
        for (OffsetSpan<V> span = from(first); span != null && span.first() <= last; span = from(span.last() + 1)) {
            found.add(new OffsetSpan<>(Math.max(span.first(), first), Math.min(span.last(), last), span.value()));
        }
        return found;
    }

    /** A copy, in order. */
    public List<OffsetSpan<V>> all() {
        return List.copyOf(byFirst.values());
    }

    /** The lowest offset that has a value, or {@code fallback} if that is lower. */
    public long firstOr(long fallback) {
        return byFirst.isEmpty() ? fallback : Math.min(fallback, byFirst.firstKey());
    }

    /** How many offsets have a value. */
    public long offsets() {
        return offsets;
    }

    public int spans() {
        return byFirst.size();
    }

    public boolean isEmpty() {
        return byFirst.isEmpty();
    }

    public void clear() {
        byFirst.clear();
        offsets = 0;
    }
}
