package io.odradek.config.security;

import static io.odradek.config.key.ConfigKey.ofBoolean;

import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigType;
import java.util.Map;

/** The keys that select the authorizer and its mode. */
public final class AuthorizerKeys {
    public static final String STANDARD = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    public static final ConfigKey<String> CLASS_NAME = PluginKeys.ofClass(
            PluginKeys.AUTHORIZER,
            ConfigType.STRING,
            "",
            "Empty: all operations are allowed, and ACL requests are rejected. " + STANDARD
                    + ": ACLs are enforced. Any other class is an Authorizer plug-in.");

    public static final ConfigKey<Boolean> AUDIT_ONLY = ofBoolean(
                    "authorizer.audit.only",
                    false,
                    "Odradek's own: the authorizer denies nothing, and the audit log shows what it would deny. For introducing ACLs in a running cluster.")
            .with(ConfigKey.Trait.ODRADEK_ONLY);

    private AuthorizerKeys() {}

    /** Whether these settings deny everything that no ACL allows, to every client. */
    public static boolean hasNoAdministrator(Map<String, String> properties) {
        return CLASS_NAME.in(properties).equals(STANDARD)
                && SecurityKeys.SUPER_USERS.in(properties).isEmpty()
                && !SecurityKeys.ALLOW_EVERYONE.in(properties);
    }
}
