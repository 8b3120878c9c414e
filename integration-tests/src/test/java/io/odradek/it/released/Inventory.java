package io.odradek.it.released;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.oracle.TopicReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Lists all user data and settings of a cluster, as clients see them, in human-readable lines. For a compacted topic it
 * lists only the latest value of each key, because older values may be removed at any time.
 */
public final class Inventory {
    private static final Set<ConfigEntry.ConfigSource> SET = Set.of(
            ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG,
            ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG,
            ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG,
            ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);

    /** Longer values are represented by their checksum. */
    private static final int LONG = 100;

    private final ProcessCluster cluster;
    private final Admin admin;
    private final List<String> lines = new ArrayList<>();

    private Inventory(ProcessCluster cluster) {
        this.cluster = cluster;
        this.admin = cluster.admin();
    }

    static List<String> of(ProcessCluster cluster) throws Exception {
        var inventory = new Inventory(cluster);
        inventory.settings();
        inventory.groups();
        inventory.topics();
        inventory.lines.addAll(StoredTokens.inventory(cluster));
        inventory.lines.addAll(StoredSchemas.inventory(cluster));
        inventory.lines.addAll(StoredMirrors.inventory(cluster));
        return inventory.lines;
    }

    /** What an import or export must keep. Apache Kafka 2.8 can list it too. */
    public static List<String> transferred(ProcessCluster cluster, boolean withUsers) throws Exception {
        var inventory = new Inventory(cluster);
        inventory.clusterId();
        inventory.access(withUsers);
        for (GroupListing group : inventory.admin.listGroups().all().get()) {
            inventory
                    .offsets(group.groupId())
                    .forEach((at, offset) -> inventory.lines.add(group.groupId() + " " + at + " " + offset));
        }
        List<TopicPartition> partitions = new ArrayList<>();
        for (TopicDescription topic : ProcessCluster.allTopics(inventory.admin)) {
            inventory.placement(topic);
            if (!topic.isInternal()) {
                topic.partitions()
                        .forEach(partition -> partitions.add(new TopicPartition(topic.name(), partition.partition())));
            }
        }
        inventory.lines.addAll(committed(cluster, partitions));
        return inventory.lines;
    }

    private void clusterId() throws Exception {
        lines.add("cluster " + admin.describeCluster().clusterId().get());
    }

    private void settings() throws Exception {
        clusterId();
        configs(new ConfigResource(ConfigResource.Type.BROKER, ""));
        // Only running brokers can be queried.
        for (Node broker : sorted(admin.describeCluster().nodes().get())) {
            configs(new ConfigResource(ConfigResource.Type.BROKER, broker.idString()));
        }
        access(true);
    }

    private void access(boolean withUsers) throws Exception {
        var found = new TreeSet<String>();
        admin.describeClientQuotas(ClientQuotaFilter.all())
                .entities()
                .get()
                .forEach((entity, quotas) ->
                        found.add("quota of %s: %s".formatted(new TreeMap<>(entity.entries()), new TreeMap<>(quotas))));
        if (withUsers) {
            admin.describeUserScramCredentials()
                    .all()
                    .get()
                    .forEach((user, described) -> found.add("user " + user + ": " + described.credentialInfos()));
        }
        admin.describeAcls(AclBindingFilter.ANY).values().get().forEach(acl -> found.add("acl " + acl));
        lines.addAll(found);
    }

    private static List<Node> sorted(Collection<Node> nodes) {
        return nodes.stream().sorted(Comparator.comparingInt(Node::id)).toList();
    }

    private void configs(ConfigResource resource) throws Exception {
        Config config = requireNonNull(
                admin.describeConfigs(List.of(resource)).all().get().get(resource));
        String whose = resource.isDefault()
                ? "all brokers"
                : resource.type().name().toLowerCase(Locale.ROOT) + " " + resource.name();
        config.entries().stream()
                .filter(e -> SET.contains(e.source()))
                // Skip cluster-wide defaults, which every broker also reports.
                .filter(e ->
                        resource.isDefault() || e.source() != ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG)
                .map(e -> "setting of %s: %s=%s".formatted(whose, e.name(), e.value()))
                .sorted()
                .forEach(lines::add);
    }

    private void groups() throws Exception {
        var types = new TreeMap<String, String>();
        for (GroupListing group : admin.listGroups().valid().get()) {
            types.put(group.groupId(), group.type().map(Object::toString).orElse("?"));
        }
        for (var group : types.entrySet()) {
            lines.add("group " + group.getKey() + ": " + group.getValue());
            if (group.getValue().equals(GroupType.SHARE.toString())) {
                shareGroup(group.getKey());
                continue;
            }
            if (group.getValue().equals(GroupType.STREAMS.toString())) {
                topology(group.getKey());
            }
            offsets(group.getKey()).entrySet().stream()
                    .map(e -> "offset of %s in %s: %d %s"
                            .formatted(
                                    group.getKey(),
                                    e.getKey(),
                                    e.getValue().offset(),
                                    e.getValue().metadata()))
                    .map(String::strip)
                    .sorted()
                    .forEach(lines::add);
        }
    }

    private Map<TopicPartition, OffsetAndMetadata> offsets(String group) throws Exception {
        return admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get();
    }

    private void shareGroup(String group) throws Exception {
        configs(new ConfigResource(ConfigResource.Type.GROUP, group));
        admin.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(group)
                .get()
                .forEach((partition, info) ->
                        lines.add("start offset of %s in %s: %d".formatted(group, partition, info.startOffset())));
    }

