package io.odradek.http.registry;

import static io.odradek.common.http.Operation.DELETE;
import static io.odradek.common.http.Operation.DESCRIBE;
import static io.odradek.http.registry.RegistryAccess.filteredBy;
import static io.odradek.http.registry.RegistryAccess.requires;
import static io.odradek.http.registry.RegistryRoute.route;

import com.fasterxml.jackson.databind.node.TextNode;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.Reply;
import io.odradek.http.server.Route;
import io.odradek.schemas.registry.SchemaRegistry;
import io.odradek.schemas.registry.model.DeletedFilter;
import io.odradek.schemas.registry.model.QualifiedSubject;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** {@code /contexts} and {@code /contexts/C}. */
record ContextRoutes(SchemaRegistry registry) {
    List<Route> routes() {
        return List.of(
                route(
                        "listContexts",
                        "GET /contexts",
                        filteredBy(DESCRIBE),
                        this::list,
                        "contextPrefix",
                        "offset",
                        "limit"),
                route("deleteContext", "DELETE " + RegistryApi.CONTEXT_PREFIX, requires(DELETE), this::delete));
    }

    private Reply list(Exchange exchange) {
        Predicate<String> visible = exchange.visible();
        String prefix = exchange.query().text("contextPrefix").orElse("");
        List<String> contexts = registry.contexts().stream()
                .filter(context -> context.startsWith(prefix))
                .toList();
        Set<String> shown = new HashSet<>(Set.of(QualifiedSubject.DEFAULT_CONTEXT));
        contexts.stream()
                .filter(context -> !context.equals(QualifiedSubject.DEFAULT_CONTEXT))
                .filter(context -> visible.test(new QualifiedSubject(context, "").toString()))
                .forEach(shown::add);
        if (!shown.containsAll(contexts)) {
            // A context is also visible through any of its subjects.
            exchange.visible(registry.subjects(null, DeletedFilter.ALL), name -> name)
                    .forEach(
                            subject -> shown.add(QualifiedSubject.parse(subject).context()));
        }
        return Paging.page(exchange, contexts.stream().filter(shown::contains), TextNode::valueOf);
    }

    private Reply delete(Exchange exchange) {
        QualifiedSubject context = RequestScope.context(exchange);
        registry.deleteContext(context.context());
        RegistryAccess.audit(exchange, context, "deleted the context");
        return Reply.noContent();
    }
}
