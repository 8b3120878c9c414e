package io.odradek.benchmarks.load;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Runs the maintenance tasks that disturb the producer in the tail latency benchmark. Confined to the benchmark's
 * thread.
 */
public final class MaintenanceTasks {
    private static final String COMPACTED = "compacted";
    private static final TopicPartition MOVED = new TopicPartition("moved", 0);
    private static final int TOPICS = 200;
    private static final int DELETED_AT_ONCE = TOPICS / 10;
    private static final int KEYS = 5_000;
    private static final int COMPACTED_RECORDS = 20_000;
    private static final int MOVED_RECORDS = 200_000;
    private static final int RECORD_BYTES = 1_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    public enum MaintenanceTask {
        REST("nothing else happens"),
        READ("a consumer reads from the beginning"),
        COMPACT("20 MB are written and compacted"),
        MOVE("a new replica copies 200 MB"),
        DELETE("20 of 200 topics are deleted, and 20 created"),
        RESTART("a broker restarts, and leads again");

        private final String text;

        MaintenanceTask(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    private final ProcessCluster cluster;
    private final List<TopicPartition> steady;
    private int oldestTopic;
    private int restarts;

    /** Creates and fills the topics that the tasks need in addition to the {@code steady} topic. */
    public MaintenanceTasks(ProcessCluster cluster, String steady, int partitions) throws Exception {
        this.cluster = cluster;
        this.steady = IntStream.range(0, partitions)
                .mapToObj(p -> new TopicPartition(steady, p))
                .toList();
        create(0, TOPICS);
        cluster.createTopic(COMPACTED, 1, 3, Map.of("cleanup.policy", "compact", "segment.bytes", "4194304"));
        cluster.createTopic(MOVED.topic(), 1, 1, Map.of());
        write(MOVED.topic(), MOVED_RECORDS);
    }

    public void run(MaintenanceTask task) throws Exception {
        switch (task) {
            case REST -> {}
            case READ -> read();
            case COMPACT -> write(COMPACTED, COMPACTED_RECORDS);
            case MOVE -> move();
            case DELETE -> delete();
            case RESTART -> restart();
        }
    }

    private static List<String> names(int first, int count) {
        return IntStream.range(first, first + count).mapToObj(i -> "small-" + i).toList();
    }

    private void create(int first, int count) throws Exception {
        var topics = names(first, count).stream()
                .map(name -> new NewTopic(name, 1, (short) 3))
                .toList();
        cluster.admin().createTopics(topics).all().get();
    }

    private void write(String topic, int records) {
        try (var producer =
                new KafkaProducer<>(cluster.client(Map.of()), new ByteArraySerializer(), new ByteArraySerializer())) {
            byte[] value = new byte[RECORD_BYTES];
            for (int i = 0; i < records; i++) {
                byte[] key = String.valueOf(i % KEYS).getBytes(StandardCharsets.UTF_8);
                var _ = producer.send(new ProducerRecord<>(topic, key, value));
            }
        }
    }

    private void read() {
        var settings = cluster.client(Map.of("auto.offset.reset", "earliest"));
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(steady);
            Map<TopicPartition, Long> ends = consumer.endOffsets(steady);
            while (steady.stream().anyMatch(p -> consumer.position(p) < ends.getOrDefault(p, 0L))) {
                var _ = consumer.poll(Duration.ofSeconds(1));
            }
        }
    }

    private void move() throws Exception {
        int to = cluster.leader(MOVED).id() % cluster.nodes().size() + 1;
        cluster.admin()
                .alterPartitionReassignments(Map.of(MOVED, Optional.of(new NewPartitionReassignment(List.of(to)))))
                .all()
                .get();
        Await.until(
                "the reassignment completes",
                TIMEOUT,
                () -> cluster.leader(MOVED).id() == to);
    }

    private void delete() throws Exception {
        cluster.admin().deleteTopics(names(oldestTopic, DELETED_AT_ONCE)).all().get();
        create(oldestTopic + TOPICS, DELETED_AT_ONCE);
        oldestTopic += DELETED_AT_ONCE;
    }

    private void restart() throws Exception {
        String topic = steady.getFirst().topic();
        NodeProcess node = cluster.node(restarts++ % cluster.nodes().size() + 1);
        node.stop(TIMEOUT);
        cluster.awaitInSync(topic, 2, TIMEOUT);
        node.start();
        cluster.awaitInSync(topic, 3, TIMEOUT);
        cluster.admin()
                .electLeaders(ElectionType.PREFERRED, Set.copyOf(steady))
                .partitions()
                .get();
    }
}
