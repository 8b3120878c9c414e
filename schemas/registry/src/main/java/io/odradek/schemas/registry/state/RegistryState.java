package io.odradek.schemas.registry.state;

import io.odradek.common.schemas.LogRecord;
import io.odradek.schemas.registry.model.DeletedFilter;
import io.odradek.schemas.registry.model.Mode;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegistryConfig;
import io.odradek.schemas.registry.model.RegistryStats;
import io.odradek.schemas.registry.model.SubjectVersion;
import io.odradek.schemas.registry.record.RecordKey;
import io.odradek.schemas.registry.record.RecordWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The registry as the records of {@code _schemas} up to {@link #nextOffset} describe it. Only {@link RecordApplier} changes
 * it, on one thread. Other threads read without a lock, so a list that they build may contain part of a concurrent change.
 */
public final class RegistryState {
    private final VersionTable versions = new VersionTable();
    private final ScopeTable<RegistryConfig> configs = new ScopeTable<>();
    private final ScopeTable<Mode> modes = new ScopeTable<>();

    final NavigableMap<String, HighestId> highestIds = new ConcurrentSkipListMap<>();

    /** The values of the {@link RecordKey.HighestId} records. */
    final Map<String, RecordedId> recordedHighestIds = new ConcurrentHashMap<>();

    final Set<String> declaredContexts = ConcurrentHashMap.newKeySet();

    /** The tombstones for the keys that other registries have spelled differently, in the order of the log. */
    final Map<RecordKey, List<LogRecord>> foreignTombstones = new ConcurrentHashMap<>();

    /** Versions whose records could not be read. Reusing such a number would let compaction destroy the record. */
    final NavigableSet<SubjectVersion> unreadableVersions = new ConcurrentSkipListSet<>();

    /** Versions that a CLEAR_SUBJECT record has removed, whose own records are still in the log. */
    final NavigableSet<SubjectVersion> clearedVersions = new ConcurrentSkipListSet<>();

    final AtomicLong skippedRecords = new AtomicLong();

    /** The estimated heap of the collections above, which only hold names. */
    final AtomicLong nameBytes = new AtomicLong();

    volatile long nextOffset;

    /** @param offset of the first record that had it */
    record HighestId(int id, long offset) {
        static final HighestId NONE = new HighestId(0, -1);
    }

    record RecordedId(int id, int epoch) {
        static final RecordedId NONE = new RecordedId(0, 0);
    }

    public long nextOffset() {
        return nextOffset;
    }

    public VersionTable versions() {
        return versions;
    }

    public ScopeTable<RegistryConfig> configs() {
        return configs;
    }

    public ScopeTable<Mode> modes() {
        return modes;
    }

    /** The highest id that the context has ever assigned; 0 if none. */
    public int highestId(String context) {
        return highestIds.getOrDefault(context, HighestId.NONE).id;
    }

    /** Whether the context has assigned no id at or after {@code offset}. */
    public boolean hasNoIdSince(String context, long offset) {
        return highestIds.getOrDefault(context, HighestId.NONE).offset < offset;
    }

    /** The contexts that have ever assigned an id. */
    public Set<String> contextsWithIds() {
        return Collections.unmodifiableSet(highestIds.keySet());
    }

    /** Whether a {@link RecordKey.HighestId} record has the context's highest id. */
    public boolean isHighestIdRecorded(String context) {
        return recordedHighestIds.getOrDefault(context, RecordedId.NONE).id >= highestId(context);
    }

    /** The log's id epoch when the context last assigned an id. */
    public int idEpoch(String context) {
        return recordedHighestIds.getOrDefault(context, RecordedId.NONE).epoch;
    }

    /** Whether the context has a CONTEXT record. */
    public boolean isDeclared(String context) {
        return declaredContexts.contains(context);
    }

    public boolean hasVersions(String context) {
        return versions.subjects(new QualifiedSubject(context, "")).findAny().isPresent();
    }

    public List<String> contexts() {
        Set<String> contexts = new TreeSet<>(declaredContexts);
        contexts.add(QualifiedSubject.DEFAULT_CONTEXT);
        highestIds.keySet().stream().filter(this::hasVersions).forEach(contexts::add);
        return List.copyOf(contexts);
    }

    /** The highest version number that the subject has a record for; 0 if none. */
    public int highestVersion(QualifiedSubject subject) {
        int stored = versions.latest(subject, DeletedFilter.ALL)
                .map(latest -> latest.schema().version())
                .orElse(0);
        SubjectVersion unreadable = unreadableVersions.floor(new SubjectVersion(subject, Integer.MAX_VALUE));
        return unreadable != null && unreadable.subject().equals(subject)
                ? Math.max(stored, unreadable.version())
                : stored;
    }

    public List<SubjectVersion> clearedVersions(QualifiedSubject subject) {
        return List.copyOf(clearedVersions.subSet(
                new SubjectVersion(subject, 0), true, new SubjectVersion(subject, Integer.MAX_VALUE), true));
    }

    /** The tombstones that remove the key from the log, in all its spellings. */
    public List<LogRecord> tombstones(RecordKey key) {
        List<LogRecord> tombstones = new ArrayList<>(foreignTombstones.getOrDefault(key, List.of()));
        tombstones.add(RecordWriter.tombstone(key));
        return tombstones;
    }

    /** The estimated heap of the whole state. */
    public long heapBytes() {
        return totalBytes() + nameBytes.get();
    }

    /** The estimated heap of the versions, configs and modes. */
    private long totalBytes() {
        return versions.sizeBytes() + configs.totalBytes() + modes.totalBytes();
    }

    public RegistryStats stats() {
        return new RegistryStats(
                nextOffset,
                versions.subjectCount(),
                versions.count(),
                totalBytes(),
                skippedRecords.get(),
                versions.ambiguousIdCount());
    }
}
