package io.odradek.broker.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.net.handler.HandlerRegistry;
import io.odradek.broker.net.limit.ConnectionLimits;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.frame.RawKafkaClient;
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

/** Tests which clients are still served when the connection limits have been reached. */
@Timeout(60)
final class ConnectionLimitsTest {
    private static final Request API_VERSIONS = ApiVersionsRequest.builder().build();
    private static final Request HEARTBEAT =
            HeartbeatRequest.builder().groupId("g").build();
    private static final Request ADMIN_REQUEST =
            DescribeConfigsRequest.builder().resources(List.of()).build();

    private final Shards shards = new Shards(2);
    private final List<RawKafkaClient> clients = new ArrayList<>();
    private SocketServer port = new SocketServer(shards, settings(0, 0), new NetworkMetrics());
    private int listenerPort;

    @AfterEach
    void close() throws IOException {
        for (RawKafkaClient client : clients) {
            client.close();
        }
        port.close();
        shards.close();
    }

    private static SocketServerSettings settings(int maxConnections, int maxPerAddress) {
        return new SocketServerSettings(1 << 20, 16, 64 << 20, -1, -1, 500, maxConnections, maxPerAddress, -1);
    }

    private void open(int maxConnections, int maxPerAddress) throws IOException {
        port = new SocketServer(shards, settings(maxConnections, maxPerAddress), new NetworkMetrics());
        listenerPort = port.open(
                        "PLAINTEXT",
                        "127.0.0.1",
                        0,
                        new HandlerRegistry(List.of(
                                TestHandler.respondingWith(
                                        ApiKey.API_VERSIONS,
                                        ApiVersionsResponse.builder().build()),
                                TestHandler.respondingWith(
                                        ApiKey.HEARTBEAT,
                                        HeartbeatResponse.builder().build()),
                                TestHandler.respondingWith(
                                        ApiKey.DESCRIBE_CONFIGS, new DescribeConfigsResponse(0, List.of())),
                                TestHandler.respondingWith(
                                        ApiKey.PRODUCE, new ProduceResponse(List.of(), 0, List.of())),
                                TestHandler.respondingWith(
                                        ApiKey.FETCH, FetchResponse.builder().build()))))
                .port();
    }

