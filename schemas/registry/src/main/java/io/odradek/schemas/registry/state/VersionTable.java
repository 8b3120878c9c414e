package io.odradek.schemas.registry.state;

import io.odradek.schemas.registry.model.ContextId;
import io.odradek.schemas.registry.model.DeletedFilter;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.SchemaContent;
import io.odradek.schemas.registry.model.SubjectVersion;
import io.odradek.schemas.registry.record.Guids;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All versions, with their indexes. One thread writes, and reads take no lock. */
public final class VersionTable {
    private static final int SCANNED_VERSIONS_MAX = 16;

    private final VersionIndex<QualifiedSubject> bySubject = new VersionIndex<>();
    private final VersionIndex<ContextId> byId = new VersionIndex<>();
    private final VersionIndex<UUID> byGuid = new VersionIndex<>();
    private final VersionIndex<QualifiedSubject> liveBySubject = new VersionIndex<>();
    private final VersionIndex<ContextId> liveById = new VersionIndex<>();
    private final VersionIndex<UUID> liveByGuid = new VersionIndex<>();
    private final VersionIndex<SubjectVersion> byReference = new VersionIndex<>();
    private final NavigableSet<QualifiedSubject> subjects = new ConcurrentSkipListSet<>();
    private final Set<ContextId> ambiguousIds = ConcurrentHashMap.newKeySet();
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicLong sizeBytes = new AtomicLong();
    private final AtomicLong referenceEpoch = new AtomicLong();
    private final AtomicLong rewriteEpoch = new AtomicLong();

    VersionTable() {}

    public @Nullable StoredVersion get(SubjectVersion version) {
        return bySubject.find(version.subject(), version);
    }

    /** The subject's versions, the highest first. */
    public Stream<StoredVersion> newestFirst(QualifiedSubject subject, DeletedFilter filter) {
        return (filter == DeletedFilter.LIVE ? liveBySubject : bySubject)
                .get(subject, subject).stream().filter(version -> filter.accepts(!version.isLive()));
    }

    public Optional<StoredVersion> latest(QualifiedSubject subject, DeletedFilter filter) {
        return newestFirst(subject, filter).findFirst();
    }

    /** The subject's highest live version with this id, or null. */
    public @Nullable StoredVersion findLive(QualifiedSubject subject, int id) {
        ContextId key = new ContextId(subject.context(), id);
        // Searching the sorted subjects of a popular id costs a cache miss in each step.
        boolean scanSubject = liveById.get(key).size() > SCANNED_VERSIONS_MAX
                && liveBySubject.get(subject).size() <= SCANNED_VERSIONS_MAX;
        for (StoredVersion version : scanSubject ? liveBySubject.get(subject, subject) : liveById.get(key, subject)) {
            if (version.schema().id() == id) {
                return version;
            }
        }
        return null;
    }

    /** The subjects whose names start with the prefix's name, in the prefix's context. */
    public Stream<QualifiedSubject> subjects(QualifiedSubject prefix) {
        return subjects.tailSet(prefix).stream()
                .takeWhile(subject -> subject.context().equals(prefix.context())
                        && subject.name().startsWith(prefix.name()));
    }

    public Stream<QualifiedSubject> allSubjects() {
        return subjects.stream();
    }

    /** The subjects that a config or mode of this scope applies to. */
    public Stream<QualifiedSubject> subjectsInScope(QualifiedSubject scope) {
        if (scope.equals(QualifiedSubject.GLOBAL)) {
            return allSubjects();
        }
        return scope.isContext() ? subjects(scope) : Stream.of(scope).filter(bySubject::contains);
    }

    public VersionIndex<ContextId> byId() {
        return byId;
    }

    /** Has each version under its GUID, and under the hash of its content if its record states another GUID. */
    public VersionIndex<UUID> byGuid() {
        return byGuid;
    }

    /** Spares a lookup the soft-deleted versions of an id that many subjects have had. */
    public VersionIndex<ContextId> liveById() {
        return liveById;
    }

    public VersionIndex<UUID> liveByGuid() {
        return liveByGuid;
    }

    /** The versions that refer to a version. */
    public VersionIndex<SubjectVersion> byReference() {
        return byReference;
    }

