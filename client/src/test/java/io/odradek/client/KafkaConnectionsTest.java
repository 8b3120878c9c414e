package io.odradek.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.odradek.wire.api.ApiKey;
import io.odradek.wire.message.DescribeHistoryRequest;
import io.odradek.wire.message.DescribeHistoryResponse;
import io.odradek.wire.message.DescribeTieredPartitionsRequest;
import io.odradek.wire.message.DescribeTieredPartitionsResponse;
import io.odradek.wire.message.MetadataRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.junit.jupiter.api.Test;

final class KafkaConnectionsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private static DescribeHistoryRequest echo(int bytes) {
        return new DescribeHistoryRequest(ByteBuffer.allocate(bytes));
    }

    /** Returns the query as the history, and never responds to an empty one. */
    private static FakeBroker echoingBroker() throws IOException {
        return new FakeBroker(
                request -> request instanceof DescribeHistoryRequest(var query) && query.hasRemaining()
                        ? DescribeHistoryResponse.builder().history(query).build()
                        : null,
                ApiKey.DESCRIBE_HISTORY);
    }

    private static int call(KafkaConnections client, Node node, int bytes, Duration timeout) {
        return client.call(node, echo(bytes), 0, DescribeHistoryResponse.class, timeout)
                .history()
                .remaining();
    }

    @Test
    void aFailedCallDoesNotAffectTheNextOne() throws IOException {
        try (var broker = echoingBroker();
                var client = new KafkaConnections(broker.settings(), "test")) {
            client.chargeTo(() -> 1000);
            assertThrows(RecordBatchTooLargeException.class, () -> call(client, broker.node(), 1001, TIMEOUT));
            assertEquals(1, call(client, broker.node(), 1, TIMEOUT));
            assertThrows(TimeoutException.class, () -> call(client, broker.node(), 0, Duration.ofMillis(100)));
            assertEquals(2, call(client, broker.node(), 2, TIMEOUT));
            assertEquals(3, call(client, broker.node(), 3, TIMEOUT));
            assertEquals(3, broker.connections.size());
        }
    }

    @Test
    void aStoppedOrSilentNodeDoesNotDelayTheOthers() throws IOException {
        Node stopped;
        try (var broker = echoingBroker()) {
            stopped = broker.node();
        }
        try (var silent = new FakeBroker(_ -> null, ApiKey.DESCRIBE_HISTORY);
                var broker = echoingBroker();
                var client = new KafkaConnections(broker.settings(), "test")) {
            assertThrows(NetworkException.class, () -> call(client, stopped, 1, TIMEOUT));
            List<Call> calls =
                    client.callAll(List.of(stopped, silent.node(), broker.node()), echo(1), 0, Duration.ofDays(1), 1);
            assertEquals(
                    List.of(false, false, true),
                    calls.stream().map(Call::hasResponse).toList());
        }
    }

    @Test
    void aResponseWaitsForItsMemoryAndHoldsItUntilItsCallIsClosed() throws Exception {
        var permits = new Semaphore(0);
        try (var broker = echoingBroker();
                var client = new KafkaConnections(broker.settings(), "test")) {
            client.chargeTo(new ResponseBudget() {
                @Override
                public long responseBytesMax() {
                    return 1 << 20;
                }

                @Override
                public Optional<Runnable> tryReserve(int bytes) {
                    return bytes < 1000
                            ? Optional.of(() -> {})
                            : Optional.<Runnable>of(permits::release).filter(_ -> permits.tryAcquire());
                }
            });
            Call call = client.start(broker.node(), echo(5000), 0, TIMEOUT);
            while (!client.isStarved() && !call.isDone()) {
                client.poll(TIMEOUT);
            }
            assertFalse(call.isDone());
            permits.release();
            while (!call.isDone()) {
                client.poll(TIMEOUT);
            }
            assertEquals(
                    5000, call.response(DescribeHistoryResponse.class).history().remaining());
            assertEquals(0, permits.availablePermits());
            call.close();
            assertEquals(1, permits.availablePermits());
        }
    }

    @Test
    void aMissingApiIsNamed() throws IOException {
        try (var broker = new FakeBroker(_ -> null, ApiKey.DESCRIBE_CONFIGS);
                var client = new KafkaConnections(broker.settings(), "test")) {
            var request = new DescribeTieredPartitionsRequest(List.of("t"), false);
            assertEquals(
                    "Broker 7 runs a release without DescribeTieredPartitions: finish the upgrade first.",
                    assertThrows(
                                    UnsupportedVersionException.class,
                                    () -> client.call(
                                            broker.node(), request, 0, DescribeTieredPartitionsResponse.class, TIMEOUT))
                            .getMessage());
        }
    }

    @Test
    void theProducerForTheProxyAsksForNoTopicToBeCreated() throws Exception {
        try (var broker = new FakeBroker(_ -> null, ApiKey.METADATA)) {
            Map<String, Object> settings = new HashMap<>(broker.settings());
            settings.put("enable.idempotence", false);
            var producer = ClientLibrary.producerWithoutTopicCreation(settings);
            Thread.startVirtualThread(
                    () -> assertThrows(KafkaException.class, () -> producer.partitionsFor("deleted")));
            var request = (MetadataRequest)
                    Objects.requireNonNull(broker.requests.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
            producer.close(Duration.ZERO);
            assertFalse(request.allowAutoTopicCreation());
        }
    }
}
