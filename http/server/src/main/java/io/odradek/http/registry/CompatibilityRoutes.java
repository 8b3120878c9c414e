package io.odradek.http.registry;

import static io.odradek.common.http.Operation.READ;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.Json;
import io.odradek.http.server.Reply;
import io.odradek.http.server.Route;
import io.odradek.schemas.registry.SchemaRegistry;
import io.odradek.schemas.registry.model.ModelJson;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegistryError;
import io.odradek.schemas.registry.model.RegistryException;
import io.odradek.schemas.registry.model.SchemaRequest;
import io.odradek.schemas.registry.model.TagChanges;
import io.odradek.schemas.registry.model.Versions;
import java.io.IOException;
import java.util.List;

/** {@code /compatibility}. The reasons describe the stored schemas, so a check needs READ. */
record CompatibilityRoutes(SchemaRegistry registry, SubjectAuthorizer authorizer) {
    private static final String VERSIONS = "POST /compatibility/subjects/{subject}/versions";

    List<Route> routes() {
        return List.of(
                authorizer.route("checkCompatibility", VERSIONS, READ, this::check, "verbose", "normalize"),
                authorizer.route(
                        "checkCompatibilityWithVersion",
                        VERSIONS + "/{version}",
                        READ,
                        this::check,
                        "verbose",
                        "normalize"));
    }

    private Reply check(Exchange exchange, QualifiedSubject subject) throws IOException {
        boolean verbose = exchange.query().flag("verbose");
        ObjectNode body = RegistryRoute.jsonBody(exchange);
        var _ = ModelJson.readRequest(body); // A malformed request is no incompatibility.
        var _ = TagChanges.read(body);
        List<String> reasons;
        try {
            SchemaRequest request = authorizer.readRequest(exchange, subject, body);
            reasons = new ReasonFilter(registry, exchange, subject.toString(), request)
                    .incompatibilities(() -> reasons(exchange, subject.toString(), request));
        } catch (RegistryException e) {
            // Build plug-ins print the messages, and expect an invalid schema to be among them.
            if (!verbose || e.error() != RegistryError.INVALID_SCHEMA) {
                throw e;
            }
            reasons = List.of(String.valueOf(e.getMessage()));
        }
        ObjectNode json = Json.object().put("is_compatible", reasons.isEmpty());
        if (verbose) {
            reasons.forEach(json.putArray("messages")::add);
        }
        return Reply.json(json);
    }

    private List<String> reasons(Exchange exchange, String subject, SchemaRequest request) {
        boolean normalize = exchange.query().flag("normalize");
        return exchange.optionalPath("version")
                .map(version -> registry.checkCompatibility(subject, Versions.parse(version), request, normalize))
                .orElseGet(() -> registry.checkCompatibility(subject, request, normalize));
    }
}
