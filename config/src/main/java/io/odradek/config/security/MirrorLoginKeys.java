package io.odradek.config.security;

import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigType;
import io.odradek.config.key.ValueRule;
import java.util.List;

/**
 * What the logins of cluster mirrors may use on a broker. These keys are static, because whoever may alter the cluster can set
 * a mirror's configs.
 */
public final class MirrorLoginKeys {
    private MirrorLoginKeys() {}

    public static final ConfigKey<List<String>> CLASSES = allowList(
            "mirror.login.allowed.classes",
            "Odradek's own. The login modules and callback handlers that a mirror's configs may name, besides those that are built in.");

    public static final ConfigKey<List<String>> FILES = allowList(
            "mirror.login.allowed.files",
            "Odradek's own. The keytabs, ticket caches and other files that a mirror's sasl.jaas.config may name, written as they are there.");

    public static final List<ConfigKey<?>> ALL = List.of(CLASSES, FILES);

    private static ConfigKey<List<String>> allowList(String name, String doc) {
        return ConfigKey.key(name, ConfigType.LIST, "", ValueRule.list(), doc).with(ConfigKey.Trait.ODRADEK_ONLY);
    }
}
