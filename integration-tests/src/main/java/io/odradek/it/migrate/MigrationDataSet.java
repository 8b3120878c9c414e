package io.odradek.it.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ProcessCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Test data for a migration. Topics cycle through the values of {@link Kind} and have one to three partitions. Every
 * record value is unique. Topic {@code t} is consumed by group {@code t % groups}, which has a random committed offset
 * in each partition.
 *
 * @param records the number written to each partition, including those that are aborted or compacted away
 */
public record MigrationDataSet(int topics, int groups, int records) {
    public static final MigrationDataSet FULL = new MigrationDataSet(100, 20, 300);
    public static final MigrationDataSet SMALL = new MigrationDataSet(6, 3, 60);

    /** The prefix of record values in aborted transactions. */
    public static final String ABORTED = "aborted";

    private static final int ROUNDS = 6;
    private static final int KEYS = 17;

    public enum Kind {
        /** Some records have no key. */
        PLAIN(Map.of()),
        /** Few keys, tombstones, and segments that roll soon enough to be compacted. */
        COMPACTED(Map.of("cleanup.policy", "compact", "segment.ms", "20000", "min.cleanable.dirty.ratio", "0.01")),
        /** Every third transaction is aborted. */
        TRANSACTIONAL(Map.of()),
        CONFIGURED(Map.of("retention.ms", "2592000000", "compression.type", "gzip", "max.message.bytes", "2000000")),
        /** Uses LogAppendTime. */
        STAMPED(Map.of("message.timestamp.type", "LogAppendTime"));

        @SuppressWarnings("ImmutableEnumChecker") // Immutable: created by Map.of.
        private final Map<String, String> settings;

        Kind(Map<String, String> settings) {
            this.settings = settings;
        }
    }

    public record Topic(String name, Kind kind, int partitions, String group) {
        public List<TopicPartition> topicPartitions() {
            return IntStream.range(0, partitions)
                    .mapToObj(p -> new TopicPartition(name, p))
                    .toList();
        }
    }

    /**
     * {@code plain-0}, {@code compacted-1}, {@code transactional-2} and so on, consumed by {@code group-0} and so on.
     */
    public List<Topic> all() {
        return IntStream.range(0, topics)
                .mapToObj(t -> {
                    Kind kind = Kind.values()[t % Kind.values().length];
                    return new Topic(
                            kind.name().toLowerCase(Locale.ROOT) + "-" + t, kind, 1 + t % 3, "group-" + t % groups);
                })
                .toList();
    }

    public void populate(ProcessCluster cluster) throws InterruptedException, ExecutionException {
        populate(cluster.bootstrap(), Math.min(3, cluster.brokers().size()));
    }

    /** Creates the topics, produces their records and commits the groups' offsets. */
    public void populate(String bootstrap, int replicas) throws InterruptedException, ExecutionException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.createTopics(all().stream()
                            .map(t -> new NewTopic(t.name, t.partitions, (short) replicas).configs(t.kind.settings))
                            .toList())
                    .all()
                    .get();
            var ends = all().stream()
                    .flatMap(t -> t.topicPartitions().stream())
                    .collect(Collectors.toMap(p -> p, _ -> OffsetSpec.latest()));
            Await.until(
                    "every partition has a leader",
                    Duration.ofMinutes(2),
                    () -> !admin.listOffsets(ends).all().get().isEmpty());
            write(bootstrap);
            commit(admin);
        }
    }

    public static KafkaProducer<String, String> producer(String bootstrap, Map<String, String> more) {
        var settings = new HashMap<String, Object>(more);
        settings.put("bootstrap.servers", bootstrap);
        settings.put("retry.backoff.ms", "10");
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** The {@code n}th record of a partition. */
    public static ProducerRecord<String, String> record(Topic topic, int partition, int n, long time, boolean aborted) {
        String key = topic.kind == Kind.PLAIN && n % 4 == 0 ? null : "key-" + n % KEYS;
        String value = topic.kind == Kind.COMPACTED && n % 11 == 10
                ? null
                : "%s %s/%d/%d".formatted(aborted ? ABORTED : "value", topic.name, partition, n);
        var record = new ProducerRecord<String, String>(topic.name, partition, time, key, value);
        record.headers().add("n", Integer.toString(n).getBytes(UTF_8));
        if (n % 5 == 0) {
            record.headers().add("flag", null);
        }
        return record;
    }

    private void write(String bootstrap) throws InterruptedException, ExecutionException {
        try (var plain = producer(bootstrap, Map.of());
                var transactional = producer(bootstrap, Map.of("transactional.id", "population"))) {
            transactional.initTransactions();
            for (int round = 0; round < ROUNDS; round++) {
                // Rounds are a minute apart, because segments roll by record timestamp.
                long time = System.currentTimeMillis() - (ROUNDS - round) * 60_000L;
                boolean aborts = round % 3 == 1;
                var sent = new ArrayList<Future<RecordMetadata>>();
                transactional.beginTransaction();
                for (Topic topic : all()) {
                    boolean inTransaction = topic.kind == Kind.TRANSACTIONAL;
                    for (int p = 0; p < topic.partitions; p++) {
                        for (int n = records * round / ROUNDS; n < records * (round + 1) / ROUNDS; n++) {
                            sent.add((inTransaction ? transactional : plain)
                                    .send(record(topic, p, n, time, inTransaction && aborts)));
                        }
                    }
                }
                for (var future : sent) {
                    future.get();
                }
                if (aborts) {
                    transactional.abortTransaction();
                } else {
                    transactional.commitTransaction();
                }
            }
        }
    }

    private void commit(Admin admin) throws InterruptedException, ExecutionException {
        var random = new Random(1);
        var offsets = new TreeMap<String, Map<TopicPartition, OffsetAndMetadata>>();
        for (Topic topic : all()) {
            for (TopicPartition partition : topic.topicPartitions()) {
                offsets.computeIfAbsent(topic.group, _ -> new HashMap<>())
                        .put(partition, new OffsetAndMetadata(random.nextInt(records + 1), "of " + topic.group));
            }
        }
        for (var group : offsets.entrySet()) {
            admin.alterConsumerGroupOffsets(group.getKey(), group.getValue())
                    .all()
                    .get();
        }
    }
}
