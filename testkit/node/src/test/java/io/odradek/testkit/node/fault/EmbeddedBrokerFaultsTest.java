package io.odradek.testkit.node.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.testkit.node.ClusterHost;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.frame.Frames;
import io.odradek.wire.frame.RawKafkaClient;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchRequest.FetchPartition;
import io.odradek.wire.message.FetchRequest.FetchTopic;
import io.odradek.wire.message.MetadataRequest;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Checks the faults of one broker on the wire and on the disk. The test kit's API has the tests with real clients. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class EmbeddedBrokerFaultsTest {
    private static final ErrorCode ERROR = ErrorCode.POLICY_VIOLATION;
    private static final Request ALL_TOPICS =
            MetadataRequest.builder().topics(null).build();
    private static final short METADATA_VERSION = 12;
    private static final short FETCH_VERSION = 12;
    private static final int SILENCE_MS = 200;

    private final ClusterHost host = new ClusterHost(System.err::println);
    private Map<String, String> started = Map.of();

    @BeforeAll
    void start() {
        started = run("start", "topic.0.name", "t", "log.level", "WARN");
    }

    @AfterEach
    void clearFaults() {
        run("clear-faults");
    }

    @AfterAll
    void close() {
        host.close();
    }

    @Test
    void everyVersionOfEveryApiFailsWithTheGivenErrorOrIsRefusedByName() throws Exception {
        List<String> wrong = new ArrayList<>();
        try (var client = connect()) {
            for (ApiKey api : ApiKey.values()) {
                if (!api.onBroker() || api == ApiKey.SASL_HANDSHAKE || api == ApiKey.SASL_AUTHENTICATE) {
                    var refusal = assertThrows(IllegalArgumentException.class, () -> failNext(api));
                    assertTrue(String.valueOf(refusal.getMessage()).startsWith(api.apiName() + " cannot"));
                    continue;
                }
                // Version 0 of these APIs was an early access, which brokers do not serve.
                int oldest = api.name().matches("SHARE_(GROUP_.*|FETCH|ACKNOWLEDGE)") ? 1 : api.minVersion();
                for (short version = (short) oldest; version <= api.latestStableVersion(); version++) {
                    String fault = failNext(api);
                    client.send(SampleRequests.of(api, version), version);
                    Set<Integer> errors = errors(receive(client, api + " " + version), api, version);
                    String hits = run("cancel-request-fault", "fault", fault).get("hits");
                    if (!errors.equals(Set.of((int) ERROR.code())) || !"1".equals(hits)) {
                        wrong.add(api + " " + version + ": errors " + errors + ", hits " + hits);
                    }
                }
            }
        }
        assertEquals(List.of(), wrong);
    }

    @Test
    void requestWhoseResponseHasNoPlaceForTheErrorIsServedAndNotCounted() throws IOException {
        String fault = failNext(ApiKey.METADATA);
        try (var client = connect()) {
            client.send(MetadataRequest.builder().topics(List.of()).build(), METADATA_VERSION);
            assertEquals(Set.of(), errors(receive(client, "no topics"), ApiKey.METADATA, METADATA_VERSION));
        }
        assertEquals(Map.of("hits", "0", "remaining", "1"), run("request-fault-hits", "fault", fault));
    }

    @Test
    void pausedOrCutOffBrokerAcceptsConnectionsAndRespondsOnlyAfterwards() throws IOException {
        run("pause-broker", "broker", "1", "wait", "false");
        try (var client = connect()) {
            client.send(ALL_TOPICS, METADATA_VERSION);
            assertSilent(client);
            run("partition-network", "clients", "none");
            run("resume-broker", "broker", "1");
            assertSilent(client);
            run("heal-network");
            assertEquals(Set.of(), errors(receive(client, "after healing"), ApiKey.METADATA, METADATA_VERSION));
        }
    }

    @Test
    void killedBrokerRespondsToNothingAndLeavesNoCleanShutdownMarker() throws IOException {
        run("stop-broker", "broker", "1");
        assertTrue(hasCleanShutdownMarker());
        run("start-broker", "broker", "1");

        run("pause-broker", "broker", "1", "wait", "false");
        try (var client = connect()) {
            client.send(ALL_TOPICS, METADATA_VERSION);
            run("kill-broker", "broker", "1");
            var closed = assertThrows(IOException.class, () -> receive(client, "after the kill"));
            assertFalse(closed.getCause() instanceof SocketTimeoutException);
        }
        assertThrows(ConnectException.class, this::connect);
        assertFalse(hasCleanShutdownMarker());
        assertThrows(IllegalStateException.class, () -> run("pause-broker", "broker", "1"));

        run("start-broker", "broker", "1");
        assertEquals(Map.of("broker", "1"), run("leader", "topic", "t", "partition", "0"));
        assertEquals(Map.of(), run("failures"));
    }

    @Test
    void droppedResponseIsCountedOnceIfTheBrokerIsKilledBeforeItResponds() throws Exception {
        FetchTopic empty = FetchTopic.builder()
                .topic("t")
                .partitions(
                        List.of(FetchPartition.builder().partitionMaxBytes(1024).build()))
                .build();
        Request waiting = FetchRequest.builder()
                .maxWaitMs(60_000)
                .minBytes(1)
                .topics(List.of(empty))
                .build();
        assertEquals(Map.of("broker", "1"), run("leader", "topic", "t", "partition", "0"));
        String fault =
                Objects.requireNonNull(run("add-request-fault", "api", "Fetch", "count", "1", "action", "drop-response")
                        .get("fault"));
        try (var client = connect()) {
            client.send(waiting, FETCH_VERSION);
            while (!"0".equals(run("request-fault-hits", "fault", fault).get("remaining"))) {
                Thread.sleep(5);
            }
            assertEquals("0", run("request-fault-hits", "fault", fault).get("hits"));
            run("kill-broker", "broker", "1");
            assertEquals("1", run("await-request-fault", "fault", fault).get("hits"));
        } finally {
            run("start-broker", "broker", "1");
        }
    }

    private boolean hasCleanShutdownMarker() throws IOException {
        try (Stream<Path> directories = Files.list(Path.of(Objects.requireNonNull(started.get("directory"))))) {
            return directories.anyMatch(directory -> Files.exists(directory.resolve(".kafka_cleanshutdown")));
        }
    }

    private String failNext(ApiKey api) {
        return Objects.requireNonNull(
                run("add-request-fault", "api", api.apiName(), "count", "1", "action", "fail", "error", ERROR.name())
                        .get("fault"));
    }

    /** The errors that Apache's client finds, or our own codec in the versions that Apache has dropped. */
    private static Set<Integer> errors(ByteBuffer frame, ApiKey api, short version) {
        Set<Integer> codes = new HashSet<>();
        ApiKeys apacheApi = ApiKeys.forId(api.id());
        if (version >= apacheApi.oldestVersion()) {
            AbstractResponse.parseResponse(frame, new RequestHeader(apacheApi, version, "", frame.getInt(0)))
                    .errorCounts()
                    .keySet()
                    .forEach(error -> codes.add((int) error.code()));
        } else {
            WireReader in = new WireReader(frame);
            Frames.readResponseHeader(in, api, version);
            Frames.readResponseBody(in, api, version).errorCodes(codes::add);
        }
        codes.remove(0);
        return codes;
    }

    private RawKafkaClient connect() throws IOException {
        return new RawKafkaClient(Integer.parseInt(started.get("broker.1.port")));
    }

    private static ByteBuffer receive(RawKafkaClient client, String what) throws IOException {
        try {
            return ByteBuffer.wrap(client.receiveFrame());
        } catch (IOException e) {
            throw new IOException("No response: " + what, e);
        }
    }

    private static void assertSilent(RawKafkaClient client) throws IOException {
        client.timeoutMs(SILENCE_MS);
        assertThrows(SocketTimeoutException.class, client::readByte);
        client.timeoutMs(RawKafkaClient.TIMEOUT_MS);
    }

    private Map<String, String> run(String command, String... keysAndValues) {
        Map<String, String> arguments = new HashMap<>(Map.of("command", command));
        for (int i = 0; i < keysAndValues.length; i += 2) {
            arguments.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return host.apply(arguments);
    }
}
