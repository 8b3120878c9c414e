package io.odradek.tools.mirror.manage;

import io.odradek.common.text.TerminalText;
import io.odradek.tools.cli.Json;
import io.odradek.tools.cli.TablePrinter;
import io.odradek.wire.api.MirrorState;
import io.odradek.wire.message.AlterMirrorsResponse;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedConfig;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedEnd;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedMirror;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedPartition;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedTopic;
import io.odradek.wire.message.DescribeMirrorsResponse.DescribedTransaction;
import io.odradek.wire.message.DescribeMirrorsResponse.FencedTopic;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints mirrors, and the reports of stopped topics. */
record MirrorText(PrintWriter out) {
    private static final int OBSTACLES_MAX = 10;

    static boolean isStopped(DescribedTopic topic) {
        return topic.state().equals(MirrorState.STOPPED.name());
    }

    /** The fields of DescribeMirrors. */
    static String json(List<DescribedMirror> mirrors, List<FencedTopic> fenced) {
        return TerminalText.printableJson(Json.write(
                fenced.isEmpty()
                        ? Json.object("mirrors", mirrors)
                        : Json.object("mirrors", mirrors, "fencedTopics", fenced)));
    }

    /** What a stop of these topics may be waiting for: the mirror's problems, and the first few partitions' messages. */
    static List<String> obstacles(DescribedMirror mirror, List<DescribedTopic> topics) {
        Stream<String> ofPartitions = topics.stream()
                .filter(topic -> !isStopped(topic))
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> !partition.message().isEmpty())
                        .map(partition -> topic.name() + "-" + partition.partition() + ": " + partition.message()));
        return Stream.concat(mirror.problems().stream(), ofPartitions.limit(OBSTACLES_MAX))
                .toList();
    }

    void line(String text) {
        out.println(TerminalText.printable(text));
    }

    void table(List<String> headers, Stream<List<String>> rows) {
        TablePrinter.print(
                out,
                headers,
                rows.map(row -> row.stream().map(TerminalText::printable).toList())
                        .toList());
    }

    /** Prints a line for each topic, the failed ones to {@code failures}, and returns the names of the others. */
    Set<String> results(String done, List<AlterMirrorsResponse.TopicResult> results, MirrorText failures) {
        Set<String> accepted = new TreeSet<>();
        for (AlterMirrorsResponse.TopicResult result : results) {
            if (result.errorCode() == 0) {
                accepted.add(result.name());
                line("%s topic %s.".formatted(done, result.name()));
            } else {
                failures.line("Failed for topic %s: %s"
                        .formatted(result.name(), MirrorsClient.reason(result.errorCode(), result.errorMessage())));
            }
        }
        return accepted;
    }

    void list(List<DescribedMirror> mirrors) {
        table(
                List.of("MIRROR", "TOPICS", "STOPPED", "SOURCE-CLUSTER-ID", "BOOTSTRAP-SERVERS"),
                mirrors.stream()
                        .map(mirror -> List.of(
                                mirror.name(),
                                Integer.toString(mirror.topics().size()),
                                Long.toString(mirror.topics().stream()
                                        .filter(MirrorText::isStopped)
                                        .count()),
                                mirror.sourceClusterId().isEmpty() ? "-" : mirror.sourceClusterId(),
                                servers(mirror))));
    }

    void fenced(List<FencedTopic> topics) {
        if (!topics.isEmpty()) {
            out.println();
            line("These topics refuse writes, because a mirror has moved them to another cluster:");
            table(List.of("TOPIC", "OWNER"), topics.stream().map(topic -> List.of(topic.name(), topic.owner())));
        }
    }

    static String servers(DescribedMirror mirror) {
        return mirror.configs().stream()
                .filter(config -> config.name().equals("bootstrap.servers"))
                .map(MirrorText::value)
                .collect(Collectors.joining());
    }

    private static String value(DescribedConfig config) {
        return Objects.requireNonNullElse(config.value(), "[hidden]");
    }

    void describe(DescribedMirror mirror) {
        line("Mirror " + mirror.name()
                + (mirror.sourceClusterId().isEmpty() ? "" : " of cluster " + mirror.sourceClusterId()));
        mirror.configs().forEach(config -> line("  " + config.name() + "=" + value(config)));
        mirror.rules()
                .forEach(rule -> line((rule.include() ? "  Includes topics: " : "  Excludes topics: ") + rule.regex()));
        if (!mirror.topics().stream().allMatch(MirrorText::isStopped)) {
            line(
                    mirror.hasCut()
                            ? "  A failover would keep transactions whole."
                            : "  A failover may cut transactions.");
        }
        mirror.problems().forEach(problem -> line("  Problem: " + problem));
        if (!mirror.topics().isEmpty()) {
            out.println();
            table(
                    List.of("TOPIC", "PARTITION", "STATE", "SOURCE-OFFSET", "OFFSET", "LAG", "LAG-MS", "MESSAGE"),
                    mirror.topics().stream()
                            .flatMap(topic -> topic.partitions().stream().map(partition -> row(topic, partition))));
        }
        recoveryPoints(
                mirror.topics().stream().filter(topic -> !isStopped(topic)).toList());
        mirror.topics().forEach(this::report);
    }

    /** A table of its own, because scripts read the other one's columns by their position. */
    private void recoveryPoints(List<DescribedTopic> running) {
        if (!running.isEmpty()) {
            out.println();
            table(
                    List.of("PARTITION", "TRANSACTIONS", "RECOVERY-OFFSET", "RECOVERY-MS"),
                    running.stream()
                            .flatMap(topic -> topic.partitions().stream()
                                    .map(partition -> List.of(
                                            topic.name() + "-" + partition.partition(),
                                            topic.hasCut() ? "whole" : "may be cut",
                                            number(partition.recoveryOffset()),
                                            number(partition.recoveryMs())))));
        }
    }

    private static List<String> row(DescribedTopic topic, DescribedPartition partition) {
        boolean known = partition.sourceOffset() >= 0 && partition.offset() >= 0;
        return List.of(
                topic.name(),
                Integer.toString(partition.partition()),
                partition.state(),
                number(partition.sourceOffset()),
                number(partition.offset()),
                number(known ? Math.max(0, partition.sourceOffset() - partition.offset()) : -1),
                number(partition.lagMs()),
                partition.message());
    }

    private static String number(long value) {
        return value < 0 ? "-" : Long.toString(value);
    }

    /** For a topic that has not stopped, only what a failback has moved to quarantine, if anything. */
    void report(DescribedTopic topic) {
        List<String> lines = new ArrayList<>();
        for (DescribedPartition partition : topic.partitions()) {
            String prefix = "  " + topic.name() + "-" + partition.partition() + ": ";
            facts(topic, partition).forEach(fact -> lines.add(prefix + fact));
        }
        topic.skippedGroups().forEach(group -> lines.add("  Group offsets not stored: " + group));
        topic.notes().forEach(note -> lines.add("  " + note));
        if (isStopped(topic) || !lines.isEmpty()) {
            out.println();
            line("Topic " + topic.name() + (isStopped(topic) ? " is writable after " + outcome(topic) : ":"));
            lines.forEach(this::line);
        }
    }

    private static String outcome(DescribedTopic topic) {
        if (!topic.forced()) {
            return "a planned switch. Transactions are whole.";
        }
        boolean whole = topic.endedAtCut()
                && topic.partitions().stream()
                        .map(DescribedPartition::end)
                        .noneMatch(end -> end != null && end.beyondCut());
        return "a failover. " + (whole ? "Transactions are whole." : "Transactions may be cut.");
    }

    private static List<String> facts(DescribedTopic topic, DescribedPartition partition) {
        List<String> facts = new ArrayList<>();
        DescribedEnd end = isStopped(topic) ? partition.end() : null;
        if (end != null) {
            facts.add("the first offset not copied is " + partition.offset()
                    + (topic.forced() ? "; " + missing(partition, end) : ""));
        }
        if (partition.discardedFrom() < partition.discardedTo()) {
            facts.add(
                    "offsets %d to %d were moved to quarantine; kafka-dump-log.sh prints the files in the leader's .quarantine directory"
                            .formatted(partition.discardedFrom(), partition.discardedTo() - 1));
        }
        if (end == null) {
            return facts;
        }
        if (end.beyondCut()) {
            facts.add("it keeps commits from after the cut, because compaction or an upload had passed the cut");
        }
        for (DescribedTransaction open : end.aborted()) {
            facts.add("aborted the transaction of producer %d (epoch %d) that began at offset %d"
                    .formatted(open.producerId(), open.producerEpoch(), open.firstOffset()));
        }
        if (end.abortedCount() > end.aborted().size()) {
            facts.add("aborted %d more transactions"
                    .formatted(end.abortedCount() - end.aborted().size()));
        }
        return facts;
    }

    private static String missing(DescribedPartition partition, DescribedEnd end) {
        if (end.sourceSeenMs() < 0 || partition.sourceOffset() < 0) {
            return "the source's end is unknown, so any later record may be missing";
        }
        return "the source ended at %d on %s, so %s; later records are unknown"
                .formatted(
                        partition.sourceOffset(),
                        Instant.ofEpochMilli(end.sourceSeenMs()),
                        partition.sourceOffset() > partition.offset()
                                ? "offsets %d to %d are missing"
                                        .formatted(partition.offset(), partition.sourceOffset() - 1)
                                : "nothing was missing then");
    }
}
