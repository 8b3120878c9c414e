package io.odradek.schemas.http.registry;

import io.odradek.common.schemas.access.Operation;
import io.odradek.schemas.http.server.Access;
import io.odradek.schemas.http.server.Exchange;
import io.odradek.schemas.http.server.Reply;
import io.odradek.schemas.http.server.Route;
import io.odradek.schemas.registry.SchemaRegistry;
import io.odradek.schemas.registry.model.ModelJson;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.SchemaReference;
import io.odradek.schemas.registry.model.SchemaRequest;
import io.odradek.schemas.registry.model.SubjectVersion;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Authorizes the subjects that a request reaches without naming them in its path: through an alias or a reference. */
final class SubjectAuthorizer {
    private final SchemaRegistry registry;

    SubjectAuthorizer(SchemaRegistry registry) {
        this.registry = registry;
    }

    /** A handler for the subject that the path, and then its alias, leads to. */
    @FunctionalInterface
    interface SubjectHandler {
        Reply handle(Exchange exchange, QualifiedSubject subject) throws IOException;
    }

    /** A route that needs the operation on the path's subject, and also on the target of its alias. */
    Route route(String name, String endpoint, Operation operation, SubjectHandler handler, String... query) {
        return route(name, endpoint, RegistryAccess.requires(operation), handler, query);
    }

    Route route(String name, String endpoint, Access.Required access, SubjectHandler handler, String... query) {
        Route.Handler followingAlias = exchange -> {
            QualifiedSubject named = RequestScope.subject(exchange);
            QualifiedSubject target = QualifiedSubject.parse(registry.resolveAlias(named.toString()));
            if (!target.equals(named)) {
                exchange.require(RegistryAccess.permission(access.operation(), target));
            }
            return handler.handle(exchange, target);
        };
        return RegistryRoute.route(name, endpoint, access, followingAlias, query);
    }

    /** Reads the body's schema. The caller must be able to read what it refers to. */
    SchemaRequest readRequest(Exchange exchange, QualifiedSubject subject) throws IOException {
        SchemaRequest request = ModelJson.readRequest(RegistryRoute.jsonBody(exchange));
        request.content().references().stream()
                .map(reference -> reference.target(subject).subject())
                .distinct()
                .forEach(target -> exchange.require(RegistryAccess.permission(Operation.READ, target)));
        return request;
    }

    /** Requires READ on everything that a stored schema refers to, directly or not. */
    void requireAllReferences(Exchange exchange, RegisteredSchema schema) {
        Set<SubjectVersion> seen = new HashSet<>();
        Deque<RegisteredSchema> pending = new ArrayDeque<>(List.of(schema));
        while (!pending.isEmpty()) {
            RegisteredSchema referrer = pending.remove();
            for (SchemaReference reference : referrer.content().references()) {
                SubjectVersion target = reference.target(referrer.subject());
                if (seen.add(target)) {
                    exchange.require(RegistryAccess.permission(Operation.READ, target.subject()));
                    pending.add(registry.version(target.subject().toString(), target.version(), true));
                }
            }
        }
    }
}
