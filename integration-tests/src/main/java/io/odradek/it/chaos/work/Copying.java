package io.odradek.it.chaos.work;

import io.odradek.it.chaos.ground.Ground;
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
 * Exactly once: a topic is written, three copiers of one group copy it in transactions, and somebody
 * reads what they committed.
 */
final class Copying implements AutoCloseable {
    private static final String FROM = "originals";
    private static final String TO = "copies";
    private static final int PARTITIONS = 3;
    private static final int COPIERS = 3;
    private static final int PER_SECOND = 25;
    private static final Map<String, Object> COMMITTED = Map.of("isolation.level", "read_committed");

    private final Ground ground;
    private final Recorder recorder;
    private final CopyJob job = new CopyJob(FROM, TO, PARTITIONS);
    private final PacedProducer producer;
    private final List<Copier> copiers = new ArrayList<>();
    private final SteadyReader reader;

    Copying(Ground ground, long seed, Recorder recorder) {
        this.ground = ground;
        this.recorder = recorder;
        producer = new PacedProducer(
                "producer-of-originals", ground.client(Map.of()), partitions(FROM), PER_SECOND, recorder);
        for (int i = 1; i <= COPIERS; i++) {
            copiers.add(new Copier("copier-" + i, ground.client(Map.of()), job, recorder));
        }
        reader = new SteadyReader("reader-of-copies", ground.client(COMMITTED), partitions(TO), true, seed, recorder);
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

    /** Ends writing, and lets everything be copied and read. */
    void finish(Duration patience) {
        producer.close();
        reader.calmDown();
        var settings = ground.client(COMMITTED);
        LastWord.on(partitions(FROM), settings, patience, recorder).await(Map.of("copiers", job.progress()), patience);
        closeCopiers();
        recorder.copies(job.copies());
        LastWord.on(partitions(TO), settings, patience, recorder)
                .await(Map.of("the reader of copies", reader.progress()), patience);
    }

    private void closeCopiers() {
        copiers.forEach(Copier::stop);
        copiers.forEach(Copier::close);
    }

    @Override
    public void close() {
        producer.close();
        closeCopiers();
        reader.close();
    }
}
