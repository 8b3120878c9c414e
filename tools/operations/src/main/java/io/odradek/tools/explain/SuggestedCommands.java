package io.odradek.tools.explain;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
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

    /**
     * Builds a call of {@code kafka-TOOL.sh} for this cluster; each {@code ?} in the arguments is replaced by the next
     * value.
     */
    String of(String tool, String arguments, Object... values) {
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
