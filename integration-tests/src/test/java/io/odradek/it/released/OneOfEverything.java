package io.odradek.it.released;

import io.odradek.it.OldClients;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ProcessCluster;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/**
 * Writes one of every kind of persistent state to three empty nodes. The last part is written while node 3 is stopped.
 */
final class OneOfEverything {
    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");
    private static final List<String> OLD_CLIENTS = List.of("0.8.2.2", "0.10.2.2");
    static final int RECORDS = 12;
    private static final int KEYS = 4;
    private static final long FIRST_MS = 1_700_000_000_000L;
    private static final long HOUR_MS = 3_600_000;
    private static final Duration SOON = Duration.ofSeconds(30);

    /** Unlimited retention, so that tests still find the data years later. */
    private static final Map<String, String> FOR_EVER = Map.of("retention.ms", "-1");

    /** Rolls a new segment for every batch with a later timestamp. */
    private static final Map<String, String> SHORT = Map.of("segment.ms", "1000");

    private final ProcessCluster cluster;

    private OneOfEverything(ProcessCluster cluster) {
        this.cluster = cluster;
    }

    static void write(ProcessCluster cluster) throws Exception {
        var everything = new OneOfEverything(cluster);
        everything.records();
        everything.compacted("compacted", Map.of());
        everything.groups();
        everything.settings();
        var coordinators = new CoordinatorData(cluster);
        coordinators.write();
        everything.tiered();
        everything.deleted();
        StoredSchemas.write(cluster);
        StoredMirrors.write(cluster);
        everything.table();
        RetainedData.awaitBackup(cluster);
        everything.withAStoppedNode();
        coordinators.leaveATransactionOpen();
    }

    private void records() throws Exception {
        for (String codec : CODECS) {
            create("codec-" + codec, 1, Map.of());
            send("codec-" + codec, codec, RECORDS, 1);
        }
        for (String version : OLD_CLIENTS) {
            create("from-" + version, 1, Map.of());
            for (String codec : CODECS.subList(0, 4)) {
                OldClients.run(
                        version,
                        "produce",
                        cluster.bootstrap(),
                        "from-" + version,
                        "0",
                        codec,
                        "all",
                        Integer.toString(RECORDS),
                        "0");
            }
        }
        create(JournaledRecords.TOPIC, 1, Map.of());
        create("zoned", 1, Map.of("min.insync.racks", "2"));
        send("zoned", "none", RECORDS, 1);
        create("segments", 1, SHORT);
        send("segments", "none", RECORDS, HOUR_MS);
        create("large", 1, Map.of("segment.bytes", "1048576"));
        sendLarge();
        create("cut", 1, SHORT);
        send("cut", "none", RECORDS, HOUR_MS);
        cluster.admin()
                .deleteRecords(Map.of(new TopicPartition("cut", 0), RecordsToDelete.beforeOffset(5)))
                .all()
                .get();
        // Producer state is kept only while its records are recent, so allow future timestamps.
        create(Repeat.TOPIC, 1, Map.of("message.timestamp.after.max.ms", "" + Long.MAX_VALUE));
        Repeat.writeFirst(cluster);
    }

    /** The first records are only in the bucket, and the later ones also on the disks. */
    private void tiered() throws Exception {
        String topic = RetainedData.TIERED;
        create(topic, 1, Map.of("remote.storage.enable", "true", "segment.ms", "1000", "local.retention.ms", "0"));
        send(topic, "zstd", RECORDS, HOUR_MS);
        var at = new TopicPartition(topic, 0);
        Await.until(
                "the local segments are deleted",
                SOON,
                () -> RetainedData.offset(cluster, at, OffsetSpec.earliestLocal()) == RECORDS);
        alter(new ConfigResource(ConfigResource.Type.TOPIC, topic), "local.retention.ms", "-2");
        send(topic, "none", RECORDS, 1);
        compacted(topic + "-compacted", Map.of("remote.storage.enable", "true"));
    }

    private void table() throws Exception {
        create(StoredTables.TOPIC, 1, StoredTables.CONFIGS);
        send(StoredTables.TOPIC, "none", RECORDS, 1);
        StoredTables.catchUp(cluster);
    }

    private void deleted() throws Exception {
        create(RetainedData.DELETED, 1, Map.of());
        send(RetainedData.DELETED, "none", RECORDS, 1);
        var offset = Map.of(new TopicPartition(RetainedData.DELETED, 0), new OffsetAndMetadata(RetainedData.COMMITTED));
        cluster.admin()
                .alterConsumerGroupOffsets(RetainedData.GROUP, offset)
                .all()
                .get();
        cluster.admin().deleteTopics(List.of(RetainedData.DELETED)).all().get();
    }

    private void compacted(String topic, Map<String, String> more) throws Exception {
        var config = new HashMap<>(SHORT);
        config.putAll(more);
        config.put("cleanup.policy", "compact");
        config.put("min.cleanable.dirty.ratio", "0.01");
        create(topic, 1, config);
        for (int round = 0; round < 5; round++) {
            for (int key = 0; key < KEYS; key++) {
                @Nullable String value = key == 1 && round > 2 ? null : "round-" + round;
                write("zstd", List.of(record(topic, 0, key, value, round * HOUR_MS)));
            }
        }
        var at = new TopicPartition(topic, 0);
        Await.until("old values go", SOON, () -> read(at) < 5 * KEYS);
        // These records are still uncompacted when the nodes stop.
        alter(new ConfigResource(ConfigResource.Type.TOPIC, topic), "min.compaction.lag.ms", "" + Long.MAX_VALUE);
        write("none", List.of(record(topic, 0, 2, null, 9 * HOUR_MS), record(topic, 0, 3, "last", 9 * HOUR_MS)));
    }

