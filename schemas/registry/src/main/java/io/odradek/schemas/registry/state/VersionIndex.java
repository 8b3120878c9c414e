package io.odradek.schemas.registry.state;

import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.SubjectVersion;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the versions that share a key, such as an id. One thread writes. Reads take no lock, and their results may reflect
 * later changes.
 */
public final class VersionIndex<K> {
    /** The versions of a key. Most keys have one, which is stored without a map, to save memory and cache misses. */
    sealed interface Entry permits StoredVersion, Several {}

    /** Has at least two versions, because {@link HeapEstimate} does not allow for a map per version. */
    private record Several(NavigableMap<SubjectVersion, StoredVersion> sorted) implements Entry {}

    private final Map<K, Entry> entries = new ConcurrentHashMap<>();

    VersionIndex() {}

    /** Sorted by context, subject and version. */
    public Collection<StoredVersion> get(K key) {
        return switch (entries.get(key)) {
            case null -> List.of();
            case StoredVersion only -> List.of(only);
            case Several(var sorted) -> sorted.values();
        };
    }

    /** The versions of one subject, the highest first. */
    public Collection<StoredVersion> get(K key, QualifiedSubject subject) {
        return switch (entries.get(key)) {
            case null -> List.of();
            case StoredVersion only -> only.schema().subject().equals(subject) ? List.of(only) : List.of();
            case Several(var sorted) ->
                sorted.subMap(
                                new SubjectVersion(subject, 0),
                                true,
                                new SubjectVersion(subject, Integer.MAX_VALUE),
                                true)
                        .descendingMap()
                        .values();
        };
    }

    public boolean contains(K key) {
        return entries.containsKey(key);
    }

    @Nullable
    StoredVersion find(K key, SubjectVersion address) {
        return switch (entries.get(key)) {
            case null -> null;
            case StoredVersion only -> address(only).equals(address) ? only : null;
            case Several(var sorted) -> sorted.get(address);
        };
    }

    int keyCount() {
        return entries.size();
    }

    /** Adds the version, or replaces it without a moment in which readers miss it. */
    void put(K key, StoredVersion version) {
        switch (entries.get(key)) {
            case null -> entries.put(key, version);
            case StoredVersion only when address(only).equals(address(version)) -> entries.put(key, version);
            case StoredVersion other ->
                entries.put(
                        key,
                        new Several(
                                new ConcurrentSkipListMap<>(Map.of(address(other), other, address(version), version))));
            case Several(var sorted) -> sorted.put(address(version), version);
        }
    }

    /** Removes the version, unless {@link #put} has replaced it. */
    void remove(K key, StoredVersion version) {
        if (!(entries.get(key) instanceof Several(var sorted))) {
            entries.remove(key, version);
        } else if (sorted.remove(address(version), version) && sorted.size() == 1) {
            entries.put(key, sorted.firstEntry().getValue());
        }
    }

    private static SubjectVersion address(StoredVersion version) {
        return version.schema().subjectVersion();
    }
}
