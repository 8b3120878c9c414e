package io.odradek.config;

import io.odradek.config.key.ConfigException;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigText;
import io.odradek.config.key.ConfigType;
import io.odradek.config.key.ValueRule;
import io.odradek.config.security.HttpSecurityKeys;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The config keys of the schema registry, the REST proxy and the Iceberg catalog. */
public final class SchemaKeys {
    private SchemaKeys() {}

    /**
     * The keys that all HTTP listeners have.
     *
     * @param prefix without the trailing dot
     */
    public record HttpListenerKeys(
            String prefix,
            ConfigKey<String> listener,
            ConfigKey<List<String>> hostNames,
            ConfigKey<List<String>> trustedOrigins) {
        /**
         * Refuses the security settings of other products' servers, which would leave the port less protected than it seems.
         *
         * @param names all keys of the node's configuration
         * @throws ConfigException for an undeclared one with this prefix
         */
        public void requireEnforced(Collection<String> names) {
            Pattern security = Pattern.compile(Pattern.quote(prefix)
                    + "\\.(ssl|sasl|security|authentication|authorizer|basic\\.auth|resource\\.extension)\\..+");
            for (String name : new TreeSet<>(names)) {
                if (security.matcher(name).matches() && BrokerKeys.find(name) == null) {
                    throw new ConfigException(("%s cannot be enforced: %s has the users, ACLs and keystore of a Kafka"
                                    + " listener. Remove it, and see Security in docs/use/schemas.md.")
                            .formatted(ConfigText.forDisplay(name), listener.name()));
                }
            }
        }

        private List<ConfigKey<?>> all() {
            return List.of(listener, hostNames, trustedOrigins);
        }
    }

    public static final HttpListenerKeys REGISTRY = listenerKeys("schema.registry", "schema registry", 8081);
    public static final HttpListenerKeys PROXY = listenerKeys("rest.proxy", "REST proxy", 8082);
    public static final HttpListenerKeys CATALOG = listenerKeys("iceberg.catalog", "Iceberg catalog", 8181);

    public static final ConfigKey<String> COMPATIBILITY = key(
            "schema.registry.compatibility.level",
            ConfigType.STRING,
            "BACKWARD",
            ValueRule.oneOf(
                    "NONE",
                    "BACKWARD",
                    "BACKWARD_TRANSITIVE",
                    "FORWARD",
                    "FORWARD_TRANSITIVE",
                    "FULL",
                    "FULL_TRANSITIVE"),
            "the compatibility level of subjects for which none is set through /config. Use the same on all"
                    + " brokers.");

    public static final ConfigKey<Boolean> MODE_MUTABILITY = key(
            "schema.registry.mode.mutability",
            ConfigType.BOOLEAN,
            "true",
            ValueRule.bool(),
            "whether clients may change the schema registry's modes through /mode.");

    public static final ConfigKey<String> PROXY_CLIENT = key(
            "rest.proxy.client.config",
            ConfigType.STRING,
            "",
            ValueRule.text(),
            "a client properties file, as for --command-config, that overrides the settings with which the REST proxy"
                    + " connects to the cluster.");

    public static final ConfigKey<String> PROXY_URL = key(
            "rest.proxy.advertised.url",
            ConfigType.STRING,
            "",
            ValueRule.text(),
            "the URL under which clients reach this broker's REST proxy, for the base_uri of consumer instances; empty"
                    + " to derive it from the broker's address.");

    public static final ConfigKey<Integer> PROXY_CONSUMER_TIMEOUT = key(
            "rest.proxy.consumer.instance.timeout.ms",
            ConfigType.INT,
            "300000",
            ValueRule.integer(1000, Integer.MAX_VALUE),
            "how long a consumer instance of the REST proxy lives without a request.");

    static final List<ConfigKey<?>> ALL = Stream.<List<? extends ConfigKey<?>>>of(
                    REGISTRY.all(),
                    List.of(COMPATIBILITY, MODE_MUTABILITY),
                    PROXY.all(),
                    List.of(PROXY_CLIENT, PROXY_URL, PROXY_CONSUMER_TIMEOUT),
                    CATALOG.all(),
                    HttpSecurityKeys.ALL)
            .<ConfigKey<?>>flatMap(List::stream)
            .toList();

    /**
     * Refuses credentials in the URLs that DescribeConfigs shows. This is no {@link ValueRule}, whose errors quote the value.
     *
     * @throws ConfigException that names only the key
     */
    public static void requireNoCredentialsInUrls(Map<String, String> properties) {
        // Any '@' counts: a password with '/', ',' or '#' in it is not user info to a URL parser.
        if (properties.getOrDefault(ConsoleRegistryKeys.URL.name(), "").contains("@")) {
            throw credentialsIn(
                    ConsoleRegistryKeys.URL, "Set schema.registry.basic.auth.user.info in console.client.config.");
        }
        if (properties.getOrDefault(PROXY_URL.name(), "").contains("@")) {
            throw credentialsIn(PROXY_URL, "Clients send their own credentials.");
        }
    }

    private static ConfigException credentialsIn(ConfigKey<?> key, String advice) {
        return new ConfigException(
                key.name() + " must not contain a user or password (write an @ in its path as %40). " + advice);
    }

    private static HttpListenerKeys listenerKeys(String prefix, String service, int usualPort) {
        return new HttpListenerKeys(
                prefix,
                key(
                        prefix + ".listener",
                        ConfigType.STRING,
                        "",
                        HttpAddress.RULE,
                        "the host:port or https://host:port of this broker's " + service + ", usually port " + usualPort
                                + "; empty disables it."),
                key(
                        prefix + ".host.names",
                        ConfigType.LIST,
                        "",
                        ValueRule.list(),
                        "the host names, besides localhost, under which clients call the " + service
                                + ". They are checked only without authentication."),
                key(
                        prefix + ".trusted.origins",
                        ConfigType.LIST,
                        "",
                        ValueRule.list("a list", SchemaKeys::checkOrigin),
                        "the origins, such as https://ui.example.com, of the web pages that may call the " + service
                                + "."));
    }

    private static String checkOrigin(String text) {
        if (!Pattern.matches("(?i)https?://[^/*\\s]+/?", text)) {
            throw new IllegalArgumentException(
                    "it must be a list of origins such as https://ui.example.com, without paths or wildcards.");
        }
        return text;
    }

    private static <T> ConfigKey<T> key(String name, ConfigType type, String byDefault, ValueRule<T> rule, String doc) {
        return ConfigKey.key(name, type, byDefault, rule, "Odradek's own: " + doc)
                .with(ConfigKey.Trait.ODRADEK_ONLY);
    }
}
