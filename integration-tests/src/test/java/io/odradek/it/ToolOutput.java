package io.odradek.it;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The exit status and output of a command, normalized to remove what differs between runs. */
record ToolOutput(int status, String out, String err) {

    /** How closely two outputs match, in ascending order. */
    enum Similarity {
        /** Nothing relevant matches. */
        OTHER,
        /** The exit status matches. */
        STATUS,
        /** The exit status and the error message match; ours may add more text. */
        WORDS,
        /** The exit status and the lines of stdout match, in any order; stderr may differ. */
        OUT,
        /** Everything matches. */
        SAME
    }

    /** Apache Kafka's 4.4.0 tools list this version as supported, but no release has it yet. */
    private static final String UNRELEASED_VERSION = ", 4.5-IV0";

    private static final Pattern UUID = Pattern.compile("(?<![\\w-])[A-Za-z0-9_-]{22}(?![\\w-])");

    /** A delegation token's HMAC, and its dates, which change from minute to minute. */
    private static final Pattern TOKEN_HMAC_OR_DATE =
            Pattern.compile("[A-Za-z0-9+/]{86}==|\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d(?!:)");

    private static final Pattern VOLATILE_VALUES =
            Pattern.compile("\\d{13} *|\\d+ ms ago *|Epoch: *\\d+|HighWatermark: *\\d+|MaxFollowerLag(TimeMs)?: *\\d+");

    /** Configs of groups that were left behind by the side that ran first. */
    private static final Pattern LEFTOVER_GROUP =
            Pattern.compile("(?m)^Dynamic configs for group (perf-consumer-|test-group-|count).*\\R");

    /** A line of measured numbers, of which only the format is compared. */
    private static final Pattern MEASURED = Pattern.compile(
            "(?m)^(.*records/sec.*|\\d{4}-\\d\\d-\\d\\d .*|Share consumer \\d.*|Avg latency: .*|Percentiles: .*)$");

    /** The first sample of the latency tool, which has a varying number of decimals. */
    private static final Pattern FIRST_LATENCY = Pattern.compile("(?m)^0\t[\\d.]+$");

    private static final Pattern OFFSET_AND_LAG = Pattern.compile("(?<=\t)\\d+ *\t\\d+ *(?=\t)");

    /** Prefixes that Apache Kafka's tools put before an error message, such as exception class names. */
    private static final Pattern PREFIX =
            Pattern.compile("^((java|org|joptsimple)[\\w.$]*(Exception|Error): |requirement failed: |Error: "
                    + "|Error while executing (topic command |ACL command): ?|: |Command line error: )");

    private static final Pattern ARGPARSE = Pattern.compile("^kafka-[\\w-]+: error: (.*)");

    /** Parses the output file of {@link ToolRunner}. */
    static List<ToolOutput> read(String text, String suffix, String directory) {
        List<ToolOutput> outputs = new ArrayList<>();
        int at = 0;
        while (at < text.length()) {
            int end = text.indexOf('\n', at);
            String[] head = text.substring(at, end).split(" ", -1);
            int out = end + 1 + Integer.parseInt(head[1]);
            int err = out + Integer.parseInt(head[2]);
            outputs.add(new ToolOutput(
                    Integer.parseInt(head[0]),
                    normalize(text.substring(end + 1, out), suffix, directory),
                    normalize(text.substring(out, err), suffix, directory)));
            at = err + 1;
        }
        return outputs;
    }

    private static String normalize(String text, String suffix, String directory) {
        String plain = text.replace(directory, "$D").replace(UNRELEASED_VERSION, "");
        plain = LEFTOVER_GROUP.matcher(plain).replaceAll("");
        plain = TOKEN_HMAC_OR_DATE.matcher(plain).replaceAll("~");
        // A command-line option of the same length is not a UUID.
        plain = UUID.matcher(plain)
                .replaceAll(m -> m.group().startsWith("-") ? Matcher.quoteReplacement(m.group()) : "<uuid>");
        // After the UUIDs, because a UUID may contain the suffix too.
        plain = plain.replace(suffix, "@");
        plain = FIRST_LATENCY.matcher(plain).replaceAll("0\t~");
        plain = MEASURED.matcher(plain).replaceAll(line -> maskDigits(line.group()));
        return OFFSET_AND_LAG
                .matcher(VOLATILE_VALUES.matcher(plain).replaceAll("~"))
                .replaceAll("~\t~");
    }

    /** Replaces every number with nines and keeps its number of decimals. */
    private static String maskDigits(String line) {
        return line.replaceAll("\\d", "9").replaceAll("(?<![.9])9+", "9");
    }

    static Similarity similarity(ToolOutput theirs, ToolOutput ours) {
        // A negative status means that the command timed out.
        if (theirs.status != ours.status || ours.status < 0) {
            return Similarity.OTHER;
        }
        if (lines(theirs.out).equals(lines(ours.out))) {
            if (lines(theirs.err).equals(lines(ours.err))) {
                return Similarity.SAME;
            }
            if (theirs.status == 0) {
                return Similarity.OUT;
            }
        }
        String message = theirs.errorMessage();
        return theirs.status != 0 && !message.isEmpty() && ours.errorMessage().startsWith(message)
                ? Similarity.WORDS
                : Similarity.STATUS;
    }

    private static List<String> lines(String text) {
        return text.lines()
                .map(String::strip)
                .filter(l -> !l.isEmpty())
                .sorted()
                .toList();
    }

    /** Extracts the error message. Some of Apache Kafka's tools print it on stdout. */
    private String errorMessage() {
        Stream<String> errorLines = err.isBlank() ? out.lines().filter(l -> l.startsWith("Error")) : err.lines();
        List<String> lines = errorLines.filter(l -> !l.isBlank()).toList();
        if (lines.isEmpty()) {
            return "";
        }
        boolean second = lines.getFirst().startsWith("Error while executing config command");
        String sentence = lines.get(second && lines.size() > 1 ? 1 : 0);
        sentence = lines.stream()
                .map(ARGPARSE::matcher)
                .filter(Matcher::matches)
                .map(m -> m.group(1))
                .findFirst()
                .orElse(sentence);
        Matcher prefix = PREFIX.matcher(sentence);
        while (prefix.find()) {
            sentence = sentence.substring(prefix.end());
            prefix = PREFIX.matcher(sentence);
        }
        return sentence.strip().replaceFirst("\\.$", "");
    }
}
