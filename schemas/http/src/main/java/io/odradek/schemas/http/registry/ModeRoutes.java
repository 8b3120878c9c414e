package io.odradek.schemas.http.registry;

import static io.odradek.common.schemas.access.Operation.ALTER_CONFIGS;
import static io.odradek.common.schemas.access.Operation.DESCRIBE_CONFIGS;
import static io.odradek.schemas.http.registry.RegistryAccess.requires;
import static io.odradek.schemas.http.registry.RegistryRoute.route;

import io.odradek.schemas.http.server.Exchange;
import io.odradek.schemas.http.server.Json;
import io.odradek.schemas.http.server.Reply;
import io.odradek.schemas.http.server.Route;
import io.odradek.schemas.registry.SchemaRegistry;
import io.odradek.schemas.registry.model.JsonFields;
import io.odradek.schemas.registry.model.Mode;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegistryError;
import java.io.IOException;
import java.util.List;

/** {@code /mode} and {@code /mode/S}. */
record ModeRoutes(SchemaRegistry registry) {
    List<Route> routes() {
        return List.of(
                route("getMode", "GET /mode", requires(DESCRIBE_CONFIGS), this::get, "defaultToGlobal"),
                route("setMode", "PUT /mode", requires(ALTER_CONFIGS), this::set, "force"),
                route("deleteMode", "DELETE /mode", requires(ALTER_CONFIGS), this::delete),
                route(
                        "getSubjectMode",
                        "GET /mode/{subject}",
                        requires(DESCRIBE_CONFIGS),
                        this::get,
                        "defaultToGlobal"),
                route("setSubjectMode", "PUT /mode/{subject}", requires(ALTER_CONFIGS), this::set, "force"),
                route("deleteSubjectMode", "DELETE /mode/{subject}", requires(ALTER_CONFIGS), this::delete));
    }

    private Reply get(Exchange exchange) {
        boolean defaultToGlobal = exchange.query().flag("defaultToGlobal");
        return reply(registry.mode(RequestScope.subject(exchange).toString(), defaultToGlobal));
    }

    private Reply set(Exchange exchange) throws IOException {
        QualifiedSubject scope = RequestScope.subject(exchange);
        Mode mode =
                Mode.parse(new JsonFields(RegistryRoute.jsonBody(exchange), RegistryError.INVALID_MODE).text("mode"));
        if (mode == Mode.IMPORT && !scope.isContext()) {
            // An import chooses ids, which all subjects of the context share, and could use up the highest one.
            exchange.require(RegistryAccess.permission(ALTER_CONFIGS, scope.contextScope()));
        }
        registry.setMode(scope.toString(), mode, exchange.query().flag("force"));
        RegistryAccess.audit(exchange, scope, "set the mode to " + mode);
        return reply(mode);
    }

    private Reply delete(Exchange exchange) {
        QualifiedSubject scope = RequestScope.subject(exchange);
        Mode deleted = registry.deleteMode(scope.toString());
        RegistryAccess.audit(exchange, scope, "deleted the mode " + deleted);
        return reply(deleted);
    }

    private static Reply reply(Mode mode) {
        return Reply.json(Json.object().put("mode", mode.name()));
    }
}
