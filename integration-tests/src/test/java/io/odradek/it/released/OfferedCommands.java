package io.odradek.it.released;

import static java.util.Objects.requireNonNull;

import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.released.PrintingJava.Asked;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Discovers the scripts of a distribution, the options that they accept and the environment variables that they honour.
 * No command is actually run; see {@link PrintingJava}.
 */
final class OfferedCommands {
    /** A port number that appears nowhere else on a command line. */
    private static final String UNUSED_PORT = "64917";

    static final String TOOLS = "io.odradek.tools.";

    /** Scripts that are only sourced by other scripts. */
    private static final Set<String> COMMON = Set.of("odradek-env.sh", "odradek-connect.sh");

    /** Not run, because it would start the AOT training. */
    private static final String TRAINING = "odradek-train-aot.sh";

    private static final Pattern VARIABLE = Pattern.compile("\\$\\{?([A-Z][A-Z0-9_]+)");

    /** Variables that the scripts need unchanged, or whose value they check. */
    private static final Set<String> NEEDED = Set.of("PATH", "HOME", "PWD", "JAVA_HOME", "ODRADEK_LOG_FORMAT");

    private static final Pattern FLAG = Pattern.compile("(?<=[\\s\\[])--?[a-z][a-z-]+");

    private final Distribution dist;
    private final Map<String, Set<String>> options = new TreeMap<>();
    private final Map<String, Set<String>> variables = new TreeMap<>();

    /**
     * @param folder an empty directory
     */
    OfferedCommands(Distribution dist, Path folder) throws IOException {
        this.dist = dist;
        List<String> scripts;
        try (Stream<Path> files = Files.list(dist.home().resolve("bin"))) {
            scripts = files.map(f -> f.getFileName().toString()).sorted().toList();
        }
        var java = new PrintingJava(dist, folder.resolve("java"));
        Map<String, String> environment = environment(scripts, folder);
        String config = dist.home().resolve("config/broker.properties").toString();
        Map<String, String> tools = new TreeMap<>();
        String classPath = "";
        for (String script : scripts) {
            if (COMMON.contains(script)) {
                continue;
            }
            options.put(script, new TreeSet<>());
            if (script.equals(TRAINING)) {
                continue;
            }
            Asked asked = java.run(script, environment, config);
            environment.forEach((name, value) -> {
                if (asked.words().stream().anyMatch(word -> word.contains(value))) {
                    variables.computeIfAbsent(script, _ -> new TreeSet<>()).add(name);
                }
            });
            if (!asked.main().isEmpty() && asked.main().getFirst().startsWith(TOOLS)) {
                tools.put(asked.main().getFirst(), script);
                classPath = asked.classPath();
            } else {
                FLAG.matcher(Command.script(dist, script, "--help").run().ok())
                        .results()
                        .forEach(flag -> requireNonNull(options.get(script)).add(flag.group()));
            }
        }
        optionsOf(tools, classPath);
    }

    /** Gives every variable that a script mentions a unique value. */
    private Map<String, String> environment(List<String> scripts, Path folder) throws IOException {
        Set<String> names = new TreeSet<>();
        for (String script : scripts) {
            VARIABLE.matcher(Files.readString(dist.script(script))).results().forEach(name -> names.add(name.group(1)));
        }
        names.removeAll(NEEDED);
        names.removeIf(name -> name.startsWith("BASH"));
        Map<String, String> environment = new HashMap<>();
        for (String name : names) {
            // Some variables must name directories.
            Path value = Files.createDirectories(folder.resolve("=" + name + "="));
            environment.put(name, name.endsWith("_PORT") ? UNUSED_PORT : value.toString());
        }
        return environment;
    }

    private void optionsOf(Map<String, String> tools, String classPath) {
        Command.java(
                        List.of(classPath, classes()),
                        CommandOptions.class.getName(),
                        tools.keySet().toArray(String[]::new))
                .run()
                .ok()
                .lines()
                .forEach(line -> {
                    int main = line.indexOf(' ');
                    int option = line.lastIndexOf(' ');
                    String command = tools.get(line.substring(0, main)) + line.substring(main, option);
                    options.computeIfAbsent(command, _ -> new TreeSet<>()).add(line.substring(option + 1));
                });
    }

    /** The class path entry of the helper programs that run on a distribution's class path. */
    static String classes() {
        return CommandOptions.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath();
    }

    /** The options by {@code SCRIPT} or {@code SCRIPT SUBCOMMAND}. */
    Map<String, String> options() {
        return joined(options);
    }

    /** The environment variables by {@code SCRIPT}. */
    Map<String, String> variables() {
        return joined(variables);
    }

    private static Map<String, String> joined(Map<String, Set<String>> sets) {
        Map<String, String> lines = new TreeMap<>();
        sets.forEach((key, words) -> lines.put(key, String.join(" ", words)));
        return lines;
    }
}
