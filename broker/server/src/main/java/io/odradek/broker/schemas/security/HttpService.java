package io.odradek.broker.schemas.security;

import io.odradek.config.SchemaKeys;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.security.HttpSecurityKeys;
import java.util.Locale;

/** The HTTP listeners that authenticate the users of a Kafka listener. */
public enum HttpService {
    REGISTRY(SchemaKeys.REGISTRY, "schema registry", "odradek-schema-registry"),
    PROXY(SchemaKeys.PROXY, "REST proxy", "odradek-rest-proxy"),
    CATALOG(SchemaKeys.CATALOG, "Iceberg catalog", "odradek-iceberg-catalog");

    @SuppressWarnings("ImmutableEnumChecker") // Keys never change.
    private final SchemaKeys.HttpListenerKeys keys;

    private final String title;
    private final String clientId;

    HttpService(SchemaKeys.HttpListenerKeys keys, String title, String clientId) {
        this.keys = keys;
        this.title = title;
        this.clientId = clientId;
    }

    public SchemaKeys.HttpListenerKeys keys() {
        return keys;
    }

    /** Its name in a sentence. */
    public String title() {
        return title;
    }

    String listenerKey() {
        return keys.listener().name();
    }

    /** Its name in the audit log, and the client id by which quotas apply. */
    String clientId() {
        return clientId;
    }

    /** The name under which {@code listener.name.NAME.ssl.*} gives it a keystore of its own. */
    String tlsName() {
        return keys.prefix().replace('.', '_').toUpperCase(Locale.ROOT);
    }

    ConfigKey<String> usersKey() {
        return switch (this) {
            case REGISTRY -> HttpSecurityKeys.REGISTRY_USERS;
            case PROXY -> HttpSecurityKeys.PROXY_USERS;
            case CATALOG -> HttpSecurityKeys.CATALOG_USERS;
        };
    }

    ConfigKey<Boolean> plaintextKey() {
        return switch (this) {
            case REGISTRY -> HttpSecurityKeys.REGISTRY_PLAINTEXT;
            case PROXY -> HttpSecurityKeys.PROXY_PLAINTEXT;
            case CATALOG -> HttpSecurityKeys.CATALOG_PLAINTEXT;
        };
    }
}