    /** Whether an imported log has given this id to more than one schema. */
    public boolean isAmbiguous(ContextId id) {
        return ambiguousIds.contains(id);
    }

    /**
     * Grows when parsed schemas with references may be outdated: a version has changed while others refer to it, or one
     * with references is gone, so that an import could bring it back with other texts behind them.
     */
    public long referenceEpoch() {
        return referenceEpoch.get();
    }

    /** Grows after each change of a subject's contents other than a new highest version. A soft delete is none. */
    public long rewriteEpoch() {
        return rewriteEpoch.get();
    }

    public int count() {
        return count.get();
    }

    public int count(QualifiedSubject subject) {
        return bySubject.get(subject).size();
    }

    int subjectCount() {
        return bySubject.keyCount();
    }

    int ambiguousIdCount() {
        return ambiguousIds.size();
    }

    long sizeBytes() {
        return sizeBytes.get();
    }

    void put(RegisteredSchema schema, long offset, int recordBytes) {
        StoredVersion replaced = get(schema.subjectVersion());
        SchemaContent shared = byId.get(schema.contextId()).stream()
                .findFirst()
                .map(StoredVersion::content)
                .orElse(schema.content());
        boolean sameAsOthers = shared.equals(schema.content());
        if (!sameAsOthers) {
            ambiguousIds.add(schema.contextId());
        }
        // The versions of one id share one copy of the text.
        StoredVersion version =
                new StoredVersion(sameAsOthers ? schema.withContent(shared) : schema, offset, recordBytes);
        byId.put(schema.contextId(), version);
        List<UUID> guids = guids(schema);
        guids.forEach(guid -> byGuid.put(guid, version));
        schema.content()
                .references()
                .forEach(reference -> byReference.put(reference.target(schema.subject()), version));
        bySubject.put(schema.subject(), version);
        if (version.isLive()) {
            liveById.put(schema.contextId(), version);
            guids.forEach(guid -> liveByGuid.put(guid, version));
            liveBySubject.put(schema.subject(), version);
        }
        subjects.add(schema.subject());
        count.incrementAndGet();
        sizeBytes.addAndGet(recordBytes);
        if (replaced != null) {
            unlink(replaced);
        }
        if (replaced == null || !replaced.content().equals(schema.content())) {
            onContentChanged(schema.subjectVersion(), replaced);
        }
    }

    void remove(SubjectVersion address) {
        StoredVersion version = get(address);
        if (version != null) {
            unlink(version);
            onContentChanged(address, version);
        }
    }

    private void unlink(StoredVersion version) {
        RegisteredSchema schema = version.schema();
        List<UUID> guids = guids(schema);
        liveBySubject.remove(schema.subject(), version);
        liveById.remove(schema.contextId(), version);
        guids.forEach(guid -> liveByGuid.remove(guid, version));
        bySubject.remove(schema.subject(), version);
        if (!bySubject.contains(schema.subject())) {
            subjects.remove(schema.subject());
        }
        byId.remove(schema.contextId(), version);
        guids.forEach(guid -> byGuid.remove(guid, version));
        schema.content()
                .references()
                .forEach(reference -> byReference.remove(reference.target(schema.subject()), version));
        count.decrementAndGet();
        sizeBytes.addAndGet(-version.sizeBytes());
        if (isAmbiguous(schema.contextId())
                && byId.get(schema.contextId()).stream()
                                .map(StoredVersion::content)
                                .distinct()
                                .limit(2)
                                .count()
                        < 2) {
            ambiguousIds.remove(schema.contextId());
        }
    }

    private void onContentChanged(SubjectVersion address, @Nullable StoredVersion before) {
        if (byReference.contains(address)
                || (before != null && !before.content().references().isEmpty())) {
            referenceEpoch.incrementAndGet();
        }
        if (before != null
                || latest(address.subject(), DeletedFilter.ALL)
                        .filter(highest -> highest.schema().version() > address.version())
                        .isPresent()) {
            rewriteEpoch.incrementAndGet();
        }
    }

    private static List<UUID> guids(RegisteredSchema schema) {
        UUID hash = Guids.of(schema.content());
        return hash.equals(schema.guid()) ? List.of(hash) : List.of(schema.guid(), hash);
    }
}
