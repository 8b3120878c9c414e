package io.odradek.tools.schemas;

import io.odradek.common.schemas.client.SchemaClientSettings;
import io.odradek.tools.cli.CommandException;
import java.time.Duration;
import java.util.Map;

/** Reads a command's registry settings from formatter or reader properties with Confluent's names. */
public final class RegistryProperties {
    public static final String URL = "schema.registry.url";

    private static final String DEFAULT_URL = "http://localhost:8081";
    private static final SchemaClientSettings.Limits LIMITS =
            new SchemaClientSettings.Limits(Duration.ofSeconds(30), 3, 4 << 20, 16 << 20);

    private RegistryProperties() {}

    /** @throws CommandException if a property is invalid */
    public static SchemaClientSettings settings(Map<String, String> properties) {
        RegistryUrls urls = RegistryUrls.parse(URL, properties.getOrDefault(URL, DEFAULT_URL));
        Map<String, String> ssl = RegistryTls.settings(properties);
        return new SchemaClientSettings(
                urls.urls(),
                RegistryCredentials.of(properties, urls),
                ssl.isEmpty() ? null : RegistryTls.context(ssl, null),
                LIMITS);
    }

    /** @throws CommandException if the value is neither true nor false */
    public static boolean flag(Map<String, String> properties, String key, boolean fallback) {
        String value = properties.getOrDefault(key, String.valueOf(fallback)).strip();
        if (!value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
            throw new CommandException("%s must be true or false, not '%.40s'".formatted(key, value));
        }
        return Boolean.parseBoolean(value);
    }
}
