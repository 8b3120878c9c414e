package io.odradek.tools.groups;

import io.odradek.tools.cli.CommandException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * The CSV format that {@code --export} writes and {@code --from-file} reads: {@code topic,partition,offset} for one
 * group, or {@code group,topic,partition,offset} for several. Fields may be quoted. Pure.
 */
final class OffsetCsv {

    private static final CSVFormat FORMAT =
            CSVFormat.DEFAULT.builder().setIgnoreSurroundingSpaces(true).get();

    private OffsetCsv() {}

    /** A line for each partition; with the group if there are several. */
    static List<String> lines(Map<String, Map<TopicPartition, Long>> plans, boolean multipleGroups) {
        List<String> lines = new ArrayList<>();
        plans.forEach((group, plan) -> plan.forEach((partition, offset) -> lines.add(
                multipleGroups
                        ? FORMAT.format(group, partition.topic(), partition.partition(), offset)
                        : FORMAT.format(partition.topic(), partition.partition(), offset))));
        return lines;
    }

    /**
     * Reads what {@link #lines} wrote.
     *
     * @param defaultGroup the group of lines that name none; empty if every line must name one
     * @throws CommandException naming the malformed line
     */
    static Map<String, Map<TopicPartition, Long>> parse(String text, String defaultGroup) {
        Map<String, Map<TopicPartition, Long>> plans = new HashMap<>();
        try (CSVParser parser = CSVParser.parse(text, FORMAT)) {
            for (CSVRecord row : parser) {
                List<String> fields = row.stream().map(String::strip).toList();
                if (!fields.equals(List.of("")) && !add(fields, defaultGroup, plans)) {
                    throw new CommandException("--from-file: line %d, '%s', is not of the form %s"
                            .formatted(
                                    parser.getCurrentLineNumber(),
                                    String.join(",", fields),
                                    defaultGroup.isEmpty()
                                            ? "group,topic,partition,offset"
                                            : "topic,partition,offset"));
                }
            }
        } catch (IOException | UncheckedIOException e) {
            throw new CommandException(
                    "--from-file is not valid CSV: "
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage(),
                    e);
        }
        return plans;
    }

    /** Returns false if the fields are malformed. */
    private static boolean add(List<String> fields, String defaultGroup, Map<String, Map<TopicPartition, Long>> plans) {
        boolean hasGroup = fields.size() == 4;
        if (!hasGroup && (fields.size() != 3 || defaultGroup.isEmpty())) {
            return false;
        }
        int at = hasGroup ? 1 : 0;
        try {
            plans.computeIfAbsent(hasGroup ? fields.getFirst() : defaultGroup, _ -> new HashMap<>())
                    .put(
                            new TopicPartition(fields.get(at), Integer.parseInt(fields.get(at + 1))),
                            Long.parseLong(fields.get(at + 2)));
            return true;
        } catch (NumberFormatException _) {
            return false;
        }
    }
}
