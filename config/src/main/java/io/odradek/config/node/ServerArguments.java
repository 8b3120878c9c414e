package io.odradek.config.node;

import io.odradek.common.text.ConfigProviders;
import io.odradek.common.text.PropertiesFile;
import io.odradek.config.NodeKeys;
import io.odradek.config.key.ConfigException;
import io.odradek.log.io.NioDisk;
import io.odradek.log.io.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.DefaultParser;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;
import org.apache.commons.cli.ParseException;

/**
 * A node's command line, {@code server.properties [--override key=value]...}, with the contents of that file. Its
 * methods throw a {@link ConfigException} for what the operator must correct. Immutable.
 */
public final class ServerArguments {
    private static final int MAX_BYTES = 1 << 20;
    private static final String USAGE = "USAGE: kafka-server-start.sh server.properties [--override key=value]...";

    private final Path file;
    private final ByteBuffer content;
    private final Map<String, String> overrides;

    private ServerArguments(Path file, ByteBuffer content, Map<String, String> overrides) {
        this.file = file;
        this.content = content;
        this.overrides = overrides;
    }

    public static ServerArguments parse(String... args) {
        CommandLine line = commandLine(args);
        if (line.getArgList().isEmpty()) {
            throw new ConfigException("No configuration file was given. " + USAGE);
        }
        if (line.getArgList().size() > 1) {
            throw new ConfigException(
                    "Unexpected argument '%s'. %s".formatted(line.getArgList().get(1), USAGE));
        }
        Map<String, String> overrides = new HashMap<>();
        for (Option override : line.getOptions()) {
            String pair = override.getValue();
            int equals = pair.indexOf('=');
            if (equals <= 0) {
                throw new ConfigException("--override expects key=value, but got '%s'.".formatted(pair));
            }
            overrides.put(pair.substring(0, equals).strip(), pair.substring(equals + 1));
        }
        Path file = Path.of(line.getArgList().getFirst());
        try {
            ByteBuffer content = WholeFile.read(new NioDisk(), file, MAX_BYTES)
                    .orElseThrow(
                            () -> new ConfigException("The configuration file %s does not exist.".formatted(file)));
            return new ServerArguments(file, content, overrides);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static CommandLine commandLine(String[] args) {
        try {
            return DefaultParser.builder()
                    .setAllowPartialMatching(false)
                    .setStripLeadingAndTrailingQuotes(false)
                    .get()
                    .parse(
                            new Options()
                                    .addOption(Option.builder()
                                            .longOpt("override")
                                            .hasArg()
                                            .get()),
                            args);
        } catch (ParseException e) {
            throw new ConfigException(e.getMessage() + ". " + USAGE);
        }
    }

    public Path file() {
        return file;
    }

    /** The settings as they are written. */
    public Map<String, String> unresolved() {
        return toMap(load());
    }

    /** The settings, with the references to config providers resolved. */
    public Map<String, String> properties() {
        Properties properties = load();
        String providers = properties.getProperty(NodeKeys.CONFIG_PROVIDERS.name());
        try {
            ConfigProviders.resolve(properties);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
        if (providers != null) {
            // Resolving removes the key, and DescribeConfigs reports it.
            properties.setProperty(NodeKeys.CONFIG_PROVIDERS.name(), providers);
        }
        return toMap(properties);
    }

    /** The node's configuration. A refusal names the line of every value that cannot be enforced. */
    public BrokerConfig config() {
        Map<String, String> properties = properties();
        List<String> problems = problems(properties);
        if (!problems.isEmpty()) {
            throw new ConfigException(String.join(System.lineSeparator(), problems));
        }
        return BrokerConfig.of(properties);
    }

    /** {@link BrokerConfig#problems} of some of these settings, each after the place where its key is set. */
    public List<String> problems(Map<String, String> properties) {
        return BrokerConfig.problems(properties).entrySet().stream()
                .map(problem -> "%s: %s%s"
                        .formatted(
                                placeOf(problem.getKey()),
                                problem.getValue(),
                                hint(properties.getOrDefault(problem.getKey(), ""))))
                .toList();
    }

    private String placeOf(String key) {
        if (overrides.containsKey(key)) {
            return "--override";
        }
        try {
            return PropertiesFile.lineOf(content, key)
                    .map(line -> file + ", line " + line)
                    .orElse(file.toString());
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /** What other file formats allow, and properties files do not. */
    private static String hint(String value) {
        if (value.contains("#")) {
            return " A comment needs a line of its own.";
        }
        return value.startsWith("\"") || value.startsWith("'") ? " Remove the quotes." : "";
    }

    private Properties load() {
        try {
            Properties properties = PropertiesFile.parse(content);
            properties.putAll(overrides);
            return properties;
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static Map<String, String> toMap(Properties properties) {
        Map<String, String> map = new TreeMap<>();
        properties.forEach((key, value) -> map.put((String) key, ((String) value).strip()));
        return map;
    }

    private static ConfigException unreadable(Path file, IOException e) {
        String reason = String.valueOf(e.getMessage()).replaceFirst("\\.$", "");
        return new ConfigException("The configuration file %s cannot be read: %s.".formatted(file, reason));
    }
}
