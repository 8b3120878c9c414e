package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.frame.RawKafkaClient;
import io.odradek.wire.message.ApiVersionsRequest;
import io.odradek.wire.message.ApiVersionsResponse;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.CreateTopicsResponse;
import io.odradek.wire.message.DeleteTopicsRequest;
import io.odradek.wire.message.DeleteTopicsResponse;
import io.odradek.wire.message.DescribeConfigsRequest;
import io.odradek.wire.message.DescribeConfigsResponse;
import io.odradek.wire.message.DescribeLogDirsRequest;
import io.odradek.wire.message.DescribeLogDirsResponse;
import io.odradek.wire.message.ListOffsetsRequest;
import io.odradek.wire.message.ListOffsetsResponse;
import io.odradek.wire.message.MetadataRequest;
import io.odradek.wire.message.MetadataResponse;
import io.odradek.wire.message.OffsetForLeaderEpochRequest;
import io.odradek.wire.message.OffsetForLeaderEpochResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Sends the request versions that Apache Kafka 4 dropped to a running node, on connections that never send ApiVersions.
 * It uses our own codec, which the wire module's tests compare byte by byte with Apache Kafka 3.9.1.
 * {@link OldProtocolsIT} covers Produce and Fetch.
 */
@ExtendWith(LogTails.class)
@TestInstance(Lifecycle.PER_CLASS)
@SideBySide
final class OldVersionsIT {
    private static final String TOPIC = "old";

    private final ProcessCluster cluster = ProcessCluster.shared(1);

    @BeforeAll
    void createTopic() throws Exception {
        cluster.createTopic(TOPIC, 1, 1, Map.of("retention.ms", "123456"));
        Await.until(
                "the partition has a working leader",
                Duration.ofSeconds(10),
                () -> listOffsets(-1).errorCode() == 0);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private RawKafkaClient connect() throws IOException {
        return new RawKafkaClient(cluster.node(1).config().kafkaPort(), "old");
    }

    private <R extends Response> R send(Request request, int version, Class<R> type) throws IOException {
        try (var client = connect()) {
            return client.call(request, version, type);
        }
    }

    private ListOffsetsResponse.ListOffsetsPartitionResponse listOffsets(long timestamp) throws IOException {
        var partition = ListOffsetsRequest.ListOffsetsPartition.builder()
                .timestamp(timestamp)
                .maxNumOffsets(1)
                .build();
        var topic = new ListOffsetsRequest.ListOffsetsTopic(TOPIC, List.of(partition));
        var request = ListOffsetsRequest.builder()
                .replicaId(-1)
                .topics(List.of(topic))
                .build();
        return send(request, 0, ListOffsetsResponse.class)
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
    }

    @Test
    void listOffsetsV0ReturnsOffsetLists() throws Exception {
        assertEquals(List.of(0L), listOffsets(-1).oldStyleOffsets());
        assertEquals(List.of(0L), listOffsets(-2).oldStyleOffsets());
    }

    @Test
    void metadataWithoutTopicsMeansAll() throws Exception {
        var response = send(MetadataRequest.builder().topics(List.of()).build(), 0, MetadataResponse.class);
        assertEquals(1, response.brokers().size());
        assertTrue(response.topics().stream().anyMatch(t -> TOPIC.equals(t.name())));
    }

    @Test
    void topicsAreCreatedAndDeleted() throws Exception {
        for (int version = 0; version <= 1; version++) {
            String name = "created-by-" + version;
            var topic = CreateTopicsRequest.CreatableTopic.builder()
                    .name(name)
                    .numPartitions(1)
                    .replicationFactor((short) 1)
                    .build();
            var request = CreateTopicsRequest.builder()
                    .topics(List.of(topic))
                    .timeoutMs(5_000)
                    .build();
            var created = send(request, version, CreateTopicsResponse.class);
            assertEquals(0, created.topics().getFirst().errorCode());
            var again = send(request, version, CreateTopicsResponse.class);
            assertEquals(
                    ErrorCode.TOPIC_ALREADY_EXISTS.code(),
                    again.topics().getFirst().errorCode());
            var deleted = send(
                    DeleteTopicsRequest.builder()
                            .topicNames(List.of(name))
                            .timeoutMs(5_000)
                            .build(),
                    0,
                    DeleteTopicsResponse.class);
            assertEquals(0, deleted.responses().getFirst().errorCode());
        }
    }

    @Test
    void configsSayWhetherTheyAreDefaults() throws Exception {
        var resource = DescribeConfigsRequest.DescribeConfigsResource.builder()
                .resourceType((byte) 2)
                .resourceName(TOPIC)
                .configurationKeys(List.of("retention.ms", "segment.bytes"))
                .build();
        var response = send(
                DescribeConfigsRequest.builder().resources(List.of(resource)).build(),
                0,
                DescribeConfigsResponse.class);
        var configs = response.results().getFirst().configs();
        assertEquals(2, configs.size());
        for (var config : configs) {
            boolean ours = config.name().equals("retention.ms");
            assertEquals(!ours, config.isDefault(), config.name());
        }
    }

    @Test
    void epochEndOffsetsAndLogDirsAreReturned() throws Exception {
        var partition = OffsetForLeaderEpochRequest.OffsetForLeaderPartition.builder()
                .leaderEpoch(0)
                .build();
        var topic = new OffsetForLeaderEpochRequest.OffsetForLeaderTopic(TOPIC, List.of(partition));
        for (int version = 0; version <= 1; version++) {
            var ends = send(
                    OffsetForLeaderEpochRequest.builder().topics(List.of(topic)).build(),
                    version,
                    OffsetForLeaderEpochResponse.class);
            assertEquals(0, ends.topics().getFirst().partitions().getFirst().errorCode());
        }
        var dirs = send(DescribeLogDirsRequest.builder().topics(null).build(), 0, DescribeLogDirsResponse.class);
        assertTrue(dirs.results().getFirst().topics().stream()
                .anyMatch(t -> t.name().equals(TOPIC)));
    }

    @Test
    void unknownApiVersionsVersionGetsAV0Response() throws Exception {
        var request = ApiVersionsRequest.builder()
                .clientSoftwareName("future")
                .clientSoftwareVersion("99")
                .build();
        ApiVersionsResponse response;
        try (var client = connect()) {
            byte[] frame = client.frame(request, ApiKey.API_VERSIONS.maxVersion());
            client.raw(ByteBuffer.wrap(frame).putShort(6, (short) 99).array());
            response = (ApiVersionsResponse) client.receive(0);
        }
        assertEquals(ErrorCode.UNSUPPORTED_VERSION.code(), response.errorCode());
        assertEquals(ApiKey.API_VERSIONS.id(), response.apiKeys().getFirst().apiKey());
        var served = send(ApiVersionsRequest.builder().build(), 0, ApiVersionsResponse.class);
        for (ApiKey key : List.of(ApiKey.PRODUCE, ApiKey.FETCH, ApiKey.LIST_OFFSETS)) {
            var range = served.apiKeys().stream()
                    .filter(k -> k.apiKey() == key.id())
                    .findFirst()
                    .orElseThrow();
            assertEquals(0, range.minVersion(), key.apiName());
        }
    }
}
