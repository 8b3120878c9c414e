package io.odradek.http.registry;

import static io.odradek.common.http.Operation.ALTER_CONFIGS;
import static io.odradek.common.http.Operation.DESCRIBE_CONFIGS;
import static io.odradek.http.registry.RegistryAccess.requires;
import static io.odradek.http.registry.RegistryRoute.route;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.HttpError;
import io.odradek.http.server.Json;
import io.odradek.http.server.Reply;
import io.odradek.http.server.Route;
import io.odradek.schemas.registry.SchemaRegistry;
import io.odradek.schemas.registry.model.JsonFields;
import io.odradek.schemas.registry.model.Mode;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegistryError;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** {@code /mode} and {@code /mode/S}. */
record ModeRoutes(SchemaRegistry registry) {
    List<Route> routes() {
        return List.of(
                route("getMode", "GET /mode", requires(DESCRIBE_CONFIGS), this::get, "defaultToGlobal"),
                route("setMode", "PUT /mode", requires(ALTER_CONFIGS), this::set, "force"),
                route("deleteMode", "DELETE /mode", requires(ALTER_CONFIGS), this::delete, "recursive"),
                route(
                        "getSubjectMode",
                        "GET /mode/{subject}",
                        requires(DESCRIBE_CONFIGS),
                        this::get,
                        "defaultToGlobal"),
                route("setSubjectMode", "PUT /mode/{subject}", requires(ALTER_CONFIGS), this::set, "force"),
                route(
                        "deleteSubjectMode",
                        "DELETE /mode/{subject}",
                        requires(ALTER_CONFIGS),
                        this::delete,
                        "recursive"));
    }

    private Reply get(Exchange exchange) {
        boolean defaultToGlobal = exchange.query().flag("defaultToGlobal");
        return reply(registry.mode(RequestScope.subject(exchange).toString(), defaultToGlobal));
    }

    private Reply set(Exchange exchange) throws IOException {
        QualifiedSubject scope = RequestScope.subject(exchange);
        ObjectNode body = RegistryRoute.jsonBody(exchange);
        if (body.path("mode").isNull()) {
            registry.deleteModes(List.of(scope));
            RegistryAccess.audit(exchange, scope, "deleted the mode");
            return reply(null);
        }
        Mode mode = Mode.parse(new JsonFields(body, RegistryError.INVALID_MODE).text("mode"));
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
        if (exchange.query().flag("recursive") && scope.isContext()) {
            SortedMap<QualifiedSubject, Mode> modes = registry.modes(scope.context());
            if (!modes.keySet().stream()
                    .allMatch(owner -> exchange.authorize(RegistryAccess.permission(ALTER_CONFIGS, owner)))) {
                throw new HttpError(
                        HttpError.FORBIDDEN,
                        exchange.caller().principal()
                                + " is not authorized for ALTER_CONFIGS on every subject that has a mode.");
            }
            registry.deleteModes(List.copyOf(modes.keySet()));
            RegistryAccess.audit(exchange, scope, "deleted " + modes.size() + " modes in the context");
            return reply(modes.get(scope));
        }
        Mode deleted = registry.deleteMode(scope.toString());
        RegistryAccess.audit(exchange, scope, "deleted the mode " + deleted);
        return reply(deleted);
    }

    private static Reply reply(@Nullable Mode mode) {
        return Reply.json(Json.object().put("mode", mode == null ? null : mode.name()));
    }
}
