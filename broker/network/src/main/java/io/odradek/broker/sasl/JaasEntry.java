package io.odradek.broker.sasl;

import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.io.UncheckedIOException;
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
     * Parses the value of a {@code sasl.jaas.config}, with the tokens of Apache Kafka.
     *
     * @throws IllegalArgumentException with a phrase that describes the error and contains no secret
     */
    public static JaasEntry parse(String text) {
        var in = new StreamTokenizer(new StringReader(text));
        in.slashSlashComments(true);
        in.slashStarComments(true);
        "-_$".chars().forEach(c -> in.wordChars(c, c));
        String module = word(in, next(in));
        LoginModuleControlFlag flag = FLAGS.get(word(in, next(in)).toLowerCase(Locale.ROOT));
        if (module.isEmpty() || flag == null) {
            throw new IllegalArgumentException("it must begin with the name of a login module and the word required");
        }
        Map<String, String> options = new HashMap<>();
        for (int count = 1; next(in) != ';'; count++) {
            if (in.ttype == StreamTokenizer.TT_EOF) {
                throw new IllegalArgumentException("a closing quote, or the semicolon at the end, is missing");
            }
            String name = word(in, in.ttype);
            if (name.isEmpty() || next(in) != '=' || !isText(next(in))) {
                throw new IllegalArgumentException("option %d must have the form name=\"value\"".formatted(count));
            }
            options.put(name, in.sval);
        }
        if (next(in) != StreamTokenizer.TT_EOF) {
            throw new IllegalArgumentException("it must have exactly one login module, and end with its semicolon");
        }
        return new JaasEntry(module, flag, options);
    }

    private static int next(StreamTokenizer in) {
        try {
            return in.nextToken();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isText(int token) {
        return token == StreamTokenizer.TT_WORD || token == '"' || token == '\'';
    }

    /** Empty unless the token is a word or a quoted string. */
    private static String word(StreamTokenizer in, int token) {
        return isText(token) ? in.sval : "";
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
