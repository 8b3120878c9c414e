package io.odradek.broker.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.frame.RawKafkaClient;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests which connections of followers and of TLS clients migrate. */
final class EventLoopAffinityTest {
    private static final int VERSION = 12;
    private static final int REQUESTS_PER_LOOP = 20;
    private static final int IN_FLIGHT = 4;

    private final Shards shards = new Shards(2);
    private final SocketServer server = new SocketServer(
            shards, new SocketServerSettings(1 << 20, 16, 64 << 20, -1, -1, 50, 100, 100, -1), new NetworkMetrics());

    /** The connection's event loop at its latest request. */
    private final AtomicReference<Shard> current = new AtomicReference<>();

    /** A request's session id selects the event loop that responds, and its epoch the records. */
    private final HandlerRegistry handlers =
            new HandlerRegistry(List.of(new TestHandler<FetchRequest>(ApiKey.FETCH, (request, responder) -> {
                current.set(
                        shards.all().stream().filter(Shard::inShard).findFirst().orElseThrow());
                Shard worker = shards.shard(request.sessionId());
                responder.worksOn(worker);
                worker.execute(() -> responder.reply(response(request.sessionEpoch())));
            })));

    @AfterEach
    void close() {
        server.close();
        shards.close();
    }

    @Test
    void followerWithTlsMigratesWhileResponsesAreInFlight() throws Exception {
        try (RawKafkaClient follower = TestTls.connect(TestTls.listen(server, handlers))) {
            for (int change = 0; change < 6; change++) {
                fetch(follower, 2, change % 2);
                assertSame(shards.shard(change % 2), current.get());
            }
        }
    }

    @Test
    void consumerWithTlsStays() throws Exception {
        try (RawKafkaClient consumer = TestTls.connect(TestTls.listen(server, handlers))) {
            fetch(consumer, -1, 0);
            Shard first = current.get();
            fetch(consumer, -1, 1);
            assertSame(first, current.get());
        }
    }

    @Test
    void followerMigratesToAnEventLoopWithManyConnections() throws Exception {
        ((EventLoopShard) shards.shard(1)).connectionCount().addAndGet(100);
        int port = server.open("PLAINTEXT", "127.0.0.1", 0, handlers).port();
        try (RawKafkaClient follower = new RawKafkaClient(port)) {
            fetch(follower, 2, 0);
            fetch(follower, 2, 1);
            assertSame(shards.shard(1), current.get());
        }
    }

    private static void fetch(RawKafkaClient client, int replica, int loop) throws IOException {
        int sent = 0;
        for (int received = 0; received < REQUESTS_PER_LOOP; received++) {
            while (sent < Math.min(received + IN_FLIGHT, REQUESTS_PER_LOOP)) {
                client.send(
                        FetchRequest.builder()
                                .replicaId(replica)
                                .sessionId(loop)
                                .sessionEpoch(sent++)
                                .build(),
                        VERSION);
            }
            var topic = ((FetchResponse) client.receive()).responses().getFirst();
            assertEquals(records(received), topic.partitions().getFirst().records());
        }
    }

    private static ByteRecords records(int seed) {
        byte[] bytes = new byte[seed % 4 == 3 ? 300_000 : 100];
        new Random(seed).nextBytes(bytes);
        return new ByteRecords(ByteBuffer.wrap(bytes));
    }

    private static FetchResponse response(int seed) {
        var partition =
                FetchResponse.PartitionData.builder().records(records(seed)).build();
        return FetchResponse.builder()
                .responses(List.of(FetchResponse.FetchableTopicResponse.builder()
                        .partitions(List.of(partition))
                        .build()))
                .build();
    }
}
