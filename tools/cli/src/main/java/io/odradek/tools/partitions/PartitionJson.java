package io.odradek.tools.partitions;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.jspecify.annotations.Nullable;

/** Reads and writes the JSON files of the reassignment and election commands, in Apache Kafka's formats. Pure. */
public final class PartitionJson {
    public static final Comparator<TopicPartition> ORDER =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    private static final long VERSION = 1;

    private PartitionJson() {}

    /**
     * Parses a reassignment: {@code {"version":1, "partitions":[{"topic":"t", "partition":0, "replicas":[1,2],
     * "log_dirs":["any","any"]}]}}.
     *
     * @throws CommandException naming the missing or invalid field
     */
    static SortedMap<TopicPartition, List<Integer>> assignment(String json) {
        SortedMap<TopicPartition, List<Integer>> assignment = new TreeMap<>(ORDER);
        Set<TopicPartition> duplicates = new TreeSet<>(ORDER);
        for (Map<?, ?> entry : entries(json, "partitions", true)) {
            TopicPartition partition = partition(entry);
            List<Integer> replicas = new ArrayList<>();
            for (Object replica : list(entry, "replicas")) {
                replicas.add(integer(replica, "replicas"));
            }
            logDirs(partition, entry, replicas);
            if (assignment.put(partition, replicas) != null) {
                duplicates.add(partition);
            }
        }
        if (!duplicates.isEmpty()) {
            throw new CommandException(
                    "Partition reassignment contains duplicate topic partitions: " + join(duplicates));
        }
        if (assignment.isEmpty()) {
            throw new CommandException("Partition reassignment list cannot be empty");
        }
        assignment.forEach(PartitionJson::distinct);
        return assignment;
    }

    private static void distinct(TopicPartition partition, List<Integer> replicas) {
        Set<Integer> seen = new HashSet<>();
        List<Integer> duplicates = replicas.stream()
                .filter(id -> !seen.add(id))
                .distinct()
                .sorted()
                .toList();
        if (replicas.isEmpty()) {
            throw new CommandException("Partition replica list cannot be empty: " + partition);
        }
        if (!duplicates.isEmpty()) {
            throw new CommandException(
                    "Partition replica lists may not contain duplicate entries: %s contains multiple entries for %s"
                            .formatted(
                                    partition,
                                    duplicates.stream().map(String::valueOf).collect(Collectors.joining(","))));
        }
    }

    private static void logDirs(TopicPartition partition, Map<?, ?> entry, List<Integer> replicas) {
        if (!(entry.get("log_dirs") instanceof List<?> dirs)) {
            return;
        }
        if (dirs.size() != replicas.size()) {
            throw new CommandException(
                    "Size of replicas list %s is different from size of log dirs list %s for partition %s"
                            .formatted(replicas, dirs, partition));
        }
    }

    /** The target log directory of each replica whose entry is not "any". */
    static Map<TopicPartitionReplica, String> logDirs(String json) {
        Map<TopicPartitionReplica, String> all = new HashMap<>();
        for (Map<?, ?> entry : entries(json, "partitions", true)) {
            TopicPartition partition = partition(entry);
            List<?> replicas = list(entry, "replicas");
            if (entry.get("log_dirs") instanceof List<?> dirs) {
                for (int i = 0; i < Math.min(dirs.size(), replicas.size()); i++) {
                    String dir = String.valueOf(dirs.get(i));
                    if (!dir.equals("any")) {
                        all.put(
                                new TopicPartitionReplica(
                                        partition.topic(), partition.partition(), integer(replicas.get(i), "replicas")),
                                dir);
                    }
                }
            }
        }
        return all;
    }

    /** The topics of {@code {"topics":[{"topic":"t"}], "version":1}}. */
    static List<String> topics(String json) {
        List<String> topics = new ArrayList<>();
        for (Map<?, ?> entry : entries(json, "topics", true)) {
            topics.add(topic(entry));
        }
        Set<String> seen = new HashSet<>();
        List<String> duplicates =
                topics.stream().filter(t -> !seen.add(t)).distinct().toList();
        if (!duplicates.isEmpty()) {
            throw new CommandException(
                    "List of topics to reassign contains duplicate entries: " + String.join(",", duplicates));
        }
        return topics;
    }

    /** The partitions of {@code {"partitions":[{"topic":"t", "partition":0}]}}. */
    static SortedSet<TopicPartition> partitions(String json) {
        SortedSet<TopicPartition> partitions = new TreeSet<>(ORDER);
        Set<TopicPartition> duplicates = new TreeSet<>(ORDER);
        for (Map<?, ?> entry : entries(json, "partitions", false)) {
            if (!partitions.add(partition(entry))) {
                duplicates.add(partition(entry));
            }
        }
        if (!duplicates.isEmpty()) {
            throw new CommandException(
                    "Replica election data contains duplicate partitions: [" + list(duplicates) + "]");
        }
        return partitions;
    }

    public static String write(SortedMap<TopicPartition, List<Integer>> assignment) {
        List<Object> partitions = new ArrayList<>();
        assignment.forEach((partition, replicas) -> partitions.add(new Entry(
                partition.topic(),
                partition.partition(),
                replicas,
                replicas.stream().map(_ -> "any").toList())));
        return Json.write(Json.object("version", VERSION, "partitions", partitions));
    }

    /** Joins the partitions with a comma and a space. */
    static String list(Iterable<TopicPartition> partitions) {
        return join(partitions).replace(",", ", ");
    }

    static String join(Iterable<TopicPartition> partitions) {
        List<String> names = new ArrayList<>();
        partitions.forEach(p -> names.add(p.toString()));
        return String.join(",", names);
    }

    private static List<Map<?, ?>> entries(String json, String field, boolean versioned) {
        Object document;
        try {
            document = Json.parse(json);
        } catch (CommandException e) {
            throw new CommandException("Failed to parse the JSON: " + e.getMessage(), e);
        }
        if (!(document instanceof Map<?, ?> fields)) {
            throw new CommandException("The file is not a JSON object");
        }
        Object version = fields.get("version");
        if (versioned && version != null && !version.equals(VERSION)) {
            throw new CommandException("Not supported version field value " + version);
        }
        List<Map<?, ?>> entries = new ArrayList<>();
        for (Object entry : list(fields, field)) {
            if (!(entry instanceof Map<?, ?> map)) {
                throw new CommandException(
                        "An entry of %s is not a JSON object: %s".formatted(field, Json.write(entry)));
            }
            entries.add(map);
        }
        return entries;
    }

    private static TopicPartition partition(Map<?, ?> entry) {
        return new TopicPartition(topic(entry), integer(entry.get("partition"), "partition"));
    }

    private static String topic(Map<?, ?> entry) {
        if (entry.get("topic") instanceof String topic) {
            return topic;
        }
        throw new CommandException("An entry has no field \"topic\": " + Json.write(entry));
    }

    private static List<?> list(Map<?, ?> fields, String name) {
        if (fields.get(name) instanceof List<?> list) {
            return list;
        }
        throw new CommandException("There is no list \"%s\" in %s".formatted(name, Json.write(fields)));
    }

    private static int integer(@Nullable Object value, String field) {
        if (value instanceof Long number && number == (long) number.intValue()) {
            return number.intValue();
        }
        throw new CommandException("Expected an integer in \"%s\", found %s".formatted(field, Json.write(value)));
    }

    public record Entry(String topic, int partition, List<Integer> replicas, List<String> log_dirs) {}
}
