package io.odradek.log.partition;

import java.util.AbstractSet;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/** An insertion-ordered set of a few elements, which takes no space for them while it is empty. Not thread-safe. */
final class SmallSet<T> extends AbstractSet<T> {
    private List<T> elements = List.of();

    @Override
    public boolean add(T element) {
        if (elements.contains(element)) {
            return false;
        }
        elements = Stream.concat(elements.stream(), Stream.of(element)).toList();
        return true;
    }

    @Override
    public void clear() {
        elements = List.of();
    }

    /** Does not support removal. */
    @Override
    public Iterator<T> iterator() {
        return elements.iterator();
    }

    @Override
    public int size() {
        return elements.size();
    }
}
