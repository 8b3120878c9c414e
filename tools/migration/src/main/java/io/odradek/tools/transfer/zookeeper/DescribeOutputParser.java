package io.odradek.tools.transfer.zookeeper;

import io.odradek.common.id.KafkaUuid;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.transfer.plan.MetadataRecordFactory;
import io.odradek.wire.control.metadata.AclRecord;
import io.odradek.wire.control.metadata.PartitionRecord;
import io.odradek.wire.control.metadatalog.MetadataRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * Parses the saved output of {@code kafka-topics.sh --describe}, {@code kafka-configs.sh --describe} and
 * {@code kafka-acls.sh --list}, in any order. An unrecognized line is an error, because it may be a retention config or
 * a Deny ACL. Confined to one thread.
 */
public final class DescribeOutputParser {

    /** @param id null before Apache Kafka 2.8 */
    record Topic(
            @Nullable UUID id,
            int count,
            Map<String, String> settings,
            SortedMap<Integer, PartitionRecord> partitions) {}

    private static final Pattern TOPIC = Pattern.compile(
            "Topic: ?(\\S+)\\s+(?:TopicId: ?(\\S+)\\s+)?PartitionCount: ?(\\d+)\\s+ReplicationFactor: ?\\d+\\s+Configs:(.*?)(\\s+MarkedForDeletion: ?true)?");
    private static final Pattern PARTITION = Pattern.compile(
            "Topic: ?(\\S+)\\s+Partition: ?(\\d+)\\s+Leader: ?\\S+\\s+Replicas: ?([\\d,]+)\\s+Isr:(.*)");
    private static final Pattern RESOURCE = Pattern.compile(
            "Current ACLs for resource `(?:ResourcePattern\\(resourceType=(\\w+), name=(.*), patternType=(\\w+)\\)|(\\w+):(?:(LITERAL|PREFIXED):)?(.*))`:");
    private static final Pattern ACL = Pattern.compile(
            "\\(principal=(?<who>.*), host=(?<host>.*), operation=(?<what>\\w+), permissionType=(?<may>\\w+)\\)");
    private static final Pattern LEGACY_ACL = Pattern.compile(
            "(?<who>.*) has (?<may>\\w+) permission for operations: (?<what>\\w+) from hosts: (?<host>.*)");
    private static final Pattern IGNORED_LINES = Pattern.compile(
            "|#.*|SLF4J.*|log4j:.*|(?i:warning):.*|Use --bootstrap-server instead.*|\\[\\d{4}-.*] (?:INFO|WARN) .*");

    final SortedMap<String, Topic> topics = new TreeMap<>();
    final List<MetadataRecord> acls = new ArrayList<>();
    final ConfigsOutputParser configs = new ConfigsOutputParser();
    private @Nullable AclRecord resource;

    /**
     * @param file the file name for error messages
     */
    public void read(Path file, String text) {
        int number = 0;
        for (String line : text.lines().map(String::strip).toList()) {
            number++;
            try {
                if (!IGNORED_LINES.matcher(line).matches()
                        && !topic(line)
                        && !partition(line)
                        && !resource(line)
                        && !acl(line)
                        && !configs.read(line)) {
                    throw new IllegalArgumentException(
                            "not recognized as output of kafka-topics.sh --describe, kafka-configs.sh"
                                    + " --describe (without --all) or kafka-acls.sh --list");
                }
            } catch (IllegalArgumentException e) {
                throw new CommandException(
                        "%s, line %d: %s. Save the output again, or correct the line."
                                .formatted(file, number, e.getMessage()),
                        e);
            }
        }
    }

    private boolean topic(String line) {
        Matcher topic = TOPIC.matcher(line);
        if (!topic.matches()) {
            return false;
        }
        UUID id = topic.group(2) == null ? null : KafkaUuid.parse(topic.group(2));
        topics.put(
                topic.group(1),
                new Topic(
                        id == null || KafkaUuid.isReserved(id) ? null : id,
                        Integer.parseInt(topic.group(3)),
                        ConfigsOutputParser.pairs(topic.group(4)),
                        new TreeMap<>()));
        return true;
    }

    private boolean partition(String line) {
        Matcher partition = PARTITION.matcher(line);
        if (!partition.matches()) {
            return false;
        }
        Topic topic = topics.get(partition.group(1));
        int number = Integer.parseInt(partition.group(2));
        if (topic == null || number >= topic.count) {
            throw new IllegalArgumentException("no earlier line declares this topic with that many partitions");
        }
        if (partition.group(4).matches(".*(Adding|Removing) Replicas: ?\\d.*")) {
            throw new IllegalArgumentException("the partition was being reassigned, which must complete first");
        }
        // The ISR in the saved output says nothing about the ISR at shutdown, so it is ignored.
        List<Integer> replicas = Arrays.stream(partition.group(3).split(","))
                .map(Integer::valueOf)
                .distinct()
                .toList();
        topic.partitions.put(
                number,
                PartitionRecord.newBuilder()
                        .setPartition(number)
                        .addAllReplicas(replicas)
                        .build());
        return true;
    }

    private boolean resource(String line) {
        Matcher named = RESOURCE.matcher(line);
        if (!named.matches()) {
            return false;
        }
        boolean legacy = named.group(1) == null;
        resource = AclRecord.newBuilder()
                .setResourceType(constant(ResourceType.values(), named.group(legacy ? 4 : 1))
                        .code())
                .setResourceName(named.group(legacy ? 6 : 2))
                .setPatternType(constant(
                                PatternType.values(),
                                Objects.requireNonNullElse(named.group(legacy ? 5 : 3), "LITERAL"))
                        .code())
                .build();
        return true;
    }

    private boolean acl(String line) {
        Matcher entry = (line.startsWith("(") ? ACL : LEGACY_ACL).matcher(line);
        if (resource == null || !entry.matches()) {
            return false;
        }
        AclRecord.Builder acl = resource.toBuilder()
                .setPrincipal(entry.group("who"))
                .setHost(entry.group("host"))
                .setOperation(
                        constant(AclOperation.values(), entry.group("what")).code())
                .setPermission(
                        constant(AclPermissionType.values(), entry.group("may")).code());
        acl.setId(MetadataRecordFactory.id(UUID.nameUUIDFromBytes(acl.build().toByteArray())));
        acls.add(MetadataRecord.newBuilder().setAcl(acl).build());
        return true;
    }

    private static <E extends Enum<E>> E constant(E[] all, String word) {
        return Arrays.stream(all)
                .filter(one -> !one.name().matches("UNKNOWN|ANY|MATCH")
                        && one.name().replace("_", "").equalsIgnoreCase(word.replace("_", "")))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown ACL value '" + word + "'"));
    }
}
