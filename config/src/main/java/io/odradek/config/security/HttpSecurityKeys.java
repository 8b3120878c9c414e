package io.odradek.config.security;

import io.odradek.config.key.ConfigKey;
import java.util.List;

/** The config keys that secure the listeners of the schema registry, the REST proxy and the Iceberg catalog. */
public final class HttpSecurityKeys {
    private HttpSecurityKeys() {}

    public static final ConfigKey<String> REGISTRY_USERS = users("schema.registry", "the schema registry");
    public static final ConfigKey<Boolean> REGISTRY_PLAINTEXT = plaintext("schema.registry");
    public static final ConfigKey<String> PROXY_USERS = users("rest.proxy", "the REST proxy");
    public static final ConfigKey<Boolean> PROXY_PLAINTEXT = plaintext("rest.proxy");
    public static final ConfigKey<String> CATALOG_USERS = users("iceberg.catalog", "the Iceberg catalog");
    public static final ConfigKey<Boolean> CATALOG_PLAINTEXT = plaintext("iceberg.catalog");

    public static final List<ConfigKey<?>> ALL =
            List.of(REGISTRY_USERS, REGISTRY_PLAINTEXT, PROXY_USERS, PROXY_PLAINTEXT, CATALOG_USERS, CATALOG_PLAINTEXT);

    private static ConfigKey<String> users(String prefix, String service) {
        return ConfigKey.ofString(
                prefix + ".authentication.listener",
                "",
                "Odradek's own: the Kafka listener whose users may call " + service + ". By default, the first"
                        + " whose credentials HTTP can carry; the inter-broker listener comes last.");
    }

    private static ConfigKey<Boolean> plaintext(String prefix) {
        return ConfigKey.ofBoolean(
                prefix + ".allow.plaintext",
                false,
                "Odradek's own: whether " + prefix + ".listener may receive the credentials of a SASL_SSL listener"
                        + " over plain HTTP from other hosts, as behind a proxy that terminates TLS.");
    }
}
