package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.Facts;
import io.odradek.tools.explain.facts.Gap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Says what could not be learned. Pure. */
record GapRules(Facts facts, Commands commands) {
    static final String DENIED = "not-authorized";
    static final String MISSED = "not-learned";

    List<Finding> findings() {
        Map<String, List<Gap>> byReason =
                facts.gaps().stream().collect(Collectors.groupingBy(Gap::why, TreeMap::new, Collectors.toList()));
        return byReason.values().stream().map(GapRules::finding).toList();
    }

    private static Finding finding(List<Gap> gaps) {
        String text = "This answer is incomplete. Not checked: %s. The reason: %s"
                .formatted(
                        gaps.stream().map(Gap::what).collect(Collectors.joining("; ")),
                        Words.closed(gaps.getFirst().why()));
        return gaps.getFirst().denied()
                ? Finding.warning(
                        DENIED,
                        text,
                        "Ask as a user who has these rights (--command-config), or have them granted with kafka-acls.sh.")
                : Finding.warning(
                        MISSED,
                        text,
                        "Deal with the other findings and ask again. Give a busy cluster more time with --timeout-ms 15000.");
    }

    /** For something that was asked about and not found: it does not exist only if everybody answered. */
    List<Finding> absent(String cause, String text, String tool, String arguments, Object... values) {
        return facts.gaps().isEmpty()
                ? List.of(Finding.problem(cause, text, commands.of(tool, arguments, values)))
                : List.of();
    }
}
