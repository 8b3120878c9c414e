package io.odradek.it.differential.security;

import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.DescribeAclsRequest;

/** The requests that an authenticated client tries. None changes what a later one is allowed to do. */
enum Operation {
    DESCRIBE_TOPIC(12, Operation::metadata),
    PRODUCE(12, Operation::produce),
    FETCH(12, () -> fetch(-1)),
    FETCH_AS_REPLICA(12, () -> fetch(2)),
    CREATE_TOPIC(7, () -> createTopic("orders-new").setValidateOnly(true)),
    DELETE_TOPIC(
            5,
            () -> new DeleteTopicsRequestData()
                    .setTopicNames(List.of(Operation.ABSENT_TOPIC))
                    .setTimeoutMs(20_000)),
    DESCRIBE_GROUP(5, () -> new DescribeGroupsRequestData().setGroups(List.of("readers"))),
    DESCRIBE_BROKER_CONFIG(4, Operation::brokerConfig),
    DESCRIBE_ACLS(3, Operation::describeAcls);

    static final String TOPIC = "orders";
    static final String ABSENT_TOPIC = "orders-absent";

    private final int version;

    @SuppressWarnings("ImmutableEnumChecker") // The suppliers have no state.
    private final Supplier<ApiMessage> request;

    Operation(int version, Supplier<ApiMessage> request) {
        this.version = version;
        this.request = request;
    }

    /** Whether the request passes authorization; it may still fail for another reason. */
    boolean isAllowed(LoginConnection connection) throws IOException {
        return connection.call(request.get(), version).errorCounts().keySet().stream()
                .noneMatch(error -> error.exception() instanceof AuthorizationException);
    }

    static CreateTopicsRequestData createTopic(String name) {
        var request = new CreateTopicsRequestData().setTimeoutMs(20_000);
        request.topics()
                .add(new CreateTopicsRequestData.CreatableTopic()
                        .setName(name)
                        .setNumPartitions(1)
                        .setReplicationFactor((short) 1));
        return request;
    }

    static ApiMessage describeAcls() {
        return new DescribeAclsRequest.Builder(AclBindingFilter.ANY).build().data();
    }

    private static ApiMessage metadata() {
        return new MetadataRequestData()
                .setAllowAutoTopicCreation(false)
                .setTopics(List.of(new MetadataRequestData.MetadataRequestTopic().setName(TOPIC)));
    }

    private static ApiMessage produce() {
        var request = new ProduceRequestData().setAcks((short) 1).setTimeoutMs(20_000);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(TOPIC)
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setRecords(
                                        MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1]))))));
        return request;
    }

    private static ApiMessage fetch(int replicaId) {
        return new FetchRequestData()
                .setReplicaId(replicaId)
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopic(TOPIC)
                        .setPartitions(List.of(new FetchRequestData.FetchPartition().setPartitionMaxBytes(100)))));
    }

    private static ApiMessage brokerConfig() {
        return new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsRequestData.DescribeConfigsResource()
                        .setResourceType(ConfigResource.Type.BROKER.id())
                        .setResourceName("1")
                        .setConfigurationKeys(List.of("node.id"))));
    }
}
