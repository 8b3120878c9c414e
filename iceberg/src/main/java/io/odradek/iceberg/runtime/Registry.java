package io.odradek.iceberg.runtime;

import com.github.benmanes.caffeine.cache.Cache;
import io.odradek.common.runtime.Caches;
import io.odradek.common.schemas.client.SchemaVersion;
import io.odradek.iceberg.row.SchemaLookup;
import io.odradek.schemas.client.RestSchemaClient;
import io.odradek.schemas.format.ParsedSchema;
import io.odradek.schemas.format.framing.SchemaId;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

/** The schema registry as a worker uses it. Thread-safe. */
final class Registry implements SchemaLookup {
    /** Beyond it, a batch of records reads its subject's versions again. */
    private static final int SUBJECTS_MAX = 10_000;

    private final RestSchemaClient client;
    private final Predicate<String> allowsForeignSchemas;

    /** By subject, of which each table has one. */
    private final Cache<String, Set<SchemaId>> ids = Caches.ofSize(SUBJECTS_MAX);

    Registry(RestSchemaClient client, Predicate<String> allowsForeignSchemas) {
        this.client = client;
        this.allowsForeignSchemas = allowsForeignSchemas;
    }

    @Override
    public ParsedSchema byId(SchemaId id, String subject) {
        return client.parsed(id, subject);
    }

    @Override
    public ParsedSchema latest(String subject) {
        return client.parsedLatest(subject);
    }

    @Override
    public void forgetFailures() {
        client.forgetFailures();
    }

    @Override
    public boolean allowsForeignSchemas(String topic) {
        return allowsForeignSchemas.test(topic);
    }

    @Override
    public Set<SchemaId> knownIds(String subject) {
        return Objects.requireNonNullElse(ids.getIfPresent(subject), Set.of());
    }

    @Override
    public Set<SchemaId> currentIds(String subject) {
        Set<SchemaId> found = new HashSet<>();
        for (int number : client.versions(subject, true)) {
            SchemaVersion version = client.version(subject, number);
            found.add(new SchemaId.Numeric(version.id()));
            if (version.guid() != null) {
                found.add(new SchemaId.Guid(UUID.fromString(version.guid())));
            }
        }
        ids.put(subject, found);
        return found;
    }
}
