package io.odradek.common.text;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;

/** Reads a comma-separated list of regular expressions, as MirrorMaker's configs have them. Pure. */
public final class RegexList {
    /** A comma inside an escape, a character class or a counted repeat, or before a repeat, belongs to an expression. */
    private static final Pattern TOKEN = Pattern.compile("""
            \\\\Q.*?(?:\\\\E|\\z) | \\\\.
            | \\[\\^?]?(?:\\[:\\^?\\w+:] | \\\\. | [^]])*+]?
            | \\{\\d+,\\d*}
            | (?<comma>\\s*+,\\s*+(?![*+?{])) | \\s++ | .
            """, Pattern.COMMENTS | Pattern.DOTALL);

    private RegexList() {}

    /** One expression that matches what any in the list does. A comma inside parentheses separates nothing. */
    public static String asAlternatives(String list) {
        var joined = new StringBuilder();
        int depth = 0;
        for (Matcher token = TOKEN.matcher(list); token.find(); ) {
            String text = token.group();
            depth += text.equals("(") ? 1 : text.equals(")") ? -1 : 0;
            joined.append(depth == 0 && token.group("comma") != null ? "|" : text);
        }
        return joined.toString();
    }

    /** Expressions that together match exactly these topics, each short enough for a broker to compile. */
    public static List<String> ofTopicNames(List<String> names) {
        return names.stream()
                .map(name -> name.replace(".", "[.]"))
                .gather(Gatherers.windowFixed(50))
                .map(some -> String.join("|", some))
                .toList();
    }
}
