package io.odradek.schemas.http.registry;

import static io.odradek.common.schemas.access.Operation.ALTER_CONFIGS;
import static io.odradek.common.schemas.access.Operation.DESCRIBE_CONFIGS;
import static io.odradek.schemas.http.registry.RegistryAccess.requires;
import static io.odradek.schemas.http.registry.RegistryRoute.route;

import io.odradek.schemas.http.server.Exchange;
import io.odradek.schemas.http.server.Reply;
import io.odradek.schemas.http.server.Route;
import io.odradek.schemas.registry.SchemaRegistry;
import io.odradek.schemas.registry.model.ConfigUpdate;
import io.odradek.schemas.registry.model.ModelJson;
import java.io.IOException;
import java.util.List;

/** {@code /config} and {@code /config/S}. They do not follow an alias, which is part of the config. */
record ConfigRoutes(SchemaRegistry registry) {
    List<Route> routes() {
        return List.of(
                route("getConfig", "GET /config", requires(DESCRIBE_CONFIGS), this::get, "defaultToGlobal"),
                route("updateConfig", "PUT /config", requires(ALTER_CONFIGS), this::update),
                route("deleteConfig", "DELETE /config", requires(ALTER_CONFIGS), this::delete),
                route(
                        "getSubjectConfig",
                        "GET /config/{subject}",
                        requires(DESCRIBE_CONFIGS),
                        this::get,
                        "defaultToGlobal"),
                route("updateSubjectConfig", "PUT /config/{subject}", requires(ALTER_CONFIGS), this::update),
                route("deleteSubjectConfig", "DELETE /config/{subject}", requires(ALTER_CONFIGS), this::delete));
    }

    private Reply get(Exchange exchange) {
        boolean defaultToGlobal = exchange.query().flag("defaultToGlobal");
        return Reply.json(
                ModelJson.write(registry.config(RequestScope.subject(exchange).toString(), defaultToGlobal)));
    }

    private Reply update(Exchange exchange) throws IOException {
        ConfigUpdate update = ModelJson.readConfigUpdate(RegistryRoute.jsonBody(exchange));
        registry.updateConfig(RequestScope.subject(exchange).toString(), update);
        return Reply.json(ModelJson.write(update));
    }

    private Reply delete(Exchange exchange) {
        return Reply.json(ModelJson.write(
                registry.deleteConfig(RequestScope.subject(exchange).toString())));
    }
}