    private RawKafkaClient client() throws IOException {
        RawKafkaClient client = new RawKafkaClient(listenerPort);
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

    private static void assertServed(RawKafkaClient broker, RawKafkaClient administrator) throws IOException {
        broker.call(fetch(2), 17, FetchResponse.class);
        administrator.call(API_VERSIONS, 3, ApiVersionsResponse.class);
        administrator.call(ADMIN_REQUEST, 4, DescribeConfigsResponse.class);
    }

    private void assertOnlyBrokersAndAdministratorsAreServed() throws IOException {
        assertServed(client(), client());
        for (Request request : List.of(HEARTBEAT, fetch(-1), produce())) {
            RawKafkaClient another = client();
            another.call(API_VERSIONS, 3, ApiVersionsResponse.class);
            another.send(request, request.apiKey() == ApiKey.FETCH ? 17 : 3);
            assertTrue(another.isClosedByPeer(), () -> request.apiKey() + " was served");
        }
        assertEquals(0, port.requestBytes());
    }

    @Test
    void brokersAndAdministratorsAreServedAboveMaxConnections() throws Exception {
        open(2, 100);
        RawKafkaClient first = client();
        first.call(HEARTBEAT, 3, HeartbeatResponse.class);
        client().call(HEARTBEAT, 3, HeartbeatResponse.class);
        assertOnlyBrokersAndAdministratorsAreServed();
        first.call(HEARTBEAT, 3, HeartbeatResponse.class);
    }

    @Test
    void clientsCannotTakeTheFileDescriptorsOfTheLogs() throws Exception {
        open(Integer.MAX_VALUE, 100);
        port.limitOpenFiles(16);
        client().call(HEARTBEAT, 3, HeartbeatResponse.class);
        client().call(HEARTBEAT, 3, HeartbeatResponse.class);
        assertOnlyBrokersAndAdministratorsAreServed();
    }

    private void assertNoClientIsServed() throws IOException {
        for (Request request : List.of(API_VERSIONS, ADMIN_REQUEST, fetch(2))) {
            RawKafkaClient another = client();
            int version = request.apiKey() == ApiKey.FETCH ? 17 : 3;
            assertThrows(IOException.class, () -> another.call(request, version, Response.class), request::toString);
        }
    }

    @Test
    void perIpLimitHasNoExceptions() throws Exception {
        open(100, 1);
        client().call(HEARTBEAT, 3, HeartbeatResponse.class);
        assertNoClientIsServed();
    }

    @Test
    void overflowConnectionsCountAgainstTheirAddress() throws Exception {
        open(0, 2);
        assertServed(client(), client());
        assertNoClientIsServed();
    }

    @Test
    void listenerLimitHasNoExceptions() throws Exception {
        open(100, 100);
        port.limitListener("PLAINTEXT", 1, Integer.MAX_VALUE);
        client().call(HEARTBEAT, 3, HeartbeatResponse.class);
        assertNoClientIsServed();
    }

    @Test
    void anOverrideOfZeroBlocksAnAddress() throws Exception {
        open(100, 100);
        port.limitAddresses(Map.of(InetAddress.ofLiteral("127.0.0.1"), 0));
        assertNoClientIsServed();
        port.limitAddresses(Map.of());
        assertServed(client(), client());
    }

    @Test
    void aStoredLimitOfZeroForAllAddressesCanStillBeRemoved() throws Exception {
        open(100, 0);
        assertOnlyBrokersAndAdministratorsAreServed();
    }

    @Test
    void unidentifiedClientsCannotEvictBrokersOrAdministrators() throws Exception {
        open(0, 10_000);
        RawKafkaClient broker = client();
        RawKafkaClient administrator = client();
        assertServed(broker, administrator);
        for (int i = 0; i < 600; i++) {
            RawKafkaClient another = client();
            if (i % 3 == 0) {
                another.send(HEARTBEAT, 3);
            } else if (i % 3 == 1) {
                another.call(API_VERSIONS, 3, ApiVersionsResponse.class);
            }
        }
        assertServed(broker, administrator);
        assertServed(client(), client());
    }

    @Test
    void unidentifiedOverflowConnectionIsClosed() throws Exception {
        open(0, 100);
        RawKafkaClient silent = client();
        RawKafkaClient bootstrapped = client();
        bootstrapped.call(API_VERSIONS, 3, ApiVersionsResponse.class);
        assertTrue(silent.isClosedByPeer());
        assertTrue(bootstrapped.isClosedByPeer());
    }

    @Test
    void overflowConnectionTakesARegularSlotThatBecameFree() throws Exception {
        open(0, 100);
        RawKafkaClient early = client();
        early.call(API_VERSIONS, 3, ApiVersionsResponse.class);
        port.limitConnections(1, 100);
        early.call(HEARTBEAT, 3, HeartbeatResponse.class);
        RawKafkaClient late = client();
        late.send(HEARTBEAT, 3);
        assertTrue(late.isClosedByPeer());
        early.call(HEARTBEAT, 3, HeartbeatResponse.class);
    }

    @Test
    void perIpOverrideApplies() throws Exception {
        open(100, 0);
        port.limitAddresses(Map.of(InetAddress.ofLiteral("127.0.0.1"), 2));
        client().call(HEARTBEAT, 3, HeartbeatResponse.class);
        client().call(HEARTBEAT, 3, HeartbeatResponse.class);
        assertNoClientIsServed();
        port.limitAddresses(Map.of(InetAddress.ofLiteral("127.0.0.2"), 100));
        assertNoClientIsServed();
    }

    @Test
    void connectionsAboveTheCreationRateAreDelayed() throws Exception {
        open(100, 100);
        port.limitRate(2, "REPLICATION");
        long start = System.nanoTime();
        for (int i = 0; i < 4; i++) {
            client().call(API_VERSIONS, 3, ApiVersionsResponse.class);
        }
        assertTrue(System.nanoTime() - start > TimeUnit.MILLISECONDS.toNanos(450));
        port.limitRate(1, "PLAINTEXT");
        // The inter-broker listener is exempt. At that rate, the test would time out.
        for (int i = 0; i < 90; i++) {
            client().call(API_VERSIONS, 3, ApiVersionsResponse.class);
        }
    }

    @Test
    void connectionsLeaveFileDescriptorsForTheLogs() {
        var slots = new ConnectionLimits(Integer.MAX_VALUE, Integer.MAX_VALUE);
        slots.setOpenFiles(4_096);
        for (int i = 0; i < 15_360; i++) {
            assertEquals(i >= 1_536, slots.tryTakeSlot().contains("ulimit -n 4096"));
        }
        slots.releaseSlot();
        assertEquals("", slots.tryTakeSlot());
    }
}
