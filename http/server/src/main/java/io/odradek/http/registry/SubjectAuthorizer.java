package io.odradek.http.registry;

import com.fasterxml.jackson.databind.JsonNode;
import io.odradek.common.http.Operation;
import io.odradek.common.http.Permission;
import io.odradek.http.server.Access;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import io.odradek.http.server.Reply;
import io.odradek.http.server.Route;
import io.odradek.schemas.registry.SchemaRegistry;
import io.odradek.schemas.registry.model.ModelJson;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegisteredSchema;
import io.odradek.schemas.registry.model.RegistryException;
import io.odradek.schemas.registry.model.SchemaReference;
import io.odradek.schemas.registry.model.SchemaRequest;
import io.odradek.schemas.registry.model.SubjectVersion;
import io.odradek.schemas.registry.model.TagChanges;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Authorizes the subjects that a request reaches without naming them in its path: through an alias or a reference. */
record SubjectAuthorizer(SchemaRegistry registry) {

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

    /**
     * Runs a query for the subject, and if that finds nothing, for the readable subjects of that name in other contexts.
     * A consumer of a mirrored topic knows the plain name, although its schemas were imported into a context.
     */
    <T> T searchContexts(Exchange exchange, QualifiedSubject subject, Function<QualifiedSubject, T> query) {
        try {
            return query.apply(subject);
        } catch (RegistryException missing) {
            for (QualifiedSubject other : missing.error().code() / 100 == 404
                    ? registry.namesakes(subject.toString())
                    : List.<QualifiedSubject>of()) {
                Permission read = RegistryAccess.permission(Operation.READ, other);
                try {
                    if (exchange.isVisible(read)) {
                        T found = query.apply(other);
                        exchange.require(read);
                        return found;
                    }
                } catch (RegistryException e) {
                    if (RegistryRoute.isOutage(e)) {
                        throw e;
                    }
                } catch (HttpError e) {
                    // The caller may not read that context's references.
                    if (e.code() != HttpError.FORBIDDEN) {
                        throw e;
                    }
                }
            }
            throw missing;
        }
    }

    SchemaRequest readRequest(Exchange exchange, QualifiedSubject subject) throws IOException {
        return readRequest(exchange, subject, RegistryRoute.jsonBody(exchange));
    }

    /** Reads the body's schema, and tags it. The caller must be able to read what it refers to or copies from. */
    SchemaRequest readRequest(Exchange exchange, QualifiedSubject subject, JsonNode body) {
        SchemaRequest request = ModelJson.readRequest(body);
        TagChanges tags = TagChanges.read(body);
        if (tags.propagate() || request.content().text().isBlank()) {
            // The request takes the latest version's tags or text, and the response shows them.
            exchange.require(RegistryAccess.permission(Operation.READ, subject));
        }
        request.content().references().stream()
                .map(reference -> reference.target(subject).subject())
                .distinct()
                .forEach(target -> exchange.require(RegistryAccess.permission(Operation.READ, target)));
        return new ReasonFilter(registry, exchange, subject.toString(), request)
                .call(() -> registry.withTags(subject.toString(), request, tags));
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
