package io.odradek.tools.mirror.read;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.TopicPattern;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Resolves the {@code --topic} and {@code --group} expressions of the mirror commands to names. */
final class NameSelector {
    private static final Pattern MIRROR_MAKER_TOPICS =
            Pattern.compile("mm2-.*\\.internal|.*\\.checkpoints\\.internal|(.*\\.)?heartbeats");

    private NameSelector() {}

    /** Every expression must match something, so that a misspelt name does not pass as compared. */
    static List<String> of(String option, @Nullable String expressions, Collection<String> names) {
        if (expressions == null) {
            return names.stream().sorted().toList();
        }
        var chosen = new TreeSet<String>();
        for (String expression : parts(expressions)) {
            List<String> matching = names.contains(expression)
                    ? List.of(expression)
                    : new TopicPattern(expression, false).filter(names);
            if (matching.isEmpty()) {
                throw new CommandException("--%s '%s' matches no %s on the source that this user may describe"
                        .formatted(option, expression, option));
            }
            chosen.addAll(matching);
        }
        return List.copyOf(chosen);
    }

    /** Whether this is one of MirrorMaker's internal topics, and the user did not select it by name. */
    static boolean isMirrorMakerTopic(String topic, @Nullable String expressions) {
        return MIRROR_MAKER_TOPICS.matcher(topic).matches()
                && (expressions == null || !parts(expressions).contains(topic));
    }

    private static List<String> parts(String expressions) {
        return Arrays.stream(expressions.split(",")).map(String::strip).toList();
    }
}
