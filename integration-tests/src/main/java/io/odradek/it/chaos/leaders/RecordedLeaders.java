package io.odradek.it.chaos.leaders;

import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The leader changes of one topic, as {@code kafka-explain.sh --history --json} reports them.
 *
 * @param metadataGaps the periods for which the command says that no node has the metadata changes
 * @param completeSinceMs 0, or the time before which events exceeded the command's limit
 */
record RecordedLeaders(List<Change> changes, List<Period> metadataGaps, long completeSinceMs) {
    private static final Pattern CHANGE = Pattern.compile(
            "\"timeMs\":(\\d+),\"kind\":\"leader-changed\",[^{}]*?"
                    + "\"partition\":(\\d+),\"leaderEpoch\":(\\d+),\"old\":\"(\\w+)\",\"new\":\"(\\w+)\",\"cause\":\"([^\"]*)\"");
    private static final Pattern GAP = Pattern.compile("\\{\"node\":null,\"fromMs\":(\\d+),\"toMs\":(\\d+),");
    private static final Pattern TIME = Pattern.compile("\"timeMs\":(\\d+)");

    /** The leaders are -1 for none. */
    record Change(int partition, int epoch, int oldLeader, int newLeader, String cause, long timeMs) {}

    record Period(long fromMs, long toMs) {}

    static Command.Result query(Distribution dist, String bootstrapServers, String topic) {
        return Command.script(
                        dist,
                        "kafka-explain.sh",
                        "--bootstrap-server",
                        bootstrapServers,
                        "--history",
                        "--topic",
                        topic,
                        "--from",
                        "30d",
                        "--timeout-ms",
                        "20000",
                        "--json")
                .within(Duration.ofMinutes(2))
                .run();
    }

    static RecordedLeaders parse(String json) {
        return new RecordedLeaders(
                CHANGE.matcher(json).results().map(RecordedLeaders::change).toList(),
                GAP.matcher(json)
                        .results()
                        .map(gap -> new Period(Long.parseLong(gap.group(1)), Long.parseLong(gap.group(2))))
                        .toList(),
                json.contains("\"truncated\":true")
                        ? TIME.matcher(json)
                                .results()
                                .mapToLong(time -> Long.parseLong(time.group(1)))
                                .findFirst()
                                .orElse(0)
                        : 0);
    }

    private static Change change(MatchResult event) {
        return new Change(
                Integer.parseInt(event.group(2)),
                Integer.parseInt(event.group(3)),
                leader(event.group(4)),
                leader(event.group(5)),
                event.group(6),
                Long.parseLong(event.group(1)));
    }

    private static int leader(String text) {
        return text.equals("none") ? -1 : Integer.parseInt(text);
    }
}
