package io.odradek.http.registry;

import static io.odradek.common.http.Operation.DELETE;
import static io.odradek.common.http.Operation.DESCRIBE;
import static io.odradek.common.http.Operation.READ;
import static io.odradek.http.registry.RegistryAccess.filteredBy;
import static io.odradek.http.registry.RegistryRoute.route;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import io.odradek.http.server.QueryParameters;
import io.odradek.http.server.Reply;
import io.odradek.http.server.Route;
import io.odradek.schemas.registry.SchemaRegistry;
import io.odradek.schemas.registry.model.DeletedFilter;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.SchemaRequest;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code /subjects} and {@code /subjects/S}. */
record SubjectRoutes(SchemaRegistry registry, SubjectAuthorizer authorizer, SchemaRenderer renderer) {
    List<Route> routes() {
        return List.of(
                route(
                        "listSubjects",
                        "GET /subjects",
                        filteredBy(DESCRIBE),
                        this::list,
                        "subjectPrefix",
                        "deleted",
                        "deletedOnly",
                        "subject",
                        "deleted_only",
                        "offset",
                        "limit"),
                authorizer.route(
                        "lookUpSchema",
                        "POST /subjects/{subject}",
                        READ,
                        this::lookUp,
                        "normalize",
                        "deleted",
                        "format"),
                authorizer.route("deleteSubject", "DELETE /subjects/{subject}", DELETE, this::delete, "permanent"),
                authorizer.route(
                        "getLatestWithMetadata",
                        "GET /subjects/{subject}/metadata",
                        READ,
                        this::withMetadata,
                        "key",
                        "value",
                        "deleted",
                        "format"));
    }

    private Reply list(Exchange exchange) {
        QueryParameters query = exchange.query();
        // Confluent's Python client sends the prefix as "subject".
        Optional<String> prefix = query.possiblyEmpty("subjectPrefix").or(() -> query.text("subject"));
        List<String> subjects = registry.subjects(RequestScope.subjectPrefix(exchange, prefix), deletedFilter(query));
        return Paging.page(exchange, exchange.visible(subjects, name -> name), TextNode::valueOf);
    }

    /** Confluent's Python client spells the second parameter with an underscore. */
    static DeletedFilter deletedFilter(QueryParameters query) {
        return DeletedFilter.of(query.flag("deleted"), query.flag("deletedOnly") || query.flag("deleted_only"));
    }

    private Reply lookUp(Exchange exchange, QualifiedSubject subject) throws IOException {
        QueryParameters query = exchange.query();
        JsonNode body = RegistryRoute.jsonBody(exchange);
        RegisteredSchema found = authorizer.searchContexts(exchange, subject, one -> {
            SchemaRequest request = authorizer.readRequest(exchange, one, body);
            return new ReasonFilter(registry, exchange, one.toString(), request)
                    .call(() ->
                            registry.lookUp(one.toString(), request, query.flag("normalize"), query.flag("deleted")));
        });
        return Reply.json(SchemaRenderer.version(exchange, renderer.formatted(exchange, found)));
    }

    private Reply delete(Exchange exchange, QualifiedSubject subject) {
        boolean permanent = exchange.query().flag("permanent");
        List<Integer> deleted = registry.deleteSubject(subject.toString(), permanent);
        RegistryAccess.audit(
                exchange, subject, (permanent ? "permanently deleted" : "deleted") + " versions " + deleted);
        return Reply.jsonArray(deleted, IntNode::valueOf);
    }

    private Reply withMetadata(Exchange exchange, QualifiedSubject subject) {
        QueryParameters query = exchange.query();
        List<String> keys = query.all("key");
        List<String> values = query.all("value");
        if (keys.size() != values.size()) {
            throw new HttpError(400, "The query must have one value parameter for each key parameter.");
        }
        Map<String, String> properties = new HashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            properties.put(keys.get(i), values.get(i));
        }
        RegisteredSchema found = registry.latestWithMetadata(subject.toString(), properties, query.flag("deleted"));
        return Reply.json(SchemaRenderer.version(exchange, renderer.formatted(exchange, found)));
    }
}
