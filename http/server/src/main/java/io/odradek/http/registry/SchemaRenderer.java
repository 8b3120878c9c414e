package io.odradek.http.registry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.Json;
import io.odradek.schemas.registry.SchemaRegistry;
import io.odradek.schemas.registry.model.ModelJson;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.SchemaContent;
import io.odradek.schemas.registry.model.SchemaReference;
import io.odradek.schemas.registry.model.TagChanges;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Builds the response bodies that contain a schema.
 *
 * <p>Confluent 8 added {@code guid}, {@code ts}, {@code deleted} and other fields, and Confluent's older Java clients fail
 * on any field that they do not know. So a client that uses {@code HttpURLConnection}, as they do, gets the additions
 * only if it sends {@value #ACCEPTS_UNKNOWN}, as the current ones do. Other clients get them unless that header is false.
 */
record SchemaRenderer(SchemaRegistry registry, SubjectAuthorizer authorizer) {
    static final String ACCEPTS_UNKNOWN = "Confluent-Accept-Unknown-Properties";

    /** The schema with its text in the requested {@code format}. */
    RegisteredSchema formatted(Exchange exchange, RegisteredSchema schema) {
        return formatted(exchange, schema, "");
    }

    RegisteredSchema formatted(Exchange exchange, RegisteredSchema schema, String defaultFormat) {
        String format = exchange.query().text("format").orElse(defaultFormat).strip();
        if (format.isEmpty()) {
            return schema;
        }
        // Other formats may include the referenced schemas.
        if (!format.equalsIgnoreCase("serialized")) {
            authorizer.requireAllReferences(exchange, schema);
        }
        String text = registry.text(schema, format);
        exchange.reserveForResponse(2L * text.length());
        return schema.withContent(schema.content().withText(text));
    }

    /** Renders a stored schema as {@code format}, {@code referenceFormat} and {@code findTags} ask. */
    ObjectNode detailed(
            Exchange exchange, RegisteredSchema schema, BiFunction<Exchange, RegisteredSchema, ObjectNode> render) {
        ObjectNode json = render.apply(exchange, withReferenceFormat(exchange, formatted(exchange, schema)));
        Set<String> wanted = new HashSet<>(exchange.query().all("findTags"));
        wanted.remove("");
        if (!wanted.isEmpty()) {
            registry.tags(schema).byEntity().forEach((entity, tags) -> {
                if (tags.stream().anyMatch(tag -> wanted.contains("*") || wanted.contains(tag))) {
                    json.withArrayProperty("schemaTags").add(TagChanges.write(entity, tags));
                }
            });
        }
        return json;
    }

    private static RegisteredSchema withReferenceFormat(Exchange exchange, RegisteredSchema schema) {
        if (!exchange.query().text("referenceFormat").equals(Optional.of("qualified"))) {
            return schema;
        }
        return schema.withContent(schema.content()
                .withReferences(schema.content().references().stream()
                        .map(one -> new SchemaReference(
                                one.name(),
                                one.target(schema.subject()).subject().toString(),
                                one.version()))
                        .toList()));
    }

    static ObjectNode version(Exchange exchange, RegisteredSchema schema) {
        ObjectNode json = address(schema).put("id", schema.id());
        return acceptsUnknownFields(exchange) ? extended(schema, json) : ModelJson.writeContent(schema.content(), json);
    }

    static ObjectNode byId(Exchange exchange, RegisteredSchema schema) {
        return acceptsUnknownFields(exchange)
                ? extended(schema, address(schema))
                : ModelJson.writeContent(schema.content(), Json.object());
    }

    /**
     * Confluent's Python client caches the response to a lookup by id as the subject's version, and later writes records with
     * the id that it finds there. Others must not get the id: they pass the response on to a registration.
     */
    static boolean needsIdRepeated(Exchange exchange) {
        return exchange.header("Confluent-Client-Version").orElse("").startsWith("python/");
    }

    /** A client that uses metadata or rules needs them back, because the subject's config may have added to them. */
    static ObjectNode registration(Exchange exchange, RegisteredSchema schema) {
        ObjectNode json = Json.object().put("id", schema.id());
        SchemaContent content = schema.content();
        if (acceptsUnknownFields(exchange)) {
            return withGuid(schema, json.put("version", schema.version()));
        }
        return content.metadata() == null && content.ruleSet() == null
                ? json
                : ModelJson.writeContent(content, json.put("version", schema.version()));
    }

    static ObjectNode address(RegisteredSchema schema) {
        return Json.object().put("subject", schema.subject().toString()).put("version", schema.version());
    }

    private static ObjectNode extended(RegisteredSchema schema, ObjectNode json) {
        withGuid(schema, json);
        if (schema.timestampMs() > 0) {
            json.put("ts", schema.timestampMs());
        }
        return json.put("deleted", schema.deleted());
    }

    private static ObjectNode withGuid(RegisteredSchema schema, ObjectNode json) {
        json.put("guid", schema.guid().toString())
                .put("schemaType", schema.content().schemaType());
        return ModelJson.writeContent(schema.content(), json);
    }

    private static boolean acceptsUnknownFields(Exchange exchange) {
        return exchange.header(ACCEPTS_UNKNOWN)
                .map(Boolean::parseBoolean)
                .orElseGet(() -> !exchange.header("User-Agent").orElse("").startsWith("Java/"));
    }
}
