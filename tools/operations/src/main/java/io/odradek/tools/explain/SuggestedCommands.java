package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.ProposedConfigChange;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/**
 * Builds the shell commands that findings suggest, quoted so that they can be pasted whatever the topic or group names
 * contain. Pure.
 *
 * @param scriptDir the directory of the scripts
 * @param configFile the user's {@code --command-config}
 */
record SuggestedCommands(
        String scriptDir, String bootstrap, @Nullable String configFile) {
    private static final Pattern DESTRUCTIVE_ARGUMENTS = Pattern.compile(
            "--reset-offsets(?!.*--to-earliest)|--delete|delete-records|purge|unclean|abort|forceTerminate|unregister|remove-controller|^storage ");
    private static final Pattern DESTRUCTIVE_CONFIG =
            Pattern.compile("retention\\.|min\\.insync|unclean|cleanup\\.policy|remote\\.storage|on\\.disable");

    /**
     * Builds a call of {@code kafka-TOOL.sh} for this cluster; each {@code ?} in the arguments is replaced by the next
     * value.
     *
     * @throws IllegalArgumentException if the command is destructive; {@link DestructiveAdvice} builds those
     */
    String of(String tool, String arguments, Object... values) {
        boolean setsConfig = arguments.endsWith("--set ?") || arguments.endsWith("--add-config ?");
        if (DESTRUCTIVE_ARGUMENTS.matcher(tool + " " + arguments).find()
                || (setsConfig
                        && DESTRUCTIVE_CONFIG
                                .matcher(String.valueOf(values[values.length - 1]))
                                .find())) {
            throw new IllegalArgumentException("A destructive command needs evidence: " + tool + " " + arguments);
        }
        return build(tool, arguments, values);
    }

    String destructive(DestructiveAdvice.Permit permit, String tool, String arguments, Object... values) {
        return build(tool, arguments, values);
    }

    /** The command that applies the config change that the user asked about. */
    String apply(ProposedConfigChange change) {
        String pairs = change.requested().entrySet().stream()
                .map(one -> one.getKey() + "="
                        + (one.getValue().contains(",") ? "[" + one.getValue() + "]" : one.getValue()))
                .collect(Collectors.joining(","));
        return configs(change.resource(), "--alter --add-config ?", pairs);
    }

    String describeConfigs(ConfigResource resource) {
        return configs(resource, "--describe --all");
    }

    private String configs(ConfigResource resource, String arguments, Object... values) {
        return ConfigChangeRules.isBrokerDefault(resource)
                ? build("configs", "--broker-defaults " + arguments, values)
                : build(
                        "configs",
                        "--" + ConfigChangeRules.kind(resource) + " ? " + arguments,
                        Stream.concat(Stream.of(resource.name()), Stream.of(values))
                                .toArray());
    }

    /** Prints one record. */
    String consume(TopicPartition partition, long offset) {
        return of(
                "console-consumer",
                "--topic ? --partition ? --offset ? --max-messages 1 --timeout-ms 10000",
                partition.topic(),
                partition.partition(),
                offset);
    }

    private String build(String tool, String arguments, Object... values) {
        List<String> words =
                new ArrayList<>(List.of(scriptDir + "/kafka-" + tool + ".sh", "--bootstrap-server", bootstrap));
        if (configFile != null) {
            words.addAll(List.of("--command-config", configFile));
        }
        int next = 0;
        for (String argument : arguments.split(" ")) {
            if (argument.equals("?")) {
                String value = String.valueOf(values[next++]);
                // A value that starts with a dash could be mistaken for an option.
                words.add(value.startsWith("-") ? words.removeLast() + "=" + value : value);
            } else if (!argument.isEmpty()) {
                words.add(argument);
            }
        }
        return words.stream().map(SuggestedCommands::quote).collect(Collectors.joining(" "));
    }

    String explain(String arguments, Object... values) {
        return of("explain", arguments, values);
    }

    static String quote(String word) {
        if (word.matches("[\\w./:,@+-][\\w./:,=@+-]*")) {
            return word;
        }
        StringBuilder quoted = new StringBuilder("'");
        word.codePoints().forEach(c -> {
            if (Character.isISOControl(c)) {
                quoted.append((c < 0x80 ? "'$'\\x%02x''" : "'$'\\xc2\\x%02x''").formatted(c));
            } else {
                quoted.append(c == '\'' ? "'\\''" : Character.toString(c));
            }
        });
        return quoted.append('\'').toString();
    }
}
