package io.odradek.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.config.key.ConfigKey;
import io.odradek.config.security.SecurityKeys;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks that the generated documentation matches the declared keys. After a change,
 * {@code ./test config ConfigReferenceTest -Dreference.write=true} regenerates both files.
 */
final class ConfigReferenceTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    private static void assertOrRewrite(String file, String text) throws IOException {
        Path path = ROOT.resolve(file);
        if (Boolean.getBoolean("reference.write")) {
            Files.createDirectories(path.resolveSibling(""));
            Files.writeString(path, text);
        }
        assertEquals(text, Files.readString(path), file + " is outdated: see this test's comment");
    }

    /** A key that is declared but not listed would be rejected as unknown. */
    @Test
    void everyDeclaredKeyIsListed() throws IllegalAccessException {
        List<String> unlisted = new ArrayList<>();
        for (Class<?> keyClass : List.of(
                NodeKeys.class,
                NetKeys.class,
                SecurityKeys.class,
                LogKeys.class,
                CleanerKeys.class,
                ReplicationKeys.class,
                GroupKeys.class)) {
            for (Field field : keyClass.getDeclaredFields()) {
                if (field.getType() == ConfigKey.class
                        && !BrokerKeys.all().containsKey(((ConfigKey<?>) field.get(null)).name())) {
                    unlisted.add(keyClass.getSimpleName() + "." + field.getName());
                }
            }
        }
        assertEquals(List.of(), unlisted);
    }

    @Test
    void thePageHasEveryKeyAsItIsDeclared() throws IOException {
        // The last section is not generated: ConfigDefinitionsIT checks it against Apache Kafka's jars.
        String page = Files.readString(ROOT.resolve("docs/reference/configuration.md"));
        assertOrRewrite(
                "docs/reference/configuration.md",
                ConfigReference.page() + page.substring(page.indexOf("## Differences from Apache Kafka")));
    }

    @Test
    void theCommandHelpListsTheKeys() throws IOException {
        assertOrRewrite(
                "tools/cli/src/main/resources/io/odradek/tools/configs/config-keys.txt", ConfigReference.list());
    }
}
