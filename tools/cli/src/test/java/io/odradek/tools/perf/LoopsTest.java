package io.odradek.tools.perf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.cli.BoundedProducer;
import io.odradek.tools.perf.ProducerPerfLoop.ThroughputThrottler;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

/** Tests the send and poll loops with Apache's mock clients. */
final class LoopsTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private long nowMs;

    /** Every reading of the clock advances it by 1 ms. */
    private final ProducerPerfStats report =
            new ProducerPerfStats(new PrintWriter(out), new PrintWriter(err), 60_000, 0, () -> nowMs++);

    private static MockProducer<byte[], byte[]> producer(boolean autoComplete) {
        return new MockProducer<>(autoComplete, null, new ByteArraySerializer(), new ByteArraySerializer());
    }

    private static BoundedProducer bounded(MockProducer<byte[], byte[]> producer) {
        return new BoundedProducer(producer, 1 << 20, Duration.ofMinutes(1), Duration.ofMinutes(1));
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static ProducerPerfLoop loop(long records, long transactionMs) {
        return new ProducerPerfLoop(
                "t", records, new ThroughputThrottler(-1), Payloads.cycle(2), Payloads.numbers(), transactionMs);
    }

    @Test
    void recordsAreSentInOrder() throws InterruptedException {
        try (MockProducer<byte[], byte[]> producer = producer(true)) {
            loop(3, 0).run(bounded(producer), report);
            assertTrue(report.end());
            assertEquals(
                    List.of("0=0", "1=1", "0=2"),
                    producer.history().stream()
                            .map(r -> text(r.key()) + "=" + text(r.value()))
                            .toList());
            assertFalse(producer.transactionInitialized());
        }
    }

    @Test
    void everyRecordIsInATransactionThatIsCommitted() throws InterruptedException {
        try (MockProducer<byte[], byte[]> producer = producer(true)) {
            loop(100, 20).run(bounded(producer), report);
            assertEquals(100, producer.history().size());
            assertTrue(producer.commitCount() > 1);
            assertFalse(producer.transactionInFlight());
        }
    }

    @Test
    void theFirstFailureEndsARunInWhichNothingWasWritten() throws InterruptedException {
        try (MockProducer<byte[], byte[]> producer = producer(true)) {
            report.failed(new RecordTooLargeException("too large"));
            loop(100, 0).run(bounded(producer), report);
            assertEquals(0, producer.history().size());
        }
    }

    @Test
    void theConsumerStopsWhenItHasEnough() {
        try (MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest")) {
            ConsumerPerfLoop loop = new ConsumerPerfLoop();
            consumer.subscribe(List.of("t"), loop);
            consumer.schedulePollTask(() -> {
                consumer.rebalance(List.of(PARTITION));
                consumer.updateBeginningOffsets(Map.of(PARTITION, 0L));
                for (int i = 0; i < 5; i++) {
                    consumer.addRecord(new ConsumerRecord<>("t", 0, i, new byte[1], new byte[9]));
                }
            });
            List<ConsumerProgress> shown = new ArrayList<>();
            ConsumerProgress end = loop.run(consumer, 3, 10_000, 0, (_, now) -> shown.add(now));
            assertEquals(5, end.records());
            assertEquals(List.of(end), shown);
        }
    }

    @Test
    void theConsumerStopsWhenIdle() {
        try (MockConsumer<byte[], byte[]> consumer = new MockConsumer<>("earliest")) {
            ConsumerPerfLoop loop = new ConsumerPerfLoop();
            consumer.subscribe(List.of("t"), loop);
            assertEquals(0, loop.run(consumer, 3, 20, 1, (_, _) -> {}).records());
        }
    }
}
