package io.odradek.it.chaos.workload;

import io.odradek.it.chaos.environment.ChaosEnvironment;
import io.odradek.it.history.Partition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * The exactly-once workload: a producer writes a topic, three group members copy it in transactions, and a
 * read_committed consumer reads the copies.
 */
final class ExactlyOnceWorkload implements AutoCloseable {
    private static final String FROM = "originals";
    private static final String TO = "copies";
    private static final int PARTITIONS = 3;
    private static final int COPIERS = 3;
    private static final int PER_SECOND = 25;
    private static final Map<String, Object> COMMITTED = Map.of("isolation.level", "read_committed");

    private final ChaosEnvironment environment;
    private final HistoryRecorder recorder;
    private final CopyJob job = new CopyJob(FROM, TO, PARTITIONS);
    private final PacedProducer producer;
    private final List<TransactionalCopier> copiers = new ArrayList<>();
    private final SteadyReader reader;

    ExactlyOnceWorkload(ChaosEnvironment environment, long seed, HistoryRecorder recorder) {
        this.environment = environment;
        this.recorder = recorder;
        producer = new PacedProducer(
                "producer-of-originals", environment.client(Map.of()), partitions(FROM), PER_SECOND, recorder);
        for (int i = 1; i <= COPIERS; i++) {
            copiers.add(new TransactionalCopier("copier-" + i, environment.client(Map.of()), job, recorder));
        }
        reader = new SteadyReader(
                "reader-of-copies", environment.client(COMMITTED), partitions(TO), true, seed, recorder);
    }

    static void createTopics(Admin admin) throws ExecutionException, InterruptedException {
        for (String topic : List.of(FROM, TO)) {
            var wanted = new NewTopic(topic, PARTITIONS, (short) 3).configs(Map.of("min.insync.replicas", "2"));
            admin.createTopics(List.of(wanted)).all().get();
        }
    }

    private static List<Partition> partitions(String topic) {
        return IntStream.range(0, PARTITIONS)
                .mapToObj(n -> new Partition(topic, n))
                .toList();
    }

    void stop() {
        producer.stop();
    }

    /** Stops the producer and waits until everything is copied and read. */
    void finish(Duration timeout) {
        producer.close();
        reader.stopRewinding();
        var settings = environment.client(COMMITTED);
        FinalRead.perform(partitions(FROM), settings, timeout, recorder)
                .await(Map.of("copiers", job.progress()), timeout);
        closeCopiers();
        recorder.copies(job.copies());
        FinalRead.perform(partitions(TO), settings, timeout, recorder)
                .await(Map.of("the reader of copies", reader.progress()), timeout);
    }

    private void closeCopiers() {
        copiers.forEach(TransactionalCopier::stop);
        copiers.forEach(TransactionalCopier::close);
    }

    @Override
    public void close() {
        producer.close();
        closeCopiers();
        reader.close();
    }
}
