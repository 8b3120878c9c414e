package io.odradek.broker.sasl.config;

import io.odradek.broker.sasl.JaasEntry;
import io.odradek.config.key.ConfigException;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.security.SaslKeys;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.jspecify.annotations.Nullable;

/**
 * The login modules of one listener and mechanism, with Apache Kafka's precedence: {@code
 * listener.name.LISTENER.MECHANISM.sasl.jaas.config}, then the JAAS file's sections {@code listener.KafkaServer} and {@code
 * KafkaServer}.
 *
 * @param source where they are or should be written, for messages
 */
record JaasContext(String source, List<JaasEntry> modules) {
    static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule";
    static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule";
    static final String OAUTH = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule";
    static final String KERBEROS = "com.sun.security.auth.module.Krb5LoginModule";

    static final List<String> BUILT_IN = List.of(PLAIN, SCRAM, OAUTH, KERBEROS);
    private static final String FILE = "java.security.auth.login.config";
    private static final String ALLOWED = "org.apache.kafka.allowed.login.modules";
    private static final String DISALLOWED = "org.apache.kafka.disallowed.login.modules";
    private static final List<String> DISALLOWED_BY_DEFAULT =
            List.of("com.sun.security.auth.module.JndiLoginModule", "com.sun.security.auth.module.LdapLoginModule");
    private static final String SECTION = "KafkaServer";

    /** The part of the JDK's message that cannot quote a secret. */
    private static final Pattern POSITION =
            Pattern.compile("(?:Line \\d+: )?expected \\[[^\\]]*]|Line \\d+|No such file");

    /** @throws ConfigException if the configuration cannot be parsed, or names a module that is not supported or allowed */
    static JaasContext of(SaslSettings settings) {
        String key = settings.name(SaslKeys.JAAS);
        JaasContext context = settings.text(key)
                .map(text -> new JaasContext(key, List.of(parse(key, text))))
                .or(() -> section(settings.listener().toLowerCase(Locale.ROOT) + "." + SECTION))
                .or(() -> section(SECTION))
                .orElseGet(() -> new JaasContext(key, List.of()));
        return new JaasContext(
                context.source, context.modules.stream().map(context::checked).toList());
    }

    static JaasEntry parse(String key, String text) {
        try {
            return JaasEntry.parse(text);
        } catch (IllegalArgumentException e) {
            throw new ConfigException("%s cannot be read: %s.".formatted(key, e.getMessage()));
        }
    }

    private static Optional<JaasContext> section(String name) {
        @Nullable String file = System.getProperty(FILE);
        if (file == null) {
            return Optional.empty();
        }
        Configuration sections = load(file);
        // The JDK reads a byte order mark as part of the first section's name.
        return Optional.ofNullable(sections.getAppConfigurationEntry(name))
                .or(() -> Optional.ofNullable(sections.getAppConfigurationEntry("\uFEFF" + name)))
                .map(entries -> new JaasContext(
                        "the section %s of %s".formatted(name, file),
                        Arrays.stream(entries).map(JaasEntry::of).toList()));
    }

    private static Configuration load(String file) {
        try {
            return Configuration.getInstance("JavaLoginConfig", null);
        } catch (NoSuchAlgorithmException | SecurityException e) {
            Matcher position = POSITION.matcher(e.getMessage() + " " + e.getCause());
            throw new ConfigException(
                    "The JAAS file %s (-D%s) cannot be read%s. Check its path, permissions and syntax, and save it without a byte order mark."
                            .formatted(file, FILE, position.find() ? ": " + position.group() : ""));
        }
    }

    private JaasEntry checked(JaasEntry line) {
        if (!BUILT_IN.contains(line.module())) {
            throw new ConfigException(
                    "The login module %s in %s is not supported: use one of %s. To check credentials with your own code, set sasl.server.callback.handler.class."
                            .formatted(ConfigKey.displayValue(line.module()), source, String.join(", ", BUILT_IN)));
        }
        requireAllowed(line.module(), source);
        return line;
    }

    /** Applies Apache Kafka's system properties. */
    static void requireAllowed(String module, String source) {
        Optional<List<String>> allowed = systemList(ALLOWED);
        if (allowed.map(names -> !names.contains(module))
                .orElseGet(() ->
                        systemList(DISALLOWED).orElse(DISALLOWED_BY_DEFAULT).contains(module))) {
            throw new ConfigException("The login module %s in %s is not allowed: change the system property %s."
                    .formatted(ConfigKey.displayValue(module), source, allowed.isPresent() ? ALLOWED : DISALLOWED));
        }
    }

    /** A comma-separated system property; empty if it is not set. */
    static Optional<List<String>> systemList(String property) {
        return Optional.ofNullable(System.getProperty(property))
                .map(text ->
                        Arrays.stream(text.split(",", -1)).map(String::strip).toList());
    }

    List<JaasEntry> named(String module) {
        return modules.stream().filter(line -> line.module().equals(module)).toList();
    }

    /** The first value of {@code option} in the entries of {@code module}. */
    Optional<String> option(String module, String option) {
        return named(module).stream()
                .flatMap(line -> Optional.ofNullable(line.options().get(option)).stream())
                .findFirst();
    }

    List<AppConfigurationEntry> entries() {
        return modules.stream().map(JaasEntry::toEntry).toList();
    }
}
