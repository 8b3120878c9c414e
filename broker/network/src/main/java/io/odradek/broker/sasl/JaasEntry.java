package io.odradek.broker.sasl;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;

/**
 * One login module of a JAAS configuration: {@code Module required name="value" ...;}.
 *
 * @param module its class name as written
 */
public record JaasEntry(String module, LoginModuleControlFlag flag, Map<String, String> options) {
    private static final Map<String, LoginModuleControlFlag> FLAGS = Map.of(
            "required", LoginModuleControlFlag.REQUIRED,
            "requisite", LoginModuleControlFlag.REQUISITE,
            "sufficient", LoginModuleControlFlag.SUFFICIENT,
            "optional", LoginModuleControlFlag.OPTIONAL);

    public JaasEntry {
        options = Map.copyOf(options);
    }

    /**
     * Parses the value of a {@code sasl.jaas.config}.
     *
     * @throws IllegalArgumentException with a phrase that describes the error and contains no secret
     */
    public static JaasEntry parse(String text) {
        JaasScanner in = new JaasScanner(text);
        String module = in.name();
        LoginModuleControlFlag flag = FLAGS.get(in.name().toLowerCase(Locale.ROOT));
        if (module.isEmpty() || flag == null) {
            throw new IllegalArgumentException("it must begin with the name of a login module and the word required");
        }
        Map<String, String> options = new HashMap<>();
        for (int count = 1; !in.accept(';'); count++) {
            if (in.atEnd()) {
                throw new IllegalArgumentException("the semicolon at the end is missing");
            }
            String name = in.name();
            if (name.isEmpty() || !in.accept('=')) {
                throw new IllegalArgumentException("option %d must have the form name=\"value\"".formatted(count));
            }
            options.put(name, in.value());
        }
        if (!in.atEnd()) {
            throw new IllegalArgumentException("it must have exactly one login module, and end with its semicolon");
        }
        return new JaasEntry(module, flag, options);
    }

    /** Converts an entry of a JAAS file. */
    public static JaasEntry of(AppConfigurationEntry entry) {
        Map<String, String> options = new HashMap<>();
        entry.getOptions().forEach((name, value) -> options.put(name, String.valueOf(value)));
        return new JaasEntry(entry.getLoginModuleName().strip(), entry.getControlFlag(), options);
    }

    public AppConfigurationEntry toEntry() {
        return new AppConfigurationEntry(module, flag, options);
    }

    /** Omits the options, which may contain secrets. */
    @Override
    public String toString() {
        return "JaasEntry[" + module + "]";
    }
}
