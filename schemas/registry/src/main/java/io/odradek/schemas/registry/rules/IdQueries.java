package io.odradek.schemas.registry.rules;

import io.odradek.schemas.registry.model.ContextId;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.RegistryError;
import io.odradek.schemas.registry.model.RegistryException;
import io.odradek.schemas.registry.model.SchemaContent;
import io.odradek.schemas.registry.state.RegistryState;
import io.odradek.schemas.registry.state.StoredVersion;
import io.odradek.schemas.registry.state.VersionTable;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The queries by id and by GUID. Their cost does not depend on the number of schemas. */
public final class IdQueries {
    private static final Pattern GUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private final RegistryState state;
    private final VersionTable versions;

    public IdQueries(RegistryState state) {
        this.state = state;
        this.versions = state.versions();
    }

    public static UUID parseGuid(String text) {
        if (!GUID.matcher(text.strip()).matches()) {
            throw new RegistryException(
                    RegistryError.SCHEMA_NOT_FOUND, "Schema not found: a GUID is written like a UUID");
        }
        return UUID.fromString(text.strip());
    }

    /** Whether a live version has the id, in the hint's context and, if the hint names one, in its subject. */
    public boolean isLive(int id, QualifiedSubject hint) {
        ContextId key = new ContextId(hint.context(), id);
        return hint.isContext() ? versions.liveById().contains(key) : versions.findLive(hint, id) != null;
    }

    public boolean isLive(UUID guid) {
        return versions.liveByGuid().contains(guid);
    }

    public RegisteredSchema byId(int id, QualifiedSubject hint, Predicate<String> readable) {
        StoredVersion usual = hint.isContext() ? null : versions.findLive(hint, id);
        if (usual != null && !versions.isAmbiguous(usual.schema().contextId()) && readable.test(hint.toString())) {
            return usual.schema();
        }
        QualifiedSubject located = locate(id, hint);
        ContextId key = new ContextId(located.context(), id);
        Collection<StoredVersion> inSubject =
                located.isContext() ? List.of() : versions.byId().get(key, located);
        Collection<StoredVersion> all = versions.byId().get(key);
        Predicate<StoredVersion> meant = _ -> true;
        if (versions.isAmbiguous(key)) {
            // The subject decides if it has the id; otherwise the last record does, as in the registry that wrote the
            // log.
            Optional<SchemaContent> content = (inSubject.isEmpty() ? all : inSubject)
                    .stream()
                            .max(Comparator.comparingLong(StoredVersion::offset))
                            .map(StoredVersion::content);
            meant = version -> content.equals(Optional.of(version.content()));
        }
        Collection<StoredVersion> liveInSubject =
                inSubject.isEmpty() ? List.of() : versions.liveById().get(key, located);
        return firstReadable(
                        List.of(liveInSubject, inSubject, versions.liveById().get(key), all), meant, readable)
                .orElseThrow(() -> notFound(id));
    }

    public List<RegisteredSchema> versionsById(int id, QualifiedSubject hint, boolean deleted) {
        Collection<StoredVersion> all =
                versions.byId().get(new ContextId(locate(id, hint).context(), id));
        if (all.isEmpty()) {
            throw notFound(id);
        }
        return all.stream()
                .filter(version -> deleted || version.isLive())
                .map(StoredVersion::schema)
                .toList();
    }

    public RegisteredSchema byGuid(UUID guid, Predicate<String> readable) {
        return firstReadable(
                        List.of(
                                versions.liveByGuid().get(guid),
                                versions.byGuid().get(guid)),
                        _ -> true,
                        readable)
                .orElseThrow(() -> notFound(guid));
    }

    public List<ContextId> idsByGuid(UUID guid, Predicate<String> readable) {
        List<ContextId> ids = versions.byGuid().get(guid).stream()
                .map(StoredVersion::schema)
                .filter(schema -> readable.test(schema.subject().toString()))
                .map(RegisteredSchema::contextId)
                .distinct()
                .sorted()
                .toList();
        if (ids.isEmpty()) {
            throw notFound(guid);
        }
        return ids;
    }

    /** A consumer of a mirrored topic sends the plain subject, although its schemas were imported into a context. */
    private QualifiedSubject locate(int id, QualifiedSubject hint) {
        if (hint.isContext() || !hint.inDefaultContext() || has(hint, id)) {
            return hint;
        }
        return state.contextsWithIds().stream()
                .map(context -> new QualifiedSubject(context, hint.name()))
                .filter(subject -> has(subject, id))
                .findFirst()
                .orElse(hint);
    }

    private boolean has(QualifiedSubject subject, int id) {
        return !versions.byId()
                .get(new ContextId(subject.context(), id), subject)
                .isEmpty();
    }

    /** The first version of the first group that has one. */
    private static Optional<RegisteredSchema> firstReadable(
            List<Collection<StoredVersion>> groups, Predicate<StoredVersion> meant, Predicate<String> readable) {
        for (Collection<StoredVersion> group : groups) {
            for (StoredVersion version : group) {
                if (meant.test(version)
                        && readable.test(version.schema().subject().toString())) {
                    return Optional.of(version.schema());
                }
            }
        }
        return Optional.empty();
    }

    private static RegistryException notFound(Object idOrGuid) {
        return new RegistryException(RegistryError.SCHEMA_NOT_FOUND, "Schema " + idOrGuid + " not found");
    }
}
