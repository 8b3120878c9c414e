package io.odradek.tools.cli;

import io.odradek.common.id.ReservedTopics;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * Selects topics by a regular expression that must match the whole name, in which a comma means <em>or</em>. A null
 * expression selects all topics.
 */
public final class TopicPattern {

    private final @Nullable Pattern pattern;
    private final boolean excludeInternal;

    public TopicPattern(@Nullable String expression, boolean excludeInternal) {
        this.pattern = expression == null ? null : compile(expression);
        this.excludeInternal = excludeInternal;
    }

    private static Pattern compile(String expression) {
        String alternatives =
                expression.strip().replace(',', '|').replace(" ", "").replaceAll("^[\"']+|[\"']+$", "");
        try {
            return Pattern.compile(alternatives);
        } catch (PatternSyntaxException e) {
            throw new CommandException("%s is an invalid regex: %s".formatted(expression, e.getDescription()), e);
        }
    }

    public boolean matches(String topic) {
        return !(excludeInternal && ReservedTopics.INTERNAL.contains(topic))
                && (pattern == null || pattern.matcher(topic).matches());
    }

    /** Returns the matching topics, sorted. */
    public List<String> filter(Collection<String> topics) {
        return topics.stream().filter(this::matches).sorted().toList();
    }
}
