package io.odradek.tools.mirror.read;

import io.odradek.tools.cli.Failure;
import io.odradek.tools.cli.TopicPattern;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The topics and groups that a user means. */
final class Selection {
    private static final Pattern OF_MIRROR_MAKER =
            Pattern.compile("mm2-.*\\.internal|.*\\.checkpoints\\.internal|(.*\\.)?heartbeats");

    private Selection() {}

    /** Every expression must mean something: a misspelt name must not pass as compared. */
    static List<String> of(String option, @Nullable String expressions, Collection<String> names) {
        if (expressions == null) {
            return names.stream().sorted().toList();
        }
        var chosen = new TreeSet<String>();
        for (String expression : parts(expressions)) {
            List<String> meant = names.contains(expression)
                    ? List.of(expression)
                    : new TopicPattern(expression, false).filter(names);
            if (meant.isEmpty()) {
                throw new Failure("--%s '%s' matches no %s of the source that this user may see"
                        .formatted(option, expression, option));
            }
            chosen.addAll(meant);
        }
        return List.copyOf(chosen);
    }

    /** Whether MirrorMaker keeps its own state in the topic, and the user did not ask for it by name. */
    static boolean isOfMirrorMaker(String topic, @Nullable String expressions) {
        return OF_MIRROR_MAKER.matcher(topic).matches()
                && (expressions == null || !parts(expressions).contains(topic));
    }

    private static List<String> parts(String expressions) {
        return Arrays.stream(expressions.split(",")).map(String::strip).toList();
    }
}
