package io.odradek.config.security;

import static io.odradek.config.key.ConfigKey.key;
import static io.odradek.config.key.ConfigKey.ofInt;

import io.odradek.config.key.ConfigKey;
import io.odradek.config.key.ConfigText;
import io.odradek.config.key.ConfigType;
import io.odradek.config.key.ValueRule;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Keys that name plug-in classes. They are read from the static configuration only. */
public final class PluginKeys {
    private PluginKeys() {}

    public static final String AUTHORIZER = "authorizer.class.name";
    public static final String CALLBACK_HANDLER = "sasl.server.callback.handler.class";

    private static final String SECURITY = "org.apache.kafka.common.security.";
    private static final String STANDARD_AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    private static final String DEFAULT_BUILDER = SECURITY + "authenticator.DefaultKafkaPrincipalBuilder";

    /** Apache Kafka's handlers whose behaviour the built-in mechanisms have, each with the prefix of its mechanism. */
    private static final Map<String, String> BUILT_IN_HANDLERS = Map.of(
            SECURITY + "plain.internals.PlainServerCallbackHandler", "plain",
            SECURITY + "scram.internals.ScramServerCallbackHandler", "scram-",
            SECURITY + "authenticator.SaslServerCallbackHandler", "gssapi",
            SECURITY + "oauthbearer.OAuthBearerValidatorCallbackHandler", "oauthbearer",
            SECURITY + "oauthbearer.secured.OAuthBearerValidatorCallbackHandler", "oauthbearer",
            SECURITY + "oauthbearer.internals.unsecured.OAuthBearerUnsecuredValidatorCallbackHandler", "oauthbearer");

    private static final Pattern CLASS_NAME = Pattern.compile("[\\p{javaJavaIdentifierPart}.]*");
    private static final Pattern LISTENER_BUILDER =
            Pattern.compile("listener\\.name\\.[^.]+\\.principal\\.builder\\.class", Pattern.CASE_INSENSITIVE);
    private static final Pattern LISTENER_HANDLER = Pattern.compile(
            "listener\\.name\\.[^.]+\\.(plain|scram-sha-256|scram-sha-512|oauthbearer|gssapi)\\."
                    + Pattern.quote(CALLBACK_HANDLER),
            Pattern.CASE_INSENSITIVE);

    public static final ConfigKey<String> PRINCIPAL_BUILDER = ofClass(
            "principal.builder.class",
            ConfigType.CLASS,
            DEFAULT_BUILDER,
            "A KafkaPrincipalBuilder that derives the principal of each connection. For one listener, listener.name.NAME.principal.builder.class.");
    public static final ConfigKey<String> CREATE_TOPIC_POLICY = ofClass(
            "create.topic.policy.class.name",
            ConfigType.CLASS,
            null,
            "A CreateTopicPolicy that the active controller applies to every new topic. Set it on all controllers.");
    public static final ConfigKey<String> ALTER_CONFIG_POLICY = ofClass(
            "alter.config.policy.class.name",
            ConfigType.CLASS,
            null,
            "An AlterConfigPolicy that the active controller applies to every config change. Set it on all controllers.");
    public static final ConfigKey<Integer> TIMEOUT_MS = ofInt(
                    "plugin.timeout.ms",
                    10_000,
                    1,
                    "Odradek's own. A call to a plug-in that takes longer, including its time in the queue, is denied.")
            .with(ConfigKey.Trait.ODRADEK_ONLY);
    public static final ConfigKey<Integer> START_TIMEOUT_MS = ofInt(
                    "plugin.start.timeout.ms",
                    60_000,
                    1,
                    "Odradek's own. The node does not start if a plug-in takes longer to load, to become ready or to provide a value.")
            .with(ConfigKey.Trait.ODRADEK_ONLY);
    public static final ConfigKey<Integer> THREADS = ofInt(
                    "plugin.threads",
                    8,
                    1,
                    1024,
                    "Odradek's own. The maximum number of threads that call one plug-in concurrently.")
            .with(ConfigKey.Trait.ODRADEK_ONLY);

    public static final List<ConfigKey<?>> ALL =
            List.of(PRINCIPAL_BUILDER, CREATE_TOPIC_POLICY, ALTER_CONFIG_POLICY, TIMEOUT_MS, START_TIMEOUT_MS, THREADS);

    /** Whether {@code name} is a principal builder or callback handler key with a listener prefix. */
    public static boolean isOfListener(String name) {
        return name.regionMatches(true, name.length() - 6, ".class", 0, 6)
                && (LISTENER_BUILDER.matcher(name).matches()
                        || LISTENER_HANDLER.matcher(name).matches());
    }

    /** The keys of {@code properties} that name a class that is not built in, each with that class. */
    public static SortedMap<String, String> named(Map<String, String> properties) {
        SortedMap<String, String> classes = new TreeMap<>();
        properties.forEach((name, text) -> {
            boolean namesClass = name.equals(AUTHORIZER)
                    || name.equals(PRINCIPAL_BUILDER.name())
                    || name.equals(CREATE_TOPIC_POLICY.name())
                    || name.equals(ALTER_CONFIG_POLICY.name())
                    || name.equals(MirrorLoginKeys.CLASSES.name())
                    || isOfListener(name);
            if (namesClass && !isBuiltIn(name, ConfigText.trim(text))) {
                classes.put(name, ConfigText.trim(text));
            }
        });
        return Collections.unmodifiableSortedMap(classes);
    }

    public static boolean isBuiltInHandler(String className) {
        return BUILT_IN_HANDLERS.containsKey(className);
    }

    private static boolean isBuiltIn(String key, String className) {
        if (className.isEmpty()) {
            return true;
        } else if (key.equals(AUTHORIZER)) {
            return className.equals(STANDARD_AUTHORIZER);
        }
        Matcher handler = LISTENER_HANDLER.matcher(key);
        if (handler.matches()) {
            @Nullable String mechanism = BUILT_IN_HANDLERS.get(className);
            return mechanism != null
                    && handler.group(1).toLowerCase(Locale.ROOT).startsWith(mechanism);
        }
        return className.equals(DEFAULT_BUILDER)
                && (key.equals(PRINCIPAL_BUILDER.name())
                        || LISTENER_BUILDER.matcher(key).matches());
    }

    /** A key whose value is a class name, or empty. */
    public static ConfigKey<String> ofClass(String name, ConfigType type, @Nullable String byDefault, String doc) {
        return key(name, type, byDefault, new ValueRule<>("a class name", PluginKeys::className, text -> text), doc);
    }

    private static String className(String text) {
        if (!CLASS_NAME.matcher(text).matches()) {
            throw new IllegalArgumentException("it must be a fully qualified class name.");
        }
        return text;
    }
}
