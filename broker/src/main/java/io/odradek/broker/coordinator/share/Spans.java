package io.odradek.broker.coordinator.share;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A value for some offsets. Neighbours with equal values are kept as one {@link Span}, so its memory follows the
 * changes from offset to offset and not their number. Confined to its owner.
 */
public final class Spans<V> {
    private final NavigableMap<Long, Span<V>> byFirst = new TreeMap<>();
    private long offsets;

    /** No offset beyond it has had a value: what comes in order needs no search. */
    private long highest = Long.MIN_VALUE;

    /** In place of what these offsets had. */
    public void put(long first, long last, V value) {
        boolean behindAll = first > highest;
        remove(first, last);
        offsets += last - first + 1;
        Map.@Nullable Entry<Long, Span<V>> before = behindAll ? byFirst.lastEntry() : byFirst.lowerEntry(first);
        boolean goesOn = before != null
                && before.getValue().last() == first - 1
                && before.getValue().value().equals(value);
        long from = before != null && goesOn ? before.getKey() : first;
        @Nullable Span<V> after = behindAll ? null : byFirst.get(last + 1);
        long to = last;
        if (after != null && after.value().equals(value)) {
            byFirst.remove(after.first());
            to = after.last();
        }
        byFirst.put(from, new Span<>(from, to, value));
        highest = Math.max(highest, last);
    }

    public void remove(long first, long last) {
        for (Span<V> span = from(first); span != null && span.first() <= last; span = from(first)) {
            byFirst.remove(span.first());
            offsets -= Math.min(span.last(), last) - Math.max(span.first(), first) + 1;
            if (span.first() < first) {
                byFirst.put(span.first(), new Span<>(span.first(), first - 1, span.value()));
            }
            if (span.last() > last) {
                byFirst.put(last + 1, new Span<>(last + 1, span.last(), span.value()));
            }
        }
    }

    public void removeBelow(long offset) {
        if (firstOr(offset) < offset) {
            remove(firstOr(offset), offset - 1);
        }
    }

    /** The span that has {@code offset}, or else the next one; null if there is none. */
    public @Nullable Span<V> from(long offset) {
        if (offset > highest) {
            return null;
        }
        Map.@Nullable Entry<Long, Span<V>> at = byFirst.floorEntry(offset);
        if (at == null || at.getValue().last() < offset) {
            at = byFirst.higherEntry(offset);
        }
        return at == null ? null : at.getValue();
    }

    /** A copy of what there is from {@code first} to {@code last}, cut to that. */
    public List<Span<V>> within(long first, long last) {
        List<Span<V>> found = new ArrayList<>();
        for (Span<V> span = from(first); span != null && span.first() <= last; span = from(span.last() + 1)) {
            found.add(new Span<>(Math.max(span.first(), first), Math.min(span.last(), last), span.value()));
        }
        return found;
    }

    /** A copy, in order. */
    public List<Span<V>> all() {
        return List.copyOf(byFirst.values());
    }

    /** The lowest offset that has a value, or {@code otherwise} if that is lower. */
    public long firstOr(long otherwise) {
        return byFirst.isEmpty() ? otherwise : Math.min(otherwise, byFirst.firstKey());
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
