package io.odradek.tools.explain;

import io.odradek.tools.explain.facts.ClusterFacts;
import io.odradek.tools.explain.facts.MissingFact;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reports the facts that a diagnosis could not collect, and why. Pure. */
record MissingFactRules(ClusterFacts facts, SuggestedCommands commands) {
    static final String DENIED = "not-authorized";
    static final String MISSED = "not-learned";

    List<Finding> findings() {
        Map<String, List<MissingFact>> byReason = facts.gaps().stream()
                .collect(Collectors.groupingBy(MissingFact::reason, TreeMap::new, Collectors.toList()));
        return byReason.values().stream().map(MissingFactRules::finding).toList();
    }

    private static Finding finding(List<MissingFact> gaps) {
        String text = "This diagnosis is incomplete. Not checked: %s. Reason: %s"
                .formatted(
                        gaps.stream().map(MissingFact::what).collect(Collectors.joining("; ")),
                        FindingFormat.withFullStop(gaps.getFirst().reason()));
        return gaps.getFirst().denied()
                ? Finding.warning(
                        DENIED,
                        text,
                        "Run this as a user with these permissions (--command-config), or grant them with"
                                + " kafka-acls.sh.")
                : Finding.warning(
                        MISSED,
                        text,
                        "Fix the other findings and run this again. Give a busy cluster more time with"
                                + " --timeout-ms 15000.");
    }

    /** Reports that the requested topic or group does not exist, but only if every request succeeded. */
    List<Finding> absent(String cause, String text, String tool, String arguments, Object... values) {
        return facts.gaps().isEmpty()
                ? List.of(Finding.problem(cause, text, commands.of(tool, arguments, values)))
                : List.of();
    }
}
