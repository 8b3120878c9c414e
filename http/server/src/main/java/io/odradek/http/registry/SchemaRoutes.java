package io.odradek.http.registry;

import static io.odradek.common.http.Operation.DESCRIBE;
import static io.odradek.common.http.Operation.READ;
import static io.odradek.http.registry.RegistryAccess.AUTHENTICATED;
import static io.odradek.http.registry.RegistryAccess.filteredBy;
import static io.odradek.http.registry.RegistryRoute.route;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.odradek.common.http.Permission;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import io.odradek.http.server.Json;
import io.odradek.http.server.QueryParameters;
import io.odradek.http.server.Reply;
import io.odradek.http.server.Route;
import io.odradek.schemas.registry.SchemaRegistry;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.RegistryException;
import io.odradek.schemas.registry.model.RuleSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code /schemas} and the paths below it. An id or a GUID is readable through any subject that has it. */
record SchemaRoutes(SchemaRegistry registry, SchemaRenderer renderer) {
    List<Route> routes() {
        return List.of(
                route(
                        "listSchemas",
                        "GET /schemas",
                        filteredBy(READ),
                        this::list,
                        "subjectPrefix",
                        "latestOnly",
                        "deleted",
                        "aliases",
                        "ruleType",
                        "resourceType",
                        "associationType",
                        "lifecycle",
                        "offset",
                        "limit"),
                route("listSchemaTypes", "GET /schemas/types", AUTHENTICATED, this::types),
                route(
                        "getSchemaById",
                        "GET /schemas/ids/{id}",
                        filteredBy(READ),
                        this::byId,
                        "subject",
                        "format",
                        "referenceFormat",
                        "findTags",
                        "fetchMaxId"),
                route(
                        "getSchemaTextById",
                        "GET /schemas/ids/{id}/schema",
                        filteredBy(READ),
                        this::textById,
                        "subject",
                        "format"),
                route(
                        "listSubjectsById",
                        "GET /schemas/ids/{id}/subjects",
                        filteredBy(DESCRIBE),
                        this::subjectsById,
                        "subject",
                        "deleted",
                        "offset",
                        "limit"),
                route(
                        "listVersionsById",
                        "GET /schemas/ids/{id}/versions",
                        filteredBy(DESCRIBE),
                        this::versionsById,
                        "subject",
                        "deleted",
                        "offset",
                        "limit"),
                route("getSchemaByGuid", "GET /schemas/guids/{guid}", filteredBy(READ), this::byGuid, "format"),
                route(
                        "listIdsByGuid",
                        "GET /schemas/guids/{guid}/ids",
                        filteredBy(READ),
                        this::idsByGuid,
                        "offset",
                        "limit"));
    }

    private Reply list(Exchange exchange) {
        QueryParameters query = exchange.query();
        RegistryRoute.refuse(exchange, "resourceType", "associationType", "lifecycle");
        String prefix = RequestScope.subjectPrefix(exchange, query.possiblyEmpty("subjectPrefix"));
        Predicate<String> readable = exchange.visible();
        Map<QualifiedSubject, List<String>> aliases = new HashMap<>();
        if (query.flag("aliases")) {
            registry.aliases(prefix)
                    .forEach((target, names) -> aliases.put(
                            target,
                            names.stream()
                                    .map(QualifiedSubject::toString)
                                    .filter(readable)
                                    .toList()));
        }
        Function<RegisteredSchema, List<String>> aliasesOf =
                schema -> aliases.getOrDefault(schema.subject(), List.of());
        Optional<String> ruleType = query.text("ruleType");
        // An alias can lead to a subject without the prefix.
        List<RegisteredSchema> schemas =
                registry
                        .schemas(aliases.isEmpty() ? prefix : null, query.flag("deleted"), query.flag("latestOnly"))
                        .stream()
                        .filter(schema -> schema.subject().hasPrefix(prefix)
                                || !aliasesOf.apply(schema).isEmpty())
                        .filter(schema -> ruleType.isEmpty() || hasRule(schema, ruleType.get()))
                        .toList();
        return Paging.page(exchange, visible(exchange, schemas), schema -> {
            ObjectNode json = SchemaRenderer.version(exchange, schema);
            aliasesOf
                    .apply(schema)
                    .forEach(alias -> json.withArrayProperty("aliases").add(alias));
            return json;
        });
    }

