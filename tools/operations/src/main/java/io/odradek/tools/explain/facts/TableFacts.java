package io.odradek.tools.explain.facts;

import io.odradek.wire.message.DescribeTablesResponse.DescribedTable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/**
 * The Iceberg tables that a question is about.
 *
 * @param recent for the partitions in which a table may be behind, the first offset that became due within its
 *     {@link #allowedLagMs}
 */
public record TableFacts(List<DescribedTable> tables, Map<TopicPartition, Long> recent) {
    public static final TableFacts NONE = new TableFacts(List.of(), Map.of());

    private static final String TARGET_LAG = "iceberg.target.lag.ms";
    private static final long DEFAULT_TARGET_LAG_MS = 60_000;

    /** A commit waits for a merge of the table's files. */
    private static final long UPKEEP_MS = 300_000;

    public TableFacts {
        tables = List.copyOf(tables);
        recent = Map.copyOf(recent);
    }

    /** The consumer groups of the workers. A table has none until a worker has begun it. */
    public Set<String> groups() {
        return tables.stream()
                .map(DescribedTable::group)
                .filter(group -> !group.isEmpty())
                .collect(Collectors.toSet());
    }

    public TableFacts ofGroup(String group) {
        return new TableFacts(
                tables.stream()
                        .filter(table -> !group.isEmpty() && table.group().equals(group))
                        .toList(),
                recent);
    }

    /** Empty unless workers should write the table. */
    public static List<TopicPartition> partitions(DescribedTable table) {
        return IntStream.range(0, table.partitions())
                .mapToObj(index -> new TopicPartition(table.topic(), index))
                .toList();
    }

    public static long targetLagMs(DescribedTable table) {
        return table.configs().stream()
                .filter(config -> config.name().equals(TARGET_LAG))
                .mapToLong(config -> Long.parseLong(config.value().strip()))
                .findAny()
                .orElse(DEFAULT_TARGET_LAG_MS);
    }

    /** For how long a healthy worker may leave a record uncommitted. */
    public static long allowedLagMs(DescribedTable table) {
        return targetLagMs(table) + UPKEEP_MS;
    }
}
