package io.odradek.it.chaos.workload;

import io.odradek.it.history.Partition;
import io.odradek.it.history.Transaction;
import io.odradek.it.history.WriterHistory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** An idempotent producer that sends to each of its partitions at a constant rate. */
final class PacedProducer implements AutoCloseable {
    /** More than {@code delivery.timeout.ms}. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofMinutes(3);

    private final KafkaProducer<byte[], byte[]> producer;
    private final List<WriterHistory> writers;
    private final long intervalNanos;
    private final HistoryRecorder recorder;
    private final String name;
    private final Thread thread;
    private volatile boolean stopping;

    /**
     * @param settings overrides of the client's defaults
     */
    PacedProducer(
            String name,
            Map<String, Object> settings,
            List<Partition> partitions,
            int perSecond,
            HistoryRecorder recorder) {
        this.name = name;
        var all = new HashMap<>(settings);
        all.put("client.id", name);
        this.producer = new KafkaProducer<>(all, new ByteArraySerializer(), new ByteArraySerializer());
        this.writers = partitions.stream().map(p -> recorder.writer(name, p)).toList();
        this.intervalNanos = 1_000_000_000L / perSecond;
        this.recorder = recorder;
        this.thread = Thread.ofPlatform().daemon(true).name(name).start(this::run);
    }

    private void run() {
        try {
            long due = System.nanoTime();
            while (!stopping) {
                for (WriterHistory writer : writers) {
                    send(producer, writer, Transaction.NONE);
                }
                // After a long block in send, do not catch up with a burst.
                due = Math.max(due + intervalNanos, System.nanoTime() - intervalNanos);
                LockSupport.parkNanos(due - System.nanoTime());
            }
        } catch (RuntimeException e) {
            recorder.addFailure(name + " failed: " + e);
        }
    }

    /** Sends the writer's next record and records its outcome once known. Returns its sequence number. */
    static int send(KafkaProducer<byte[], byte[]> producer, WriterHistory writer, int inTransaction) {
        int sequence = writer.begin(System.nanoTime(), inTransaction);
        byte[] value = Payload.encode(writer.id(), sequence);
        Partition to = writer.partition();
        var _ = producer.send(new ProducerRecord<>(to.topic(), to.number(), null, value), (metadata, error) -> {
            if (error == null) {
                writer.acknowledged(sequence, metadata.offset(), System.nanoTime());
            } else if (isDefiniteFailure(error)) {
                writer.rejected(sequence, System.nanoTime());
            } else {
                // Any other error may come after the record was appended.
                writer.expired(sequence, System.nanoTime());
            }
        });
        return sequence;
    }

    private static boolean isDefiniteFailure(Exception error) {
        return error instanceof RecordTooLargeException || error instanceof InvalidTopicException;
    }

    void stop() {
        stopping = true;
    }

    /** Stops sending and waits until every record is acknowledged or has failed. */
    @Override
    public void close() {
        stop();
        ClientShutdown.join(thread);
        ClientShutdown.close(producer, CLOSE_TIMEOUT);
    }
}
