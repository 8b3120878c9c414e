package io.odradek.schemas.registry.rules;

import io.odradek.schemas.registry.model.DeletedFilter;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.SubjectVersion;
import io.odradek.schemas.registry.state.StoredVersion;
import io.odradek.schemas.registry.state.VersionTable;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * Finds the versions of a large subject that may have a request's text, so that a registration does not compare it with all
 * of them. The index is built by the requests that use it, because that needs parsing, which loading the log avoids.
 *
 * <p>Thread-safe without a lock: concurrent requests at worst add the same entries twice.
 */
final class TextIndex {
    private static final int SCANNED_VERSIONS_MAX = 32;

    /** Covers the versions up to {@code highestVersion}. */
    private record SubjectIndex(AtomicInteger highestVersion, Map<String, Set<Integer>> versionsByHash) {}

    /** The indexes that are valid during one {@link VersionTable#rewriteEpoch}. */
    private record Generation(long epoch, Map<QualifiedSubject, SubjectIndex> subjects) {}

    private final VersionTable versions;
    private final AtomicReference<Generation> current =
            new AtomicReference<>(new Generation(0, new ConcurrentHashMap<>()));

    TextIndex(VersionTable versions) {
        this.versions = versions;
    }

    /** Includes every version for which {@link Candidate#hasTextOf} holds, the highest first. */
    Stream<StoredVersion> possibleMatches(QualifiedSubject subject, Candidate candidate) {
        if (versions.count(subject) <= SCANNED_VERSIONS_MAX) {
            return versions.newestFirst(subject, DeletedFilter.ALL);
        }
        Map<String, Set<Integer>> versionsByHash = updated(subject, candidate).versionsByHash();
        return candidate
                .hashes()
                .flatMap(hash -> versionsByHash.getOrDefault(hash, Set.of()).stream())
                .distinct()
                .sorted(Comparator.reverseOrder())
                .map(number -> versions.get(new SubjectVersion(subject, number)))
                .filter(Objects::nonNull);
    }

    private SubjectIndex updated(QualifiedSubject subject, Candidate candidate) {
        long epoch = versions.rewriteEpoch();
        SubjectIndex index = current.updateAndGet(
                        known -> known.epoch() >= epoch ? known : new Generation(epoch, new ConcurrentHashMap<>()))
                .subjects()
                .computeIfAbsent(subject, _ -> new SubjectIndex(new AtomicInteger(), new ConcurrentHashMap<>()));
        int covered = index.highestVersion().get();
        for (StoredVersion version : versions.newestFirst(subject, DeletedFilter.ALL)
                .takeWhile(stored -> stored.schema().version() > covered)
                .toList()
                .reversed()) {
            int number = version.schema().version();
            candidate
                    .hashesOf(version)
                    .forEach(hash -> index.versionsByHash().merge(hash, Set.of(number), TextIndex::union));
            index.highestVersion().accumulateAndGet(number, Math::max);
        }
        return index;
    }

    /** Few hashes have several versions, so only those get a mutable set. */
    private static Set<Integer> union(Set<Integer> known, Set<Integer> added) {
        if (known.containsAll(added)) {
            return known;
        }
        Set<Integer> all = known;
        if (known.size() == 1) {
            all = ConcurrentHashMap.newKeySet();
            all.addAll(known);
        }
        all.addAll(added);
        return all;
    }
}
