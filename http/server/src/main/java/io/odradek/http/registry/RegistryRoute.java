package io.odradek.http.registry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.odradek.common.http.Operation;
import io.odradek.http.server.Access;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import io.odradek.http.server.Json;
import io.odradek.http.server.Route;
import io.odradek.schemas.registry.model.RegistryError;
import io.odradek.schemas.registry.model.RegistryException;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Creates routes with the registry's media types and error codes. */
final class RegistryRoute {
    static final List<String> PRODUCED = List.of(
            "application/vnd.schemaregistry.v1+json", "application/vnd.schemaregistry+json", "application/json");
    static final List<String> CONSUMED = Stream.concat(PRODUCED.stream(), Stream.of("application/octet-stream"))
            .toList();

    private static final Set<Operation> CHANGES = Set.of(Operation.WRITE, Operation.DELETE, Operation.ALTER_CONFIGS);

    private RegistryRoute() {}

    /** {@code endpoint} is a method and a path, such as {@code GET /subjects}. */
    static Route route(String name, String endpoint, Access access, Route.Handler handler, String... query) {
        String[] parts = endpoint.split(" ", 2);
        boolean hasBody = parts[0].equals("POST") || parts[0].equals("PUT");
        return Route.of(name, parts[0], parts[1], access)
                .query(query)
                .consumes(hasBody ? CONSUMED : List.of())
                .produces(PRODUCED)
                .to(exchange -> {
                    try {
                        return handler.handle(exchange);
                    } catch (RegistryException e) {
                        if (isOutage(e)
                                && access instanceof Access.Required required
                                && CHANGES.contains(required.operation())) {
                            RegistryAccess.audit(
                                    exchange, RequestScope.subject(exchange), "failed, but may have been applied");
                        }
                        throw new HttpError(e.error().code(), String.valueOf(e.getMessage()));
                    }
                });
    }

    /** Whether the store failed or timed out, rather than the request being wrong. */
    static boolean isOutage(RegistryException e) {
        return e.error().code() >= 50000;
    }

    /** For the parameters of Confluent's API that are not implemented. */
    static void refuse(Exchange exchange, String... parameters) {
        for (String name : parameters) {
            if (exchange.query().all(name).stream().anyMatch(value -> !value.isEmpty())) {
                throw new HttpError(
                        RegistryError.OPERATION_NOT_PERMITTED.code(),
                        "The query parameter " + name + " is not supported.");
            }
        }
    }

    static ObjectNode jsonBody(Exchange exchange) throws IOException {
        return Json.parseObject(exchange.body().text());
    }
}
