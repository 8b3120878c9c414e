package io.odradek.http.registry;

import static io.odradek.common.http.Operation.ALTER_CONFIGS;
import static io.odradek.common.http.Operation.DESCRIBE_CONFIGS;
import static io.odradek.common.http.Operation.WRITE;
import static io.odradek.http.registry.RegistryAccess.requires;
import static io.odradek.http.registry.RegistryRoute.route;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.odradek.common.http.Permission;
import io.odradek.http.server.Exchange;
import io.odradek.http.server.Reply;
import io.odradek.http.server.Route;
import io.odradek.schemas.registry.SchemaRegistry;
import io.odradek.schemas.registry.model.ConfigUpdate;
import io.odradek.schemas.registry.model.ModelJson;
import io.odradek.schemas.registry.model.QualifiedSubject;
import io.odradek.schemas.registry.model.RegistryConfig;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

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
                route(
                        "updateSubjectConfig",
                        "PUT /config/{subject}",
                        requires(ALTER_CONFIGS).or(ConfigRoutes::asWriter),
                        this::updateSubject),
                route("deleteSubjectConfig", "DELETE /config/{subject}", requires(ALTER_CONFIGS), this::delete));
    }

    private Reply get(Exchange exchange) {
        boolean defaultToGlobal = exchange.query().flag("defaultToGlobal");
        return Reply.json(
                ModelJson.write(registry.config(RequestScope.subject(exchange).toString(), defaultToGlobal)));
    }

    private Reply update(Exchange exchange) throws IOException {
        return apply(exchange, ModelJson.readConfigUpdate(RegistryRoute.jsonBody(exchange)));
    }

    private static Optional<Permission> asWriter(Exchange exchange) {
        QualifiedSubject subject = RequestScope.subject(exchange);
        return subject.isContext() ? Optional.empty() : Optional.of(RegistryAccess.permission(WRITE, subject));
    }

    /**
     * kafkajs sets a new subject's level after registering. A writer may confirm the level in effect; that is not stored,
     * or the subject would escape later changes of the default.
     */
    private Reply updateSubject(Exchange exchange) throws IOException {
        ConfigUpdate update = ModelJson.readConfigUpdate(RegistryRoute.jsonBody(exchange));
        QualifiedSubject subject = RequestScope.subject(exchange);
        Permission alter = RegistryAccess.permission(ALTER_CONFIGS, subject);
        if (!exchange.isVisible(alter)) {
            var level = registry.config(subject.toString(), true).compatibilityLevel();
            if (update.equals(ConfigUpdate.of(RegistryConfig.of(level)))) {
                return Reply.json(ModelJson.write(update));
            }
            exchange.require(alter);
        }
        return apply(exchange, update);
    }

    private Reply apply(Exchange exchange, ConfigUpdate update) {
        QualifiedSubject scope = RequestScope.subject(exchange);
        RegistryConfig merged = registry.mergeConfig(scope.toString(), update);
        ObjectNode json = ModelJson.write(update);
        // Metadata and rules are only named, because they can be large or hold secrets.
        List<String> settings = json.properties().stream()
                .map(field -> field.getValue().isValueNode()
                        ? field.getKey() + "=" + field.getValue().asText()
                        : field.getKey())
                .toList();
        RegistryAccess.audit(exchange, scope, "set " + String.join(", ", settings));
        return Reply.json(ModelJson.write(ConfigUpdate.of(merged)));
    }

    private Reply delete(Exchange exchange) {
        QualifiedSubject scope = RequestScope.subject(exchange);
        RegistryConfig deleted = registry.deleteConfig(scope.toString());
        RegistryAccess.audit(exchange, scope, "deleted the config");
        return Reply.json(ModelJson.write(deleted));
    }
}
