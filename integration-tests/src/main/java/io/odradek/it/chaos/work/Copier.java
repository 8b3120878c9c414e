package io.odradek.it.chaos.work;

import io.odradek.it.history.ReaderEvent;
import io.odradek.it.history.Transaction.Outcome;
import io.odradek.it.history.Value;
import io.odradek.it.history.Writer;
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
 * One member of a group that reads, writes and commits its positions in one transaction. After an
 * error that it cannot get over it begins anew, with the same transactional id.
 */
final class Copier implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final long AFTER_FAILURE_MS = 200;

    /** How often a commit is asked for again that had no answer in time. */
    private static final int COMMITS = 5;

    private final String name;
    private final Map<String, Object> reading;
    private final Map<String, Object> writing;
    private final CopyJob job;
    private final Map<Integer, Writer> writers = new HashMap<>();
    private final Recorder recorder;
    private final Thread thread;
    private volatile boolean stopping;

    /**
     * @param settings beside the clients' defaults
     */
    Copier(String name, Map<String, Object> settings, CopyJob job, Recorder recorder) {
        this.name = name;
        this.job = job;
        this.recorder = recorder;
        this.writing = new HashMap<>(settings);
        writing.put("client.id", name);
        writing.put("transactional.id", name);
        writing.put("transaction.timeout.ms", 10_000);
        this.reading = new HashMap<>(settings);
        reading.put("client.id", name);
        reading.put("group.id", "copiers");
        reading.put("enable.auto.commit", false);
        reading.put("isolation.level", "read_committed");
        reading.put("auto.offset.reset", "earliest");
        reading.put("max.poll.records", 50);
        this.thread = Thread.ofPlatform().daemon(true).name(name).start(this::run);
    }

    private void run() {
        try {
            while (!stopping) {
                live();
            }
        } catch (RuntimeException e) {
            recorder.trouble(name + " failed: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void live() throws InterruptedException {
        var out = new ByteArraySerializer();
        var in = new ByteArrayDeserializer();
        try (var producer = new KafkaProducer<>(writing, out, out);
                var consumer = new KafkaConsumer<>(reading, in, in)) {
            producer.initTransactions();
            consumer.subscribe(List.of(job.from()));
            while (!stopping) {
                ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
                if (!records.isEmpty()) {
                    copy(records, consumer, producer);
                }
            }
        } catch (KafkaException e) {
            TimeUnit.MILLISECONDS.sleep(AFTER_FAILURE_MS);
        }
    }

    private void copy(
            ConsumerRecords<byte[], byte[]> records,
            KafkaConsumer<byte[], byte[]> consumer,
            KafkaProducer<byte[], byte[]> producer) {
        producer.beginTransaction();
        int transaction = recorder.transaction();
        boolean asked = false;
        try {
            Map<TopicPartition, OffsetAndMetadata> positions = new HashMap<>();
            for (ConsumerRecord<byte[], byte[]> record : records) {
                copy(record, transaction, producer);
                positions.put(
                        new TopicPartition(record.topic(), record.partition()),
                        new OffsetAndMetadata(record.offset() + 1));
            }
            producer.sendOffsetsToTransaction(positions, consumer.groupMetadata());
            recorder.ended(transaction, Outcome.UNKNOWN);
            asked = true;
            commit(producer);
            recorder.ended(transaction, Outcome.COMMITTED);
            for (ReaderEvent.Poll poll : Polls.of(records)) {
                job.progress().note(poll);
            }
        } catch (KafkaException e) {
            if (!asked) {
                recorder.ended(transaction, Outcome.ABORTED);
            } else if (e instanceof TimeoutException) {
                throw e; // Nobody knows; another producer of this id finds it ended, or ends it.
            }
            producer.abortTransaction();
            recorder.ended(transaction, Outcome.ABORTED);
            goBack(consumer);
        }
    }

    private void copy(ConsumerRecord<byte[], byte[]> record, int transaction, KafkaProducer<byte[], byte[]> producer) {
        Writer writer =
                writers.computeIfAbsent(record.partition(), partition -> recorder.writer(name, job.target(partition)));
        int sequence = PacedProducer.send(producer, writer, transaction);
        job.copied(record.partition(), Value.of(writer.id(), sequence), record.offset());
    }

    private static void commit(KafkaProducer<byte[], byte[]> producer) {
        for (int left = COMMITS - 1; ; left--) {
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

    private static void goBack(KafkaConsumer<byte[], byte[]> consumer) {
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
        Clients.join(thread);
    }
}
