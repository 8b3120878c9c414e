package io.odradek.it.chaos.workload;

import io.odradek.it.history.ReaderEvent;
import io.odradek.it.history.RecordId;
import io.odradek.it.history.Transaction.Outcome;
import io.odradek.it.history.WriterHistory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * A consumer group member that copies records and commits its offsets in one transaction. After a fatal error it
 * restarts with the same transactional id.
 */
final class TransactionalCopier implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final long RESTART_BACKOFF_MS = 200;

    /** How often a commit is attempted if it times out. */
    private static final int COMMIT_ATTEMPTS = 5;

    private final String name;
    private final Map<String, Object> consumerConfig;
    private final Map<String, Object> producerConfig;
    private final CopyJob job;
    private final Map<Integer, WriterHistory> writers = new HashMap<>();
    private final HistoryRecorder recorder;
    private final Thread thread;
    private volatile boolean stopping;

    /**
     * @param settings overrides of the clients' defaults
     */
    TransactionalCopier(String name, Map<String, Object> settings, CopyJob job, HistoryRecorder recorder) {
        this.name = name;
        this.job = job;
        this.recorder = recorder;
        this.producerConfig = new HashMap<>(settings);
        producerConfig.put("client.id", name);
        producerConfig.put("transactional.id", name);
        producerConfig.put("transaction.timeout.ms", 10_000);
        this.consumerConfig = new HashMap<>(settings);
        consumerConfig.put("client.id", name);
        consumerConfig.put("group.id", "copiers");
        consumerConfig.put("enable.auto.commit", false);
        consumerConfig.put("isolation.level", "read_committed");
        consumerConfig.put("auto.offset.reset", "earliest");
        consumerConfig.put("max.poll.records", 50);
        this.thread = Thread.ofPlatform().daemon(true).name(name).start(this::run);
    }

    private void run() {
        try {
            while (!stopping) {
                runSession();
            }
        } catch (RuntimeException e) {
            recorder.addFailure(name + " failed: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void runSession() throws InterruptedException {
        var out = new ByteArraySerializer();
        var in = new ByteArrayDeserializer();
        try (var producer = new KafkaProducer<>(producerConfig, out, out);
                var consumer = new KafkaConsumer<>(consumerConfig, in, in)) {
            producer.initTransactions();
            consumer.subscribe(List.of(job.from()));
            while (!stopping) {
                ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
                if (!records.isEmpty()) {
                    copy(records, consumer, producer);
                }
            }
        } catch (KafkaException e) {
            TimeUnit.MILLISECONDS.sleep(RESTART_BACKOFF_MS);
        }
    }

    private void copy(
            ConsumerRecords<byte[], byte[]> records,
            KafkaConsumer<byte[], byte[]> consumer,
            KafkaProducer<byte[], byte[]> producer) {
        producer.beginTransaction();
        int transaction = recorder.beginTransaction();
        boolean commitRequested = false;
        try {
            Map<TopicPartition, OffsetAndMetadata> positions = new HashMap<>();
            for (ConsumerRecord<byte[], byte[]> record : records) {
                copy(record, transaction, producer);
                positions.put(
                        new TopicPartition(record.topic(), record.partition()),
                        new OffsetAndMetadata(record.offset() + 1));
            }
            producer.sendOffsetsToTransaction(positions, consumer.groupMetadata());
            recorder.setOutcome(transaction, Outcome.UNKNOWN);
            commitRequested = true;
            commit(producer);
            recorder.setOutcome(transaction, Outcome.COMMITTED);
            for (ReaderEvent.Poll poll : Polls.of(records)) {
                job.progress().update(poll);
            }
        } catch (KafkaException e) {
            if (!commitRequested) {
                recorder.setOutcome(transaction, Outcome.ABORTED);
            } else if (e instanceof TimeoutException) {
                throw e; // The outcome is unknown. The next producer with this id completes or aborts the transaction.
            }
            producer.abortTransaction();
            recorder.setOutcome(transaction, Outcome.ABORTED);
            seekToCommitted(consumer);
        }
    }

    private void copy(ConsumerRecord<byte[], byte[]> record, int transaction, KafkaProducer<byte[], byte[]> producer) {
        WriterHistory writer =
                writers.computeIfAbsent(record.partition(), partition -> recorder.writer(name, job.target(partition)));
        int sequence = PacedProducer.send(producer, writer, transaction);
        job.copied(record.partition(), RecordId.of(writer.id(), sequence), record.offset());
    }

    private static void commit(KafkaProducer<byte[], byte[]> producer) {
        for (int left = COMMIT_ATTEMPTS - 1; ; left--) {
            try {
                producer.commitTransaction();
                return;
            } catch (TimeoutException e) {
                if (left == 0) {
                    throw e;
                }
            }
        }
    }

    private static void seekToCommitted(KafkaConsumer<byte[], byte[]> consumer) {
        Map<TopicPartition, OffsetAndMetadata> committed = consumer.committed(consumer.assignment());
        for (TopicPartition partition : consumer.assignment()) {
            OffsetAndMetadata position = committed.get(partition);
            consumer.seek(partition, position == null ? 0 : position.offset());
        }
    }

    void stop() {
        stopping = true;
    }

    @Override
    public void close() {
        stop();
        ClientShutdown.join(thread);
    }
}
