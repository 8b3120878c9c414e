package io.odradek.schemas.registry.rules;

import com.github.benmanes.caffeine.cache.Cache;
import io.odradek.common.runtime.Caches;
import io.odradek.schemas.format.InvalidSchemaException;
import io.odradek.schemas.format.ParseMode;
import io.odradek.schemas.format.ParsedSchema;
import io.odradek.schemas.format.ResolvedReference;
import io.odradek.schemas.format.SchemaFormat;
import io.odradek.schemas.format.SchemaType;
import io.odradek.schemas.registry.model.ContextId;
import io.odradek.schemas.registry.model.JsonFields;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.RegistryError;
import io.odradek.schemas.registry.model.RegistryException;
import io.odradek.schemas.registry.model.SchemaContent;
import io.odradek.schemas.registry.state.RegistryState;
import io.odradek.schemas.registry.state.VersionTable;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Parses schemas with their references, and caches the stored ones. Thread-safe. */
public final class SchemaParser {
    /** What an entry of the cache weighs besides its texts, so that tiny schemas are bounded too. */
    private static final int ENTRY_CHARS = 500;

    private record Key(ContextId id, UUID guid) {}

    /** A failure is cached too, or each record with that id would cause another attempt. */
    private record Outcome(
            SchemaContent content,
            long referenceEpoch,
            @Nullable ParsedSchema parsed,
            String failure,
            long chars) {}

    private final VersionTable versions;
    private final Function<SchemaType, SchemaFormat> formats;
    private final Cache<Key, Outcome> cache;

    SchemaParser(RegistryState state, Function<SchemaType, SchemaFormat> formats, long cacheCharsMax) {
        this.versions = state.versions();
        this.formats = formats;
        this.cache = Caches.ofWeight(cacheCharsMax, Outcome::chars);
    }

    /** Throws INVALID_SCHEMA if the stored text does not parse, which an imported log can cause. */
    public ParsedSchema stored(RegisteredSchema schema) {
        Outcome outcome = current(schema);
        return unwrap(schema, outcome != null ? outcome : load(new Key(schema.contextId(), schema.guid()), schema));
    }

    /** Like {@link #stored}, but null if the schema would have to be parsed. */
    public @Nullable ParsedSchema cached(RegisteredSchema schema) {
        Outcome outcome = current(schema);
        return outcome == null ? null : unwrap(schema, outcome);
    }

    private @Nullable Outcome current(RegisteredSchema schema) {
        Outcome outcome = cache.getIfPresent(new Key(schema.contextId(), schema.guid()));
        return outcome == null || !outcome.content().equals(schema.content()) || isOutdated(outcome) ? null : outcome;
    }

    private static ParsedSchema unwrap(RegisteredSchema schema, Outcome outcome) {
        if (outcome.parsed() == null) {
            throw new RegistryException(
                    RegistryError.INVALID_SCHEMA,
                    "The stored schema with id " + schema.id() + " cannot be used. " + outcome.failure());
        }
        return outcome.parsed();
    }

    private boolean isOutdated(Outcome outcome) {
        return !outcome.content().references().isEmpty() && outcome.referenceEpoch() != versions.referenceEpoch();
    }

    private Outcome load(Key key, RegisteredSchema schema) {
        SchemaContent content = schema.content();
        long epoch = versions.referenceEpoch();
        long chars = ENTRY_CHARS + (long) content.text().length();
        Outcome outcome;
        try {
            List<ResolvedReference> references = resolve(schema.subject(), content);
            long referencedChars = references.stream()
                    .mapToLong(reference -> reference.text().length())
                    .sum();
            outcome = new Outcome(
                    content, epoch, parse(content, references, ParseMode.STORED), "", chars + referencedChars);
        } catch (RegistryException e) {
            outcome = new Outcome(content, epoch, null, String.valueOf(e.getMessage()), chars);
        }
        cache.put(key, outcome);
        return outcome;
    }

    List<ResolvedReference> resolve(QualifiedSubject subject, SchemaContent content) {
        return ReferenceResolver.resolve(versions, subject, content.references());
    }

    ParsedSchema parse(SchemaContent content, List<ResolvedReference> references, ParseMode mode) {
        SchemaType type = JsonFields.constant(
                SchemaType.class, content.schemaType(), RegistryError.INVALID_SCHEMA, "schema type");
        try {
            return formats.apply(type).parse(content.text(), references, mode);
        } catch (InvalidSchemaException e) {
            String reason = String.valueOf(e.getMessage());
            throw e.isTooLarge() ? new RegistryException(RegistryError.SCHEMA_TOO_LARGE, reason) : invalid(reason);
        }
    }

    static RegistryException invalid(String reason) {
        return new RegistryException(RegistryError.INVALID_SCHEMA, "Invalid schema: " + reason);
    }
}
