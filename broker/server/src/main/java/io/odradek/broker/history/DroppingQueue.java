package io.odradek.broker.history;

import java.util.ArrayDeque;
import java.util.List;
import java.util.function.ToIntFunction;

/** A queue of bounded weight that drops its oldest elements instead of blocking. Thread-safe. */
final class DroppingQueue<T> {
    /** @param dropped how many elements before {@code elements} were dropped */
    record Drained<T>(long dropped, List<T> elements) {}

    private final ArrayDeque<T> elements = new ArrayDeque<>();
    private final ToIntFunction<T> weigher;
    private final int weightMax;
    private long weight;
    private long dropped;

    /** @param weightMax may be exceeded by a single element */
    DroppingQueue(ToIntFunction<T> weigher, int weightMax) {
        this.weigher = weigher;
        this.weightMax = weightMax;
    }

    synchronized void add(T element) {
        elements.add(element);
        weight += weigher.applyAsInt(element);
        while (weight > weightMax && elements.size() > 1) {
            weight -= weigher.applyAsInt(elements.remove());
            dropped++;
        }
    }

    synchronized Drained<T> drain() {
        var drained = new Drained<>(dropped, List.copyOf(elements));
        elements.clear();
        weight = 0;
        dropped = 0;
        return drained;
    }
}
