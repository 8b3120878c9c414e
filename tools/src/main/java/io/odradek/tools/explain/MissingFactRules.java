package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.explain.facts.MissingFact;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Says what could not be learned. Pure. */
record MissingFactRules(ClusterFacts facts, SuggestedCommands commands) {
    static final String DENIED = "not-authorized";
    static final String MISSED = "not-learned";

    List<Finding> findings() {
        Map<String, List<MissingFact>> byReason =
                facts.gaps().stream().collect(Collectors.groupingBy(MissingFact::reason, TreeMap::new, Collectors.toList()));
        return byReason.values().stream().map(MissingFactRules::finding).toList();
    }

    private static Finding finding(List<MissingFact> gaps) {
        String text = "This answer is incomplete. Not checked: %s. The reason: %s"
                .formatted(
                        gaps.stream().map(MissingFact::what).collect(Collectors.joining("; ")),
                        FindingFormat.withFullStop(gaps.getFirst().reason()));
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
