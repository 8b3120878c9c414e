package io.odradek.it.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ProcessCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A cluster's contents as clients see them, as text lines that can be compared after the cluster has stopped. */
record ClusterContents(SortedSet<String> lines) {

    static Collection<TopicDescription> topics(Admin admin) throws Exception {
        return admin.describeTopics(admin.listTopics(new ListTopicsOptions().listInternal(true))
                        .names()
                        .get())
                .allTopicNames()
                .get()
                .values();
    }

    /** Adds ACLs, quotas and, optionally, a SCRAM user. */
    static void addAccess(Admin admin, boolean scram) throws Exception {
        admin.createAcls(List.of(
                        new AclBinding(
                                new ResourcePattern(ResourceType.TOPIC, "plain", PatternType.PREFIXED),
                                new AccessControlEntry(
                                        "User:CN=anna, O=shop",
                                        "*",
                                        AclOperation.DESCRIBE_CONFIGS,
                                        AclPermissionType.ALLOW)),
                        new AclBinding(
                                new ResourcePattern(ResourceType.TRANSACTIONAL_ID, "*", PatternType.LITERAL),
                                new AccessControlEntry(
                                        "User:bert", "127.0.0.1", AclOperation.WRITE, AclPermissionType.DENY))))
                .all()
                .get();
        var rate = List.of(
                new ClientQuotaAlteration.Op("producer_byte_rate", 5e8),
                new ClientQuotaAlteration.Op("consumer_byte_rate", 6e8));
        admin.alterClientQuotas(Stream.of(
                                Map.of("user", "anna"),
                                Map.of("user", "CN=bert, O=shop", "client-id", "till"),
                                Collections.<String, String>singletonMap("client-id", null))
                        .map(entity -> new ClientQuotaAlteration(new ClientQuotaEntity(entity), rate))
                        .toList())
                .all()
                .get();
        if (scram) {
            admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "anna", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 5000), "secret")))
                    .all()
                    .get();
        }
    }

    static ClusterContents of(ProcessCluster cluster, boolean scram) throws Exception {
        Admin admin = cluster.admin();
        SortedSet<String> lines = new TreeSet<>(
                Set.of("cluster " + admin.describeCluster().clusterId().get()));
        List<TopicPartition> partitions = new ArrayList<>();
        for (TopicDescription topic : topics(admin)) {
            topic.partitions().forEach(partition -> {
                lines.add("%s-%d %s on %s"
                        .formatted(
                                topic.name(),
                                partition.partition(),
                                topic.topicId(),
                                partition.replicas().stream()
                                        .map(node -> node.id())
                                        .toList()));
                if (!topic.isInternal()) {
                    partitions.add(new TopicPartition(topic.name(), partition.partition()));
                }
            });
        }
        lines.addAll(records(cluster, partitions));
        for (var group : admin.listGroups().all().get()) {
            admin.listConsumerGroupOffsets(group.groupId())
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .forEach((at, offset) -> lines.add(group.groupId() + " " + at + " " + offset));
        }
        admin.describeAcls(AclBindingFilter.ANY).values().get().forEach(acl -> lines.add(acl.toString()));
        admin.describeClientQuotas(ClientQuotaFilter.all())
                .entities()
                .get()
                .forEach((entity, values) -> lines.add(new TreeMap<>(entity.entries()) + " " + new TreeMap<>(values)));
        if (scram) {
            admin.describeUserScramCredentials(List.of("anna"))
                    .all()
                    .get()
                    .values()
                    .forEach(user -> lines.add(user.toString()));
        }
        return new ClusterContents(lines);
    }

    /** Returns the committed records; for a compacted topic, the last record of each key. */
    static Collection<String> records(ProcessCluster cluster, List<TopicPartition> partitions) {
        Map<String, String> records = new HashMap<>();
        try (var consumer = new KafkaConsumer<>(
                cluster.client(Map.of("isolation.level", "read_committed", "max.poll.records", "1000000")),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            Await.until("all records are consumed", TransferSteps.TIMEOUT, () -> {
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

    void assertSameIn(ProcessCluster cluster, boolean scram) throws Exception {
        ClusterContents other = of(cluster, scram);
        assertEquals(without(other), other.without(this));
        System.out.println(
                lines.size() + " records, partitions, committed offsets, ACLs, quotas and users are the same");
    }

    private List<String> without(ClusterContents other) {
        return lines.stream()
                .filter(line -> !other.lines.contains(line))
                .limit(10)
                .toList();
    }
}