    private static boolean hasRule(RegisteredSchema schema, String type) {
        RuleSet rules = schema.content().ruleSet();
        return rules != null && rules.allRules().stream().anyMatch(rule -> type.equals(rule.type()));
    }

    private Reply types(Exchange exchange) {
        return Reply.jsonArray(registry.schemaTypes(), TextNode::valueOf);
    }

    private Reply byId(Exchange exchange) {
        RegisteredSchema schema = findById(exchange);
        ObjectNode json = renderer.detailed(exchange, schema, SchemaRenderer::byId);
        if (SchemaRenderer.needsIdRepeated(exchange)) {
            json.put("id", schema.id());
        }
        if (exchange.query().flag("fetchMaxId")) {
            json.put("maxId", registry.maxId(schema.subject().contextScope().toString()));
        }
        return Reply.json(json);
    }

    private Reply textById(Exchange exchange) {
        return Reply.text(
                renderer.formatted(exchange, findById(exchange)).content().text());
    }

    private Reply subjectsById(Exchange exchange) {
        Stream<String> subjects = versionsWithId(exchange)
                .map(schema -> schema.subject().toString())
                .distinct();
        return Paging.page(exchange, subjects, TextNode::valueOf);
    }

    private Reply versionsById(Exchange exchange) {
        return Paging.page(exchange, versionsWithId(exchange), SchemaRenderer::address);
    }

    private Reply byGuid(Exchange exchange) {
        RegisteredSchema schema = find(exchange, readable -> registry.schemaByGuid(exchange.path("guid"), readable));
        return Reply.json(SchemaRenderer.byId(exchange, renderer.formatted(exchange, schema)));
    }

    private Reply idsByGuid(Exchange exchange) {
        return Paging.page(
                exchange,
                registry.idsByGuid(exchange.path("guid"), exchange.visible()).stream(),
                id -> Json.object().put("context", id.context()).put("id", id.id()));
    }

    private RegisteredSchema findById(Exchange exchange) {
        return find(
                exchange, readable -> registry.schemaById(id(exchange), RequestScope.subjectHint(exchange), readable));
    }

    /**
     * Audits the lookup as a read of one of the schema's subjects. A schema that exists but is unreadable is a denial,
     * so that a missing ACL does not look like a lost schema. The error does not name the subject.
     */
    private RegisteredSchema find(Exchange exchange, Function<Predicate<String>, RegisteredSchema> lookup) {
        Predicate<String> visible = exchange.visible();
        AtomicReference<@Nullable String> hidden = new AtomicReference<>();
        RegisteredSchema schema;
        try {
            schema = lookup.apply(subject -> {
                boolean readable = visible.test(subject);
                if (!readable) {
                    hidden.compareAndSet(null, subject);
                }
                return readable;
            });
        } catch (RegistryException e) {
            String subject = hidden.get();
            if (subject != null && !exchange.authorize(Permission.onSubject(READ, subject))) {
                throw new HttpError(
                        HttpError.FORBIDDEN,
                        exchange.caller().principal()
                                + " is not authorized for READ on any subject that has this schema.");
            }
            throw e;
        }
        exchange.require(RegistryAccess.permission(READ, schema.subject()));
        return schema;
    }

    private Stream<RegisteredSchema> versionsWithId(Exchange exchange) {
        boolean deleted = exchange.query().flag("deleted");
        return visible(exchange, registry.versionsById(id(exchange), RequestScope.subjectHint(exchange), deleted));
    }

    private static Stream<RegisteredSchema> visible(Exchange exchange, List<RegisteredSchema> schemas) {
        return exchange.visible(schemas, schema -> schema.subject().toString());
    }

    private static int id(Exchange exchange) {
        String id = exchange.path("id");
        try {
            return Integer.parseInt(id.strip());
        } catch (NumberFormatException e) {
            throw new HttpError(404, "A schema id is a 32-bit integer, not " + HttpError.quote(id) + ".");
        }
    }
}
