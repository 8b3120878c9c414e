package io.odradek.http.proxy.codec;

import io.odradek.common.http.Operation;
import io.odradek.common.http.Permission;
import io.odradek.http.proxy.client.KafkaErrors;
import io.odradek.http.registry.ReasonFilter;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import io.odradek.schemas.format.MessagePath;
import io.odradek.schemas.format.ParsedSchema;
import io.odradek.schemas.format.SchemaType;
import io.odradek.schemas.registry.SchemaIndex;
import io.odradek.schemas.registry.SchemaRegistry;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.RegistryError;
import io.odradek.schemas.registry.model.RegistryException;
import io.odradek.schemas.registry.model.SchemaContent;
import io.odradek.schemas.registry.model.SchemaRequest;
import io.odradek.schemas.registry.model.Versions;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds or registers the schemas that a produce request names. Using a version needs READ or WRITE on its subject, and
 * adding one needs WRITE. Confined to its request.
 */
public final class SchemaResolver {
    public static final int INVALID_SCHEMA = 42205;

    /** The schema does not exist, or the registry refuses it. */
    public static final int UNUSABLE_SCHEMA = 42207;

    private static final int MAX_REMEMBERED_SCHEMAS = 16;

    private final Map<SchemaSelector, WriterSchema> resolved = new HashMap<>();
    private final Codecs codecs;
    private final Exchange exchange;
    private final String topic;
    private @Nullable HttpError outage;

    SchemaResolver(Codecs codecs, Exchange exchange, String topic) {
        this.codecs = codecs;
        this.exchange = exchange;
        this.topic = topic;
    }

    /** Throws an {@link HttpError} with one of this class's codes, 40301, or 50003 if the registry is unavailable. */
    public WriterSchema resolve(SchemaSelector selector) {
        if (resolved.size() >= MAX_REMEMBERED_SCHEMAS && !resolved.containsKey(selector)) {
            resolved.clear();
        }
        return resolved.computeIfAbsent(selector, this::load);
    }

    private WriterSchema load(SchemaSelector selector) {
        if (outage != null) {
            // Otherwise each record of a batch would wait for the registry's timeout.
            throw outage;
        }
        try {
            SchemaRegistry registry = codecs.registry();
            RegisteredSchema schema = find(registry, selector);
            ParsedSchema parsed = registry.index().parsed(schema);
            if (selector.type() != null && selector.type() != parsed.type()) {
                throw new HttpError(
                        UNUSABLE_SCHEMA,
                        "Schema " + schema.id() + " has type " + EmbeddedFormat.of(parsed.type()) + ", not "
                                + EmbeddedFormat.of(selector.type()) + ".");
            }
            return new WriterSchema(codecs, schema, parsed, selector.part());
        } catch (RegistryException e) {
            if (e.error().httpStatus() >= 500) {
                outage = new HttpError(KafkaErrors.RETRIABLE, "Failed to use the schema registry: " + e.getMessage());
                throw outage;
            }
            boolean invalid = e.error() == RegistryError.INVALID_SCHEMA || e.error() == RegistryError.SCHEMA_TOO_LARGE;
            throw new HttpError(invalid ? INVALID_SCHEMA : UNUSABLE_SCHEMA, String.valueOf(e.getMessage()));
        }
    }

    private RegisteredSchema find(SchemaRegistry registry, SchemaSelector selector) {
        QualifiedSubject named = QualifiedSubject.parse(subject(registry, selector));
        if (named.isContext()) {
            throw new HttpError(400, "The subject must not be empty.");
        }
        boolean writable = requireUse(named.toString());
        Integer id = selector.id();
        SchemaIndex index = registry.index();
        RegisteredSchema known = id != null && index.isLoaded() ? index.find(named, id) : null;
        if (known != null && !known.deleted()) {
            // Like a lookup by id, this needs no leader of _schemas.
            return known;
        }
        String subject = registry.resolveAlias(named.toString());
        if (!subject.equals(named.toString())) {
            writable &= requireUse(subject);
        }
        if (id != null) {
            RegisteredSchema schema = index.find(QualifiedSubject.parse(subject), id);
            if (schema == null || schema.deleted()) {
                throw new HttpError(
                        UNUSABLE_SCHEMA, "Schema " + id + " is not registered under " + HttpError.quote(subject) + ".");
            }
            return schema;
        }
        if (selector.text() == null) {
            return registry.version(subject, Objects.requireNonNullElse(selector.version(), Versions.LATEST), false);
        }
        if (selector.text().isBlank()) {
            throw new HttpError(INVALID_SCHEMA, "The schema is empty.");
        }
        SchemaRequest request = SchemaRequest.of(SchemaContent.of(type(selector).name(), selector.text()));
        try {
            // Unlike a registration, this works in a read-only registry.
            return registry.lookUp(subject, request, false, false);
        } catch (RegistryException e) {
            if (e.error().httpStatus() != 404) {
                throw e;
            }
        }
        if (!writable) {
            exchange.require(Permission.onSubject(Operation.WRITE, named.toString()));
            exchange.require(Permission.onSubject(Operation.WRITE, subject));
        }
        RegisteredSchema registered = new ReasonFilter(registry, exchange, subject, request)
                .call(() -> registry.register(subject, request, false));
        exchange.audit(subject, "registered version " + registered.version() + " with id " + registered.id());
        return registered;
    }

    /** Returns whether the caller may also write the subject. */
    private boolean requireUse(String subject) {
        boolean writable = exchange.isVisible(Permission.onSubject(Operation.WRITE, subject));
        exchange.require(Permission.onSubject(writable ? Operation.WRITE : Operation.READ, subject));
        return writable;
    }

    private String subject(SchemaRegistry registry, SchemaSelector selector) {
        if (selector.subject() != null) {
            return selector.subject();
        }
        String recordName = selector.strategy().needsRecordName()
                ? parseForName(registry, selector).recordName(MessagePath.FIRST).orElse(null)
                : null;
        return selector.strategy()
                .subject(topic, selector.part(), recordName)
                .orElseThrow(() ->
                        new HttpError(400, "The schema has no record name, which " + selector.strategy() + " needs."));
    }

    private ParsedSchema parseForName(SchemaRegistry registry, SchemaSelector selector) {
        if (selector.id() != null) {
            return registry.index().parsed(registry.schemaById(selector.id(), null, this::mayUse));
        }
        if (selector.text() == null) {
            throw new HttpError(400, "The strategy " + selector.strategy() + " needs a schema or a schema_id.");
        }
        return registry.parse(type(selector), selector.text());
    }

    private boolean mayUse(String subject) {
        return exchange.isVisible(Permission.onSubject(Operation.READ, subject))
                || exchange.isVisible(Permission.onSubject(Operation.WRITE, subject));
    }

    private static SchemaType type(SchemaSelector selector) {
        return Objects.requireNonNull(selector.type(), "type");
    }
}
