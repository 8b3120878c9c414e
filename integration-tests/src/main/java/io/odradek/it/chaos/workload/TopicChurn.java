package io.odradek.it.chaos.workload;

import io.odradek.it.history.Partition;
import io.odradek.it.history.Transaction;
import io.odradek.it.history.WriterHistory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Repeatedly creates a topic, fills it, reads all of it and deletes it. */
final class TopicChurn implements AutoCloseable {
    private static final int PARTITIONS = 2;
    private static final int RECORDS = 150;

    /** Longer than back-to-back faults can keep a cluster unhealthy. */
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    private final String name;
    private final Map<String, Object> settings;
    private final HistoryRecorder recorder;
    private final AtomicInteger topicCount = new AtomicInteger();
    private final Thread thread;
    private volatile boolean stopping;

    TopicChurn(String name, Map<String, Object> settings, HistoryRecorder recorder) {
        this.name = name;
        this.settings = Map.copyOf(settings);
        this.recorder = recorder;
        this.thread = Thread.ofPlatform().daemon(true).name(name).start(this::run);
    }

    private void run() {
        try (Admin admin = Admin.create(settings)) {
            while (!stopping) {
                runCycle(admin, name + "-" + topicCount.incrementAndGet());
            }
        } catch (ExecutionException | RuntimeException e) {
            recorder.addFailure(name + "-" + topicCount.get() + " failed: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void runCycle(Admin admin, String topic) throws ExecutionException, InterruptedException {
        create(admin, topic);
        var partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(n -> new Partition(topic, n))
                .toList();
        fill(topic, partitions);
        new FullTopicReader(settings).read(partitions, TIMEOUT).forEach(recorder::last);
        delete(admin, topic);
    }

    private void fill(String topic, List<Partition> partitions) throws InterruptedException {
        var config = new HashMap<>(settings);
        config.put("client.id", "producer-of-" + topic);
        var bytes = new ByteArraySerializer();
        List<WriterHistory> writers = partitions.stream()
                .map(p -> recorder.writer("producer-of-" + topic, p))
                .toList();
        // Closing the producer waits for every response.
        try (var producer = new KafkaProducer<>(config, bytes, bytes)) {
            for (int i = 0; i < RECORDS; i++) {
                writers.forEach(w -> PacedProducer.send(producer, w, Transaction.NONE));
                TimeUnit.MILLISECONDS.sleep(10);
            }
        }
    }

    /** A request that timed out may still have been applied. */
    private static void create(Admin admin, String topic) throws ExecutionException, InterruptedException {
        var wanted = new NewTopic(topic, PARTITIONS, (short) 3).configs(Map.of("min.insync.replicas", "2"));
        retryUntilDone(() -> admin.createTopics(List.of(wanted)).all().get(), TopicExistsException.class);
    }

    private static void delete(Admin admin, String topic) throws ExecutionException, InterruptedException {
        retryUntilDone(() -> admin.deleteTopics(List.of(topic)).all().get(), UnknownTopicOrPartitionException.class);
    }

    private interface Request {
        void send() throws ExecutionException, InterruptedException;
    }

    /**
     * Retries until the request succeeds, or fails with {@code done}, which shows that an earlier attempt was applied.
     */
    private static void retryUntilDone(Request request, Class<? extends KafkaException> done)
            throws ExecutionException, InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try {
                request.send();
                return;
            } catch (ExecutionException e) {
                if (done.isInstance(e.getCause())) {
                    return;
                }
                if (System.nanoTime() > deadline) {
                    throw e;
                }
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }
    }

    int topicCount() {
        return topicCount.get();
    }

    void stop() {
        stopping = true;
    }

    /** Waits until the current topic is deleted. */
    @Override
    public void close() {
        stop();
        ClientShutdown.join(thread);
    }
}