    private void topology(String group) throws Exception {
        for (var described :
                admin.describeStreamsGroups(List.of(group)).all().get().values()) {
            described
                    .subtopologies()
                    .forEach(part -> lines.add("subtopology %s of %s reads %s"
                            .formatted(part.subtopologyId(), group, part.sourceTopics())));
        }
    }

    /** What read_committed returns, and the producer id of each transactional id. */
    private void transactions(String topic) throws Exception {
        var read = TopicReader.readAll(cluster.client(Map.of("isolation.level", "read_committed")), topic, 1);
        read.getFirst().forEach(record -> lines.add("%s-0 committed @%d".formatted(topic, record.offset())));
        admin.listTransactions().all().get().stream()
                .map(listed ->
                        "transactional id %s: producer %d".formatted(listed.transactionalId(), listed.producerId()))
                .sorted()
                .forEach(lines::add);
    }

    private void placement(TopicDescription topic) {
        lines.add("topic %s: id %s, replicas %s"
                .formatted(
                        topic.name(),
                        topic.topicId(),
                        topic.partitions().stream()
                                .map(p -> p.replicas().stream().map(n -> n.id()).toList())
                                .toList()));
    }

    private void topics() throws Exception {
        Set<String> names = new TreeSet<>(admin.listTopics().names().get());
        Map<String, TopicDescription> topics =
                admin.describeTopics(names).allTopicNames().get();
        for (String name : names) {
            TopicDescription topic = requireNonNull(topics.get(name));
            placement(topic);
            configs(new ConfigResource(ConfigResource.Type.TOPIC, name));
            boolean compacted = lines.contains("setting of topic " + name + ": cleanup.policy=compact");
            var read = TopicReader.readAll(
                    cluster.client(Map.of()), name, topic.partitions().size());
            if (name.equals(CoordinatorData.TRANSACTED)) {
                transactions(name);
            }
            for (var partition : read) {
                records(partition, compacted);
                if (!compacted) {
                    search(partition);
                }
            }
        }
    }

    private void records(List<ConsumerRecord<byte[], byte[]>> partition, boolean compacted) {
        if (!compacted) {
            partition.forEach(r -> lines.add("%s-%d @%d ".formatted(r.topic(), r.partition(), r.offset()) + text(r)));
            return;
        }
        var latest = new TreeMap<String, String>();
        for (var record : partition) {
            String key = record.topic() + "-" + record.partition() + " latest " + text(record.key());
            if (record.value() == null) {
                latest.remove(key);
            } else {
                latest.put(key, text(record.value()));
            }
        }
        latest.forEach((key, value) -> lines.add(key + "=" + value));
    }

    /** Records the offset that the time index returns for the largest timestamp. */
    private void search(List<ConsumerRecord<byte[], byte[]>> partition) throws Exception {
        long latest =
                partition.stream().mapToLong(ConsumerRecord::timestamp).max().orElse(-1);
        if (latest > 0) {
            var at = new TopicPartition(
                    partition.getFirst().topic(), partition.getFirst().partition());
            var spec = Map.of(at, OffsetSpec.forTimestamp(latest));
            long found = admin.listOffsets(spec).partitionResult(at).get().offset();
            lines.add("%s has t=%d @%d".formatted(at, latest, found));
        }
    }

    private static String text(ConsumerRecord<byte[], byte[]> record) {
        String headers = Stream.of(record.headers().toArray())
                .map(h -> " " + h.key() + ":" + text(h.value()))
                .collect(Collectors.joining());
        return "t=%d %s=%s%s".formatted(record.timestamp(), text(record.key()), text(record.value()), headers);
    }

    private static String text(byte @Nullable [] bytes) {
        if (bytes == null) {
            return "-";
        }
        if (bytes.length > LONG) {
            var sum = new CRC32();
            sum.update(bytes);
            return "%d bytes with CRC %08x".formatted(bytes.length, sum.getValue());
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Returns the committed records; for a compacted topic, the last record of each key. */
    public static Collection<String> committed(ProcessCluster cluster, List<TopicPartition> partitions) {
        Map<String, String> records = new HashMap<>();
        try (var consumer = new KafkaConsumer<>(
                cluster.client(Map.of("isolation.level", "read_committed", "max.poll.records", "1000000")),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            Await.until("all records are consumed", Duration.ofMinutes(2), () -> {
                for (var record : consumer.poll(Duration.ofMillis(200))) {
                    String at = record.topic() + "-" + record.partition();
                    boolean compacted = at.startsWith("compacted") || at.startsWith("_schemas");
                    records.put(
                            at + " " + (compacted ? record.key() : record.offset()),
                            "%s@%d %d %s=%s %s"
                                    .formatted(
                                            at,
                                            record.offset(),
                                            record.timestamp(),
                                            record.key(),
                                            record.value(),
                                            List.of(record.headers().toArray())));
                }
                return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
            });
        }
        return records.values();
    }

    /** Reports only the lines that differ. */
    public static void assertSame(List<String> expected, List<String> found) {
        Map<String, Integer> surplus = new TreeMap<>();
        expected.forEach(line -> surplus.merge(line, -1, Integer::sum));
        found.forEach(line -> surplus.merge(line, 1, Integer::sum));
        assertEquals(
                List.of(),
                surplus.entrySet().stream()
                        .filter(line -> line.getValue() != 0)
                        .map(line -> (line.getValue() < 0 ? "missing: " : "nobody wrote: ") + line.getKey())
                        .limit(50)
                        .toList());
    }
}
