package io.odradek.broker.net;

import static io.odradek.testing.Eventually.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.convert.ConversionExecutor;
import io.odradek.broker.convert.ConvertedRecords;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.frame.RawKafkaClient;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.FetchResponse.FetchableTopicResponse;
import io.odradek.wire.message.FetchResponse.PartitionData;
import io.odradek.wire.message.HeartbeatRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests what happens to responses whose client has disconnected. */
@Timeout(60)
final class DisconnectedClientsTest {
    private static final SocketServerSettings GENEROUS_LIMITS =
            new SocketServerSettings(1 << 20, 100, 64 << 20, -1, -1, 50, 100, 100, -1);
    private static final int BYTES = 5000;

    private final ConversionExecutor conversions = new ConversionExecutor(Runnable::run, 1 << 20, () -> 0);
    private final LinkedBlockingQueue<Responder> responders = new LinkedBlockingQueue<>();

    private final class ParkingHandler implements ApiHandler<HeartbeatRequest> {
        @Override
        public ApiKey key() {
            return ApiKey.HEARTBEAT;
        }

        @Override
        public short minVersion() {
            return 1;
        }

        @Override
        public short maxVersion() {
            return 3;
        }

        @Override
        public void handle(RequestContext context, HeartbeatRequest request, Responder responder) {
            responders.add(responder);
        }
    }

    /** Returns a response whose records are charged to a budget until they are sent. */
    private FetchResponse records() {
        conversions.charge(BYTES);
        PartitionData data = PartitionData.builder()
                .records(new ConvertedRecords(ByteBuffer.allocate(BYTES), conversions))
                .build();
        return new FetchResponse(
                0, (short) 0, 0, List.of(new FetchableTopicResponse("t", new UUID(1, 1), List.of(data))), List.of());
    }

    private Responder next() throws InterruptedException {
        return Objects.requireNonNull(responders.poll(10, TimeUnit.SECONDS));
    }

    /** Their memory must not stay charged while an earlier request is still pending. */
    @Test
    void responsesReleaseTheirMemoryEvenIfAnEarlierOneIsPending() throws Exception {
        try (Shards shards = new Shards(1);
                SocketServer port = new SocketServer(shards, GENEROUS_LIMITS, new NetworkMetrics())) {
            int number = port.open("TEST", "127.0.0.1", 0, new HandlerRegistry(List.of(new ParkingHandler())))
                    .port();
            Responder slow;
            Responder late;
            try (RawKafkaClient client = new RawKafkaClient(number)) {
                for (int i = 0; i < 3; i++) {
                    client.send(
                            HeartbeatRequest.builder()
                                    .groupId("g")
                                    .generationId(i)
                                    .build(),
                            3);
                }
                slow = next();
                next().reply(records());
                late = next();
                assertTrue(slow.isAwaited());
                assertEquals(BYTES, conversions.used());
            }
            await("the expected memory use", () -> conversions.used() == 0);
            assertFalse(slow.isAwaited());
            late.reply(records());
            await("the expected memory use", () -> conversions.used() == 0);
            slow.noReply();
            await("the expected memory use", () -> port.requestBytes() == 0);
        }
    }
}
