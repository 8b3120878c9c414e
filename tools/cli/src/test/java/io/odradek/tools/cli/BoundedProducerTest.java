package io.odradek.tools.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;

final class BoundedProducerTest {
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    /** Like a producer that gets no producer id, it flushes until it is closed. */
    private final MockProducer<byte[], byte[]> client =
            new MockProducer<>(false, null, new ByteArraySerializer(), new ByteArraySerializer()) {
                @Override
                public synchronized void flush() {
                    BoundedProducerTest.this.closed.join();
                }

                @Override
                public void close(Duration timeout) {
                    BoundedProducerTest.this.closed.complete(null);
                }
            };

    private final BoundedProducer producer =
            new BoundedProducer(client, 2_000, Duration.ofMillis(1), Duration.ofMillis(1));
    private final List<Exception> failures = new ArrayList<>();

    private void send(int bytes) throws InterruptedException {
        producer.send(new ProducerRecord<>("t", new byte[bytes]), (_, e) -> {
            if (e != null) {
                failures.add(e);
            }
        });
    }

    private void assertFatal(String part) {
        String message = String.valueOf(assertThrows(CommandException.class, producer::requireNoFatalError)
                .getMessage());
        assertTrue(message.contains(part), message);
    }

    @Test
    void emptyRecordsCountAgainstTheLimit() throws InterruptedException {
        for (int i = 0; i < 4; i++) {
            send(0);
        }
        assertEquals(3, client.history().size());
        assertEquals(1, failures.size());
        assertFatal("max.block.ms");
    }

    @Test
    void aRecordAboveTheLimitIsSentAloneAndItsFailureIsNotFatal() throws InterruptedException {
        send(5_000);
        client.errorNext(new RecordTooLargeException("too large"));
        send(5_000);
        CompletableFuture.runAsync(() -> client.errorNext(new TimeoutException("expired")), Thread::startVirtualThread)
                .join();
        producer.close();
        assertEquals(2, failures.size());
        assertFalse(producer.hasFailed());
    }

    @Test
    void nothingIsSentAfterARejection() throws InterruptedException {
        send(0);
        client.errorNext(new TopicAuthorizationException("Not authorized"));
        send(0);
        assertEquals(1, client.history().size());
        assertEquals(2, failures.size());
        assertFatal("Not authorized");
    }

    @Test
    void aFlushThatNeverEndsIsFatal() throws InterruptedException {
        send(0);
        producer.flush();
        assertTrue(closed.isDone());
        assertFatal("delivery.timeout.ms");
    }
}
