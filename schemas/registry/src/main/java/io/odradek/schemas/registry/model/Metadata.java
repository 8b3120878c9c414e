package io.odradek.schemas.registry.model;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of a schema. All collections are sorted, because the GUID depends on their order.
 *
 * @param tags the tags of each path in the schema
 * @param sensitive the names of properties that must be encrypted. Only those from an earlier log have values.
 */
public record Metadata(
        SortedMap<String, SortedSet<String>> tags, SortedMap<String, String> properties, SortedSet<String> sensitive) {
    public static final Metadata EMPTY = ofProperties(Map.of());

    public Metadata {
        SortedMap<String, SortedSet<String>> copy = new TreeMap<>();
        tags.forEach((path, names) -> copy.put(path, Collections.unmodifiableSortedSet(new TreeSet<>(names))));
        tags = Collections.unmodifiableSortedMap(copy);
        properties = Collections.unmodifiableSortedMap(new TreeMap<>(properties));
        sensitive = Collections.unmodifiableSortedSet(new TreeSet<>(sensitive));
    }

    public static Metadata ofProperties(Map<String, String> properties) {
        return new Metadata(new TreeMap<>(), new TreeMap<>(properties), new TreeSet<>());
    }

    /** Both together; {@code upper} wins where they have the same path or property. */
    public static @Nullable Metadata merge(@Nullable Metadata lower, @Nullable Metadata upper) {
        if (lower == null || upper == null) {
            return lower == null ? upper : lower;
        }
        SortedMap<String, SortedSet<String>> tags = new TreeMap<>(lower.tags);
        tags.putAll(upper.tags);
        SortedMap<String, String> properties = new TreeMap<>(lower.properties);
        properties.putAll(upper.properties);
        SortedSet<String> sensitive = new TreeSet<>(lower.sensitive);
        sensitive.addAll(upper.sensitive);
        return new Metadata(tags, properties, sensitive);
    }

    public Metadata withProperty(String name, String value) {
        SortedMap<String, String> changed = new TreeMap<>(properties);
        changed.put(name, value);
        return new Metadata(tags, changed, sensitive);
    }
}
