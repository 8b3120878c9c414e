package io.odradek.it.iceberg;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.TableWorker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Kills, pauses, stops and adds workers while transactions commit and abort in two topics, {@code events} and the compacted
 * {@code latest}. The workers commit, merge and expire as often as they can.
 */
final class WorkerChaos implements AutoCloseable {
    private static final Map<String, Integer> TOPICS = Map.of("events", 4, "latest", 4);
    private static final Duration DEADLINE = Duration.ofMinutes(3);

    private final ProcessCluster cluster;
    private final Map<String, String> settings;
    private final SplittableRandom random;
    private final List<TableWorker> workers = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final Map<Integer, String> latest = new HashMap<>();

    WorkerChaos(ProcessCluster cluster, Map<String, String> more, long seed) {
        this.cluster = cluster;
        this.random = new SplittableRandom(seed);
        this.settings = new HashMap<>(more);
        settings.putAll(Map.of(
                "session.timeout.ms",
                "2000",
                "heartbeat.interval.ms",
                "300",
                "iceberg.snapshot.retention.count",
                "20"));
    }

    /** Each fault follows a commit of the worker that it hits. Returns when the tables are complete, and no worker runs. */
    void run(int faults) throws Exception {
        for (String topic : TOPICS.keySet()) {
            cluster.createTopic(
                    topic,
                    4,
                    1,
                    Map.of(
                            "iceberg.mode", "key_value",
                            "iceberg.target.lag.ms", "100",
                            "cleanup.policy", topic.equals("latest") ? "compact" : "delete"));
        }
        try (var producer = new KafkaProducer<>(
                cluster.client(Map.of("transactional.id", "chaos")), new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            int first = random.nextInt(3);
            for (int fault = 0; fault < faults; fault++) {
                while (workers.size() < 2) {
                    workers.add(TableWorker.start(cluster, settings, Map.of()));
                }
                TableWorker victim = workers.get(random.nextInt(workers.size()));
                produceUntil(producer, () -> victim.process().output().contains("Writing partitions"));
                awaitTables();
                produceFor(producer, 500 + random.nextInt(1500));
                hit(victim, (first + fault) % 3, producer);
            }
            produceFor(producer, 500);
        }
        awaitTables();
        close();
    }

    private void hit(TableWorker victim, int kind, KafkaProducer<String, String> producer) throws Exception {
        if (kind == 0) {
            victim.signal("STOP");
            produceFor(producer, 4000);
            victim.signal("CONT");
        } else {
            victim.signal(kind == 1 ? "KILL" : "TERM");
            produceUntil(producer, () -> !victim.process().isAlive());
            assertTrue(kind == 1 || !victim.process().output().contains("ERROR"), victim.process()::output);
            workers.remove(victim);
        }
    }

    private void awaitTables() {
        Await.until("the tables have all records", DEADLINE, () -> TableWorker.isCaughtUp(cluster.admin(), TOPICS));
    }

    private void produceFor(KafkaProducer<String, String> producer, long ms) {
        long end = System.nanoTime() + ms * 1_000_000;
        produceUntil(producer, () -> System.nanoTime() > end);
    }

    private void produceUntil(KafkaProducer<String, String> producer, BooleanSupplier isDone) {
        Await.until("the workers have got so far", DEADLINE, () -> {
            transact(producer);
            return isDone.getAsBoolean();
        });
    }

    private void transact(KafkaProducer<String, String> producer) throws Exception {
        boolean commits = random.nextInt(4) > 0;
        producer.beginTransaction();
        for (int i = 0; i < 4; i++) {
            int key = random.nextInt(60);
            String value = random.nextInt(5) == 0 ? null : "v";
            Future<RecordMetadata> event = producer.send(new ProducerRecord<>("events", "k" + key, value));
            RecordMetadata update = producer.send(new ProducerRecord<>("latest", "k" + key, value))
                    .get();
            String origin = event.get().partition() + ":" + event.get().offset();
            if (commits) {
                events.add(origin);
                latest.compute(key, (_, _) -> value == null ? null : update.partition() + ":" + update.offset());
            }
        }
        if (commits) {
            producer.commitTransaction();
        } else {
            producer.abortTransaction();
        }
    }

    /** @param reader gives a table's rows as JSON */
    void check(Function<String, List<String>> reader, String replay) {
        assertEquals(events.stream().sorted().toList(), TableReader.origins(reader.apply("kafka.events")), replay);
        assertEquals(
                latest.values().stream().sorted().toList(), TableReader.origins(reader.apply("kafka.latest")), replay);
    }

    @Override
    public void close() {
        workers.forEach(TableWorker::close);
        workers.clear();
    }
}
