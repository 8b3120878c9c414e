package io.odradek.sim;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Adds up the objects that are reachable from a root, in a node's layout: compact headers and compressed references. It
 * needs no garbage collection, so the result is always the same. The JDK's classes are closed to reflection, and are
 * estimated from their public state.
 */
final class RetainedSize {
    private static final int HEADER = 8;
    private static final int ARRAY_HEADER = 12;
    private static final int REFERENCE = 4;

    /** A hash table has between 1.3 and 2.7 slots per entry. */
    private static final int SLOT = 2 * REFERENCE;

    private static final Map<Class<?>, Integer> WIDTHS =
            Map.of(long.class, 8, double.class, 8, short.class, 2, char.class, 2, byte.class, 1, boolean.class, 1);

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Object> pending = new ArrayDeque<>();
    private final Predicate<Object> excluded;

    private RetainedSize(Predicate<Object> excluded) {
        this.excluded = excluded;
    }

    /** Returns the bytes by class name. {@code excluded} objects are neither counted nor followed. */
    static SortedMap<String, Long> byClass(Object root, Predicate<Object> excluded) throws IllegalAccessException {
        var walk = new RetainedSize(excluded);
        SortedMap<String, Long> bytes = new TreeMap<>();
        walk.reach(root);
        while (!walk.pending.isEmpty()) {
            Object next = walk.pending.remove();
            bytes.merge(
                    next.getClass().isHidden() ? "lambda" : next.getClass().getSimpleName(),
                    walk.visit(next),
                    Long::sum);
        }
        return bytes;
    }

    private void reach(@Nullable Object object) {
        if (object != null && !excluded.test(object) && seen.add(object)) {
            pending.add(object);
        }
    }

    private long visit(Object object) throws IllegalAccessException {
        if (object.getClass().isArray()) {
            if (object instanceof Object[] elements) {
                for (Object element : elements) {
                    reach(element);
                }
            }
            return array(Array.getLength(object), width(object.getClass().componentType()));
        }
        return fields(object) + (object.getClass().getModule().isNamed() ? contents(object) : 0);
    }

    private long fields(Object object) throws IllegalAccessException {
        long bytes = HEADER;
        for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    bytes += width(field.getType());
                    if (!field.getType().isPrimitive() && !type.getModule().isNamed() && field.trySetAccessible()) {
                        reach(field.get(object));
                    }
                }
            }
        }
        return aligned(bytes);
    }

    /** What an object of the JDK holds beyond its own fields. */
    private long contents(Object object) {
        return switch (object) {
            case String text -> array(text.length(), 1);
            case Path path -> array(path.toString().length(), 1) + array(path.getNameCount(), 4);
            case Optional<?> optional -> {
                reach(optional.orElse(null));
                yield 0;
            }
            case Map<?, ?> map -> {
                map.keySet().forEach(this::reach);
                map.values().forEach(this::reach);
                yield map.size() * (map instanceof LinkedHashMap || map instanceof SortedMap ? 32L + SLOT : 24L + SLOT);
            }
            case Set<?> set -> {
                set.forEach(this::reach);
                yield 48
                        + set.size()
                                * (set instanceof LinkedHashSet || set instanceof SortedSet ? 32L + SLOT : 24L + SLOT);
            }
            case Collection<?> elements -> {
                elements.forEach(this::reach);
                yield elements.isEmpty() ? 0 : array(elements.size(), REFERENCE);
            }
            default -> 0;
        };
    }

    private static int width(Class<?> type) {
        return WIDTHS.getOrDefault(type, REFERENCE);
    }

    private static long array(int length, int width) {
        return aligned(ARRAY_HEADER + (long) length * width);
    }

    private static long aligned(long bytes) {
        return (bytes + 7) / 8 * 8;
    }
}
