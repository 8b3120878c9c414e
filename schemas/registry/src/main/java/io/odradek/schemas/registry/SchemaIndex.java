package io.odradek.schemas.registry;

import io.odradek.schemas.format.ParsedSchema;
import io.odradek.schemas.registry.model.ContextId;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.rules.RegistryRules;
import io.odradek.schemas.registry.rules.SchemaParser;
import io.odradek.schemas.registry.rules.Scopes;
import io.odradek.schemas.registry.runtime.ParsingBudget;
import io.odradek.schemas.registry.state.RegistryState;
import io.odradek.schemas.registry.state.StoredVersion;
import io.odradek.schemas.registry.state.VersionTable;
import io.odradek.schemas.registry.store.SchemaStore;
import java.util.Collection;
import java.util.Iterator;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The queries for validating records. Thread-safe. They read this node's state without a lock and never wait for the log,
 * so a miss is final only after {@link #catchUp}.
 */
public final class SchemaIndex {
    private final VersionTable versions;
    private final SchemaParser parser;
    private final Scopes scopes;
    private final SchemaStore store;
    private final RegistryRules rules;
    private final ParsingBudget budget;

    SchemaIndex(RegistryState state, RegistryRules rules, SchemaStore store, ParsingBudget budget) {
        this.rules = rules;
        this.budget = budget;
        this.versions = state.versions();
        this.parser = rules.parser();
        this.scopes = rules.scopes();
        this.store = store;
    }

    /** Whether this node has caught up with the log at least once. Before that, even a hit may be long outdated. */
    public boolean isLoaded() {
        return store.isLoaded();
    }

    /**
     * Completes once this node has every schema that was registered before the call, or fails with a {@link
     * RegistryException}. Concurrent calls share one request. Callbacks run on the store's thread and must not block.
     */
    public CompletableFuture<Void> catchUp() {
        return store.catchUp().copy();
    }

    /** The subject that this one's alias names, or else the subject itself. The other queries do not follow aliases. */
    public QualifiedSubject resolveAlias(QualifiedSubject subject) {
        return scopes.resolveAlias(subject);
    }

    /** The subject's version with this id, or null. It is a soft-deleted one only if no live one has the id. */
    public @Nullable RegisteredSchema find(QualifiedSubject subject, int id) {
        StoredVersion live = versions.findLive(subject, id);
        return live != null ? live.schema() : first(versions.byId().get(new ContextId(subject.context(), id), subject));
    }

    /** The subject's version with this GUID, or null. It is a soft-deleted one only if no live one has the GUID. */
    public @Nullable RegisteredSchema find(QualifiedSubject subject, UUID guid) {
        RegisteredSchema live = first(versions.liveByGuid().get(guid, subject));
        return live != null ? live : first(versions.byGuid().get(guid, subject));
    }

    /** Some version with this id, or null. Strategies that derive the subject from the record's name start here. */
    public @Nullable RegisteredSchema findInAnySubject(ContextId id) {
        RegisteredSchema live = first(versions.liveById().get(id));
        return live != null ? live : first(versions.byId().get(id));
    }

    /** Some version with this GUID, in any context, or null. */
    public @Nullable RegisteredSchema findInAnySubject(UUID guid) {
        RegisteredSchema live = first(versions.liveByGuid().get(guid));
        return live != null ? live : first(versions.byGuid().get(guid));
    }

    /**
     * The parsed schema. On a cache miss it waits for the {@link ParsingBudget} and parses on the caller's thread, so
     * this is not for event loops.
     *
     * @throws RegistryException INVALID_SCHEMA if an imported text does not parse, or one of its references is missing;
     *     an error with status 500, which is retriable, if the budget stays exhausted
     */
    public ParsedSchema parsed(RegisteredSchema schema) {
        ParsedSchema cached = parser.cached(schema);
        return cached != null
                ? cached
                : budget.withMemory(
                        rules.parsedChars(schema.subject(), schema.content()),
                        () -> budget.withProcessor(() -> parser.stored(schema)));
    }

    private static @Nullable RegisteredSchema first(Collection<StoredVersion> candidates) {
        Iterator<StoredVersion> iterator = candidates.iterator();
        return iterator.hasNext() ? iterator.next().schema() : null;
    }
}
