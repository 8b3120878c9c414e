package io.odradek.broker.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.support.KafkaClient;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.ApiVersionsRequest;
import io.odradek.wire.message.ApiVersionsResponse;
import io.odradek.wire.message.DescribeConfigsRequest;
import io.odradek.wire.message.DescribeConfigsResponse;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.HeartbeatRequest;
import io.odradek.wire.message.HeartbeatResponse;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Who is still served where clients have taken all connections there may be. */
@Timeout(60)
final class FullPortTest {
    private static final Request HELLO = ApiVersionsRequest.builder().build();
    private static final Request HEARTBEAT =
            HeartbeatRequest.builder().groupId("g").build();
    private static final Request QUESTION =
            DescribeConfigsRequest.builder().resources(List.of()).build();

    private final Shards shards = new Shards(2);
    private final List<KafkaClient> clients = new ArrayList<>();
    private KafkaPort port = new KafkaPort(shards, settings(0, 0), new NetMetrics());
    private int at;

    @AfterEach
    void close() throws IOException {
        for (KafkaClient client : clients) {
            client.close();
        }
        port.close();
        shards.close();
    }

    private static PortSettings settings(int most, int mostPerAddress) {
        return new PortSettings(1 << 20, 16, 64 << 20, -1, -1, 500, most, mostPerAddress, -1);
    }

    private void open(int most, int mostPerAddress) throws IOException {
        port = new KafkaPort(shards, settings(most, mostPerAddress), new NetMetrics());
        at = port.open(
                        "PLAINTEXT",
                        "127.0.0.1",
                        0,
                        new HandlerRegistry(List.of(
                                TestHandler.answering(
                                        ApiKey.API_VERSIONS,
                                        ApiVersionsResponse.builder().build()),
                                TestHandler.answering(
                                        ApiKey.HEARTBEAT,
                                        HeartbeatResponse.builder().build()),
                                TestHandler.answering(
                                        ApiKey.DESCRIBE_CONFIGS, new DescribeConfigsResponse(0, List.of())),
                                TestHandler.answering(ApiKey.PRODUCE, new ProduceResponse(List.of(), 0, List.of())),
                                TestHandler.answering(
                                        ApiKey.FETCH, FetchResponse.builder().build()))))
                .port();
    }

    private KafkaClient client() throws IOException {
        KafkaClient client = new KafkaClient(at);
        clients.add(client);
        return client;
    }

    private static FetchRequest fetch(int replica) {
        return FetchRequest.builder()
                .replicaState(new FetchRequest.ReplicaState(replica, -1))
                .topics(List.of())
                .build();
    }

    private static ProduceRequest produce() {
        return new ProduceRequest(
                null,
                (short) -1,
                1000,
                List.of(new ProduceRequest.TopicProduceData(
                        "spool",
                        new UUID(0, 0),
                        List.of(new ProduceRequest.PartitionProduceData(
                                0, new ByteRecords(ByteBuffer.allocate(1000)))))));
    }

    private static void isServed(KafkaClient broker, KafkaClient administrator) throws IOException {
        broker.call(fetch(2), 17, FetchResponse.class);
        administrator.call(HELLO, 3, ApiVersionsResponse.class);
        administrator.call(QUESTION, 4, DescribeConfigsResponse.class);
    }

    private void onlyBrokersAndAdministratorsAreServed() throws IOException {
        isServed(client(), client());
        for (Request request : List.of(HEARTBEAT, fetch(-1), produce())) {
            KafkaClient another = client();
            another.call(HELLO, 3, ApiVersionsResponse.class);
            another.send(request, request.apiKey() == ApiKey.FETCH ? 17 : 3);
            assertTrue(another.isClosedByPeer(), () -> request.apiKey() + " was answered");
        }
        assertEquals(0, port.requestBytes());
    }

    @Test
    void clientsWhoTakeAllConnectionsLeaveSomeToBrokersAndAdministrators() throws Exception {
        open(2, 100);
        KafkaClient first = client();
        first.call(HEARTBEAT, 3, HeartbeatResponse.class);
        client().call(HEARTBEAT, 3, HeartbeatResponse.class);
        onlyBrokersAndAdministratorsAreServed();
        first.call(HEARTBEAT, 3, HeartbeatResponse.class);
    }

