package io.odradek.it.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.migrate.MigrationDataSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Clients that are switched to the other cluster together: the producers of some topics, and the groups that consume
 * them. It tracks records by the sequence number in a header, independently of the commands under test.
 */
final class ClientBatch implements AutoCloseable {
    private static final Duration DEADLINE = Duration.ofMinutes(2);

    private final List<MigrationDataSet.Topic> topics;
    private final Duration interval;
    private final AtomicInteger next;
    private final Map<TopicPartition, Set<Integer>> expected = new ConcurrentHashMap<>();
    private final Map<TopicPartition, NavigableSet<Integer>> read = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> writers = new ArrayList<>();
    private final List<Future<?>> readers = new ArrayList<>();
    private volatile boolean writing;
    private volatile boolean reading;

    ClientBatch(MigrationDataSet dataSet, int number, int batches) {
        this.topics = IntStream.range(0, dataSet.topics())
                .filter(t -> t % dataSet.groups() % batches == number)
                .mapToObj(dataSet.all()::get)
                .toList();
        this.interval = Duration.ofMillis(20L * dataSet.topics());
        this.next = new AtomicInteger(dataSet.records());
        topics.stream().flatMap(topic -> topic.topicPartitions().stream()).forEach(partition -> {
            expected.put(partition, ConcurrentHashMap.newKeySet());
            read.put(partition, new ConcurrentSkipListSet<>());
        });
    }

    /** The topic names, as the value of {@code --topic}. */
    String topics() {
        return topics.stream().map(MigrationDataSet.Topic::name).collect(Collectors.joining(","));
    }

    void startWriting(ProcessCluster cluster) {
        writing = true;
        writers.add(threads.submit(() -> write(cluster.bootstrap())));
    }

    void startReading(ProcessCluster cluster) {
        reading = true;
        topics.stream()
                .collect(Collectors.groupingBy(
                        MigrationDataSet.Topic::group,
                        Collectors.mapping(MigrationDataSet.Topic::name, Collectors.toList())))
                .forEach((group, names) -> readers.add(threads.submit(() -> read(cluster, group, names))));
    }

    void stopWriting() throws Exception {
        writing = false;
        join(writers);
    }

    void stopReading() throws Exception {
        reading = false;
        join(readers);
    }

    /** Waits until new records, committed and aborted, have been produced. */
    void awaitWrites() {
        int enough = next.get() + 3;
        await("more records are written", () -> next.get() >= enough);
    }

    /** Waits until the groups have consumed everything acknowledged so far; returns the number of those records. */
    long awaitRead() {
        var now = new HashMap<TopicPartition, Set<Integer>>();
        expected.forEach((partition, numbers) -> now.put(partition, Set.copyOf(numbers)));
        now.forEach((partition, numbers) -> await(
                "every record of " + partition + " is read",
                () -> requireNonNull(read.get(partition)).containsAll(numbers)));
        return now.values().stream().mapToLong(Set::size).sum();
    }

    private boolean write(String bootstrap) throws Exception {
        try (var plain = MigrationDataSet.producer(bootstrap, Map.of());
                var transactional = MigrationDataSet.producer(
                        bootstrap, Map.of("transactional.id", topics.getFirst().name()))) {
            transactional.initTransactions();
            while (writing) {
                writeRound(next.get(), plain, transactional);
                next.incrementAndGet();
                Thread.sleep(interval);
            }
        }
        return true;
    }

    /**
     * Every third round aborts its transaction and overwrites keys of compacted topics; those records need not be
     * consumed.
     */
    private void writeRound(int n, KafkaProducer<String, String> plain, KafkaProducer<String, String> transactional)
            throws Exception {
        boolean disposable = n % 3 == 0;
        var sent = new ArrayList<Future<RecordMetadata>>();
        var durable = new ArrayList<TopicPartition>();
        transactional.beginTransaction();
        for (MigrationDataSet.Topic topic : topics) {
            boolean inTransaction = topic.kind() == MigrationDataSet.Kind.TRANSACTIONAL;
            for (TopicPartition partition : topic.topicPartitions()) {
                var template = MigrationDataSet.record(
                        topic, partition.partition(), n, System.currentTimeMillis(), inTransaction && disposable);
                var record = disposable
                        ? template
                        : new ProducerRecord<>(
                                template.topic(),
                                template.partition(),
                                "once-" + n,
                                template.value(),
                                template.headers());
                sent.add((inTransaction ? transactional : plain).send(record));
                if (!disposable || !(inTransaction || topic.kind() == MigrationDataSet.Kind.COMPACTED)) {
                    durable.add(partition);
                }
            }
        }
        for (var future : sent) {
            future.get();
        }
        if (disposable) {
            transactional.abortTransaction();
        } else {
            transactional.commitTransaction();
        }
        durable.forEach(partition -> requireNonNull(expected.get(partition)).add(n));
    }

    private void read(ProcessCluster cluster, String group, List<String> names) {
        var settings = cluster.client(Map.of(
                "group.id",
                group,
                "auto.offset.reset",
                "none",
                "isolation.level",
                "read_committed",
                "group.protocol",
                group.hashCode() % 2 == 0 ? "classic" : "consumer",
                "fetch.max.wait.ms",
                "1000"));
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(names);
            while (reading) {
                for (var record : consumer.poll(Duration.ofMillis(100))) {
                    int n = Integer.parseInt(
                            new String(record.headers().lastHeader("n").value(), UTF_8));
                    var before = requireNonNull(read.get(new TopicPartition(record.topic(), record.partition())));
                    assertTrue(before.isEmpty() || before.last() < n, () -> "read again or out of order: " + record);
                    assertFalse(String.valueOf(record.value()).startsWith(MigrationDataSet.ABORTED), record::toString);
                    before.add(n);
                }
            }
            consumer.commitSync();
        }
    }

    private void await(String what, Callable<Boolean> condition) {
        Await.until(what, DEADLINE, () -> {
            Stream.concat(writers.stream(), readers.stream())
                    .filter(client -> client.state() == Future.State.FAILED)
                    .forEach(client -> {
                        throw new AssertionError("a client failed", client.exceptionNow());
                    });
            return condition.call();
        });
    }

    private static void join(List<Future<?>> clients) throws Exception {
        for (var client : clients) {
            client.get(DEADLINE.toSeconds(), TimeUnit.SECONDS);
        }
        clients.clear();
    }

    @Override
    public void close() {
        writing = false;
        reading = false;
        threads.shutdownNow();
    }
}
