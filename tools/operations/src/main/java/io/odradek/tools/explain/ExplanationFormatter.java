package io.odradek.tools.explain;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Formats a diagnosis for a terminal. Text is wrapped; commands never are. Pure. */
final class ExplanationFormatter {
    private static final Pattern LINE = Pattern.compile("\\S.{0,107}(?= |$)|\\S+");

    private ExplanationFormatter() {}

    static List<String> lines(Explanation explanation) {
        List<String> lines = new ArrayList<>(List.of(printable(explanation.question())));
        if (explanation.severity() == Severity.OK) {
            lines.addAll(List.of("", "Nothing wrong was found."));
        }
        for (Finding finding : explanation.findings()) {
            lines.addAll(List.of("", finding.severity() + " " + finding.cause()));
            LINE.matcher(printable(finding.text())).results().forEach(line -> lines.add("  " + line.group()));
            if (!finding.next().isEmpty()) {
                lines.add("  Next:");
            }
            finding.next().forEach(step -> lines.add("    " + printable(step)));
        }
        return lines;
    }

    /** Clients choose their own ids, and must not be able to send control characters to the operator's terminal. */
    private static String printable(String text) {
        return text.replaceAll("\\p{Cc}", "?");
    }
}