    private void nobodyIsServed() throws IOException {
        for (Request request : List.of(HELLO, QUESTION, fetch(2))) {
            KafkaClient another = client();
            int version = request.apiKey() == ApiKey.FETCH ? 17 : 3;
            assertThrows(IOException.class, () -> another.call(request, version, Response.class), request::toString);
        }
    }

    @Test
    void theLimitOfAnAddressHasNoExceptions() throws Exception {
        open(100, 1);
        client().call(HEARTBEAT, 3, HeartbeatResponse.class);
        nobodyIsServed();
    }

    @Test
    void overflowConnectionsCountAgainstTheirAddress() throws Exception {
        open(0, 2);
        isServed(client(), client());
        nobodyIsServed();
    }

    @Test
    void theLimitOfAListenerHasNoExceptions() throws Exception {
        open(100, 100);
        port.limitListener("PLAINTEXT", 1, Integer.MAX_VALUE);
        client().call(HEARTBEAT, 3, HeartbeatResponse.class);
        nobodyIsServed();
    }

    @Test
    void anOverrideOfZeroBlocksAnAddress() throws Exception {
        open(100, 100);
        port.limitAddresses(Map.of(InetAddress.ofLiteral("127.0.0.1"), 0));
        nobodyIsServed();
        port.limitAddresses(Map.of());
        isServed(client(), client());
    }

    @Test
    void aStoredLimitOfZeroForAllAddressesCanStillBeRemoved() throws Exception {
        open(100, 0);
        onlyBrokersAndAdministratorsAreServed();
    }

    @Test
    void noNumberOfSilentOrBusyClientsTakesTheirPlaces() throws Exception {
        open(0, 10_000);
        KafkaClient broker = client();
        KafkaClient administrator = client();
        isServed(broker, administrator);
        for (int i = 0; i < 600; i++) {
            KafkaClient another = client();
            if (i % 3 == 0) {
                another.send(HEARTBEAT, 3);
            } else if (i % 3 == 1) {
                another.call(HELLO, 3, ApiVersionsResponse.class);
            }
        }
        isServed(broker, administrator);
        isServed(client(), client());
    }

    @Test
    void whoeverDoesNotShowWhoItIsIsClosed() throws Exception {
        open(0, 100);
        KafkaClient silent = client();
        KafkaClient polite = client();
        polite.call(HELLO, 3, ApiVersionsResponse.class);
        assertTrue(silent.isClosedByPeer());
        assertTrue(polite.isClosedByPeer());
    }

    @Test
    void aClientForWhomThereIsRoomByNowIsServedAndCounted() throws Exception {
        open(0, 100);
        KafkaClient early = client();
        early.call(HELLO, 3, ApiVersionsResponse.class);
        port.limitConnections(1, 100);
        early.call(HEARTBEAT, 3, HeartbeatResponse.class);
        KafkaClient late = client();
        late.send(HEARTBEAT, 3);
        assertTrue(late.isClosedByPeer());
        early.call(HEARTBEAT, 3, HeartbeatResponse.class);
    }

    @Test
    void anAddressMayHaveALimitOfItsOwn() throws Exception {
        open(100, 0);
        port.limitAddresses(Map.of(InetAddress.ofLiteral("127.0.0.1"), 2));
        client().call(HEARTBEAT, 3, HeartbeatResponse.class);
        client().call(HEARTBEAT, 3, HeartbeatResponse.class);
        nobodyIsServed();
        port.limitAddresses(Map.of(InetAddress.ofLiteral("127.0.0.2"), 100));
        nobodyIsServed();
    }

    @Test
    void connectionsThatComeFasterThanTheyMayWait() throws Exception {
        open(100, 100);
        port.limitRate(2, "REPLICATION");
        long start = System.nanoTime();
        for (int i = 0; i < 4; i++) {
            client().call(HELLO, 3, ApiVersionsResponse.class);
        }
        assertTrue(System.nanoTime() - start > TimeUnit.MILLISECONDS.toNanos(450));
        port.limitRate(1, "PLAINTEXT");
        start = System.nanoTime();
        for (int i = 0; i < 20; i++) {
            client().call(HELLO, 3, ApiVersionsResponse.class);
        }
        assertTrue(System.nanoTime() - start < TimeUnit.SECONDS.toNanos(15));
    }
}