    private long read(TopicPartition at) {
        long[] count = {0};
        var strings = new StringDeserializer();
        try (var consumer = new KafkaConsumer<>(cluster.client(Map.of()), strings, strings)) {
            consumer.assign(List.of(at));
            consumer.seekToBeginning(List.of(at));
            long end = consumer.endOffsets(List.of(at)).values().iterator().next();
            while (consumer.position(at) < end) {
                count[0] += consumer.poll(Duration.ofMillis(100)).count();
            }
        }
        return count[0];
    }

    private void groups() throws Exception {
        for (String protocol : List.of("classic", "consumer")) {
            Map<String, Object> settings = cluster.client(Map.of(
                    "group.id",
                    protocol + "-readers",
                    "group.protocol",
                    protocol,
                    "enable.auto.commit",
                    "false",
                    "auto.offset.reset",
                    "earliest"));
            var strings = new StringDeserializer();
            try (var consumer = new KafkaConsumer<>(settings, strings, strings)) {
                consumer.subscribe(List.of("codec-gzip", "codec-zstd"));
                Await.until("both topics", SOON, () -> {
                    consumer.poll(Duration.ofMillis(100));
                    return consumer.assignment().size() == 2;
                });
                consumer.commitSync(Map.of(
                        new TopicPartition("codec-gzip", 0),
                        new OffsetAndMetadata(5, "half of it"),
                        new TopicPartition("codec-zstd", 0),
                        new OffsetAndMetadata(RECORDS)));
            }
        }
    }

    private void settings() throws Exception {
        alter(new ConfigResource(ConfigResource.Type.BROKER, ""), "log.cleaner.delete.retention.ms", "90000000");
        alter(new ConfigResource(ConfigResource.Type.BROKER, "2"), "log.cleaner.threads", "2");
        var quota = new ClientQuotaAlteration(
                new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "alice")),
                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1_048_576.0)));
        cluster.admin().alterClientQuotas(List.of(quota)).all().get();
        var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 8192);
        cluster.admin()
                .alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("alice", scram, "secret")))
                .all()
                .get();
        var acl = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "codec", PatternType.PREFIXED),
                new AccessControlEntry("User:alice", "*", AclOperation.READ, AclPermissionType.ALLOW));
        cluster.admin().createAcls(List.of(acl)).all().get();
    }

    private void withAStoppedNode() throws Exception {
        create("outlived", 3, Map.of("min.insync.replicas", "2"));
        for (int i = 0; i < 3 * RECORDS; i++) {
            if (i == RECORDS) {
                cluster.node(3).stop(SOON);
            }
            write("lz4", List.of(record("outlived", i % 3, i, "written-" + i, i)));
        }
    }

    private void create(String topic, int partitions, Map<String, String> more) throws Exception {
        var config = new HashMap<>(FOR_EVER);
        config.putAll(more);
        cluster.createTopic(topic, partitions, 3, config);
    }

    private void alter(ConfigResource resource, String key, String value) throws Exception {
        var set = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        cluster.admin()
                .incrementalAlterConfigs(Map.of(resource, List.of(set)))
                .all()
                .get();
    }

    /** Sends one batch per record if the timestamps are more than 1 ms apart. */
    private void send(String topic, String codec, int count, long apartMs) throws Exception {
        var records = new ArrayList<ProducerRecord<String, @Nullable String>>();
        for (int i = 0; i < count; i++) {
            var record = record(topic, 0, i, codec + "-" + i, i * apartMs);
            record.headers().add("number", Integer.toString(i).getBytes(StandardCharsets.UTF_8));
            records.add(record);
            if (apartMs > 1) {
                write(codec, records);
                records.clear();
            }
        }
        write(codec, records);
    }

    /** Writes more than one segment, so that each index has some entries. */
    private void sendLarge() throws Exception {
        var records = new ArrayList<ProducerRecord<String, @Nullable String>>();
        for (int i = 0; i < 300; i++) {
            records.add(record("large", 0, i, ("number " + i + " ").repeat(400), i));
        }
        write("none", records);
    }

    private static ProducerRecord<String, @Nullable String> record(
            String topic, int partition, int key, @Nullable String value, long afterMs) {
        return new ProducerRecord<>(topic, partition, FIRST_MS + afterMs, "key-" + key, value);
    }

    private void write(String codec, List<ProducerRecord<String, @Nullable String>> records) throws Exception {
        Map<String, Object> settings =
                cluster.client(Map.of("compression.type", codec, "acks", "all", "linger.ms", "20"));
        var answers = new ArrayList<Future<RecordMetadata>>();
        try (var producer =
                new KafkaProducer<String, @Nullable String>(settings, new StringSerializer(), new StringSerializer())) {
            records.forEach(record -> answers.add(producer.send(record)));
        }
        for (var answer : answers) {
            answer.get();
        }
    }
}
