package io.odradek.benchmarks.load;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/**
 * The only member of a consumer group, which reads a {@link FanOutLoad} from the end of its
 * topic. It fails unless it receives every record exactly once and in order.
 */
final class TailConsumer implements Callable<Histogram> {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration MAX_SILENCE = Duration.ofMinutes(1);

    private final FanOutLoad load;
    private final KafkaConsumer<ByteBuffer, ByteBuffer> consumer;
    private final int unmeasured;
    private final int records;
    private volatile boolean positioned;

    /**
     * @param unmeasured how many of the first records have no latency recorded
     */
    TailConsumer(FanOutLoad load, KafkaConsumer<ByteBuffer, ByteBuffer> consumer, int unmeasured, int records) {
        this.load = load;
        this.consumer = consumer;
        this.unmeasured = unmeasured;
        this.records = records;
    }

    /** Whether the consumer will receive what is produced from now on. Thread-safe. */
    boolean isPositioned() {
        return positioned;
    }

    /** Returns the end-to-end latencies in nanoseconds. */
    @Override
    public Histogram call() {
        consumer.subscribe(List.of(load.topic()));
        while (consumer.assignment().size() < load.partitions()) {
            var _ = consumer.poll(POLL);
        }
        consumer.seekToEnd(consumer.assignment());
        consumer.assignment().forEach(consumer::position);
        positioned = true;
        return read();
    }

    private Histogram read() {
        var latencies = new Histogram(3);
        int[] received = new int[load.partitions()];
        long progressAt = System.nanoTime();
        for (int total = 0; total < records; ) {
            var batch = consumer.poll(POLL);
            long now = System.nanoTime();
            for (ConsumerRecord<ByteBuffer, ByteBuffer> record : batch) {
                int sequence = record.value().getInt();
                int expected = received[record.partition()]++ * load.partitions() + record.partition();
                if (sequence != expected) {
                    throw new IllegalStateException("A group received record %d instead of %d from partition %d"
                            .formatted(sequence, expected, record.partition()));
                }
                if (sequence >= unmeasured) {
                    latencies.recordValue(now - record.value().getLong());
                }
                progressAt = now;
                total++;
            }
            if (now - progressAt > MAX_SILENCE.toNanos()) {
                throw new IllegalStateException("A group received only %d of %d records".formatted(total, records));
            }
        }
        return latencies;
    }
}
