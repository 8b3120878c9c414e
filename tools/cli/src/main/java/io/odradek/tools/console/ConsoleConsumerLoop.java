package io.odradek.tools.console;

import io.odradek.tools.cli.Launcher;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.MessageFormatter;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;

/**
 * Polls and prints records until the record limit or the idle timeout is reached, standard output is closed, or the
 * consumer is woken up.
 *
 * @param recordsMax -1 for no limit
 * @param timeoutMs -1 for no limit
 */
record ConsoleConsumerLoop(
        Consumer<byte[], byte[]> consumer,
        MessageFormatter formatter,
        PrintStream output,
        PrintWriter err,
        long recordsMax,
        long timeoutMs,
        boolean skipOnError) {

    private static final Duration POLL = Duration.ofMillis(250);

    /** Calls {@code onProcessed} for each record, so that the count survives a later failure. */
    void run(Runnable onProcessed) {
        long processed = 0;
        long lastRecordNanos = System.nanoTime();
        try {
            while (recordsMax < 0 || processed < recordsMax) {
                ConsumerRecords<byte[], byte[]> records = poll(lastRecordNanos);
                for (ConsumerRecord<byte[], byte[]> record : records) {
                    processed++;
                    onProcessed.run();
                    print(record, records);
                    if (processed == recordsMax) {
                        rewind(records, record, false);
                        break;
                    }
                }
                if (output.checkError()) {
                    err.println("Unable to write to standard out, closing consumer.");
                    break;
                }
                if (!records.isEmpty()) {
                    lastRecordNanos = System.nanoTime();
                } else if (timeoutMs >= 0 && millisSince(lastRecordNanos) >= timeoutMs) {
                    break;
                }
            }
        } catch (WakeupException e) {
            // Ctrl-C, the usual way to stop.
        } finally {
            output.flush();
        }
    }

    private ConsumerRecords<byte[], byte[]> poll(long lastRecordNanos) {
        Duration wait = POLL;
        if (timeoutMs >= 0) {
            long left = Math.max(0, timeoutMs - millisSince(lastRecordNanos));
            wait = Duration.ofMillis(Math.min(left, POLL.toMillis()));
        }
        return consumer.poll(wait);
    }

    private void print(ConsumerRecord<byte[], byte[]> record, ConsumerRecords<byte[], byte[]> polled) {
        try {
            formatter.writeTo(record, output);
        } catch (RuntimeException e) {
            boolean registryFailed = SchemaFormatter.isRegistryFailure(e);
            if (registryFailed || !skipOnError) {
                rewind(polled, record, registryFailed);
                throw e;
            }
            err.printf(
                    "Skipping the record at %s-%d offset %d, which cannot be formatted: %s%n",
                    record.topic(), record.partition(), record.offset(), Launcher.errorMessage(e));
        } catch (LinkageError e) {
            // The formatter's class path is at fault, not the record.
            rewind(polled, record, true);
            throw e;
        }
    }

    /**
     * Closing the consumer commits its positions, which must not be past the polled records after {@code last}.
     *
     * @param inclusive whether {@code last} is to be read again too
     */
    private void rewind(
            ConsumerRecords<byte[], byte[]> polled, ConsumerRecord<byte[], byte[]> last, boolean inclusive) {
        Map<TopicPartition, Long> unprinted = new HashMap<>();
        boolean afterLast = false;
        for (ConsumerRecord<byte[], byte[]> record : polled) {
            if (afterLast || (inclusive && record.equals(last))) {
                unprinted.putIfAbsent(new TopicPartition(record.topic(), record.partition()), record.offset());
            }
            afterLast |= record.equals(last);
        }
        unprinted.forEach(consumer::seek);
    }

    private static long millisSince(long nanos) {
        return (System.nanoTime() - nanos) / 1_000_000;
    }
}
