package io.odradek.broker.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.api.admin.AdminApis;
import io.odradek.broker.api.admin.DelegationTokenHandlers;
import io.odradek.broker.api.admin.DescribeConfigsHandler;
import io.odradek.broker.api.admin.ListConfigResourcesHandler;
import io.odradek.broker.api.admin.SecurityAdminApis;
import io.odradek.broker.api.group.GroupApis;
import io.odradek.broker.api.share.ShareApis;
import io.odradek.broker.api.share.ShareGroupHandlers;
import io.odradek.broker.api.streams.StreamsApis;
import io.odradek.broker.api.txn.TransactionApis;
import io.odradek.broker.coordinator.group.streams.StreamsSamples;
import io.odradek.broker.coordinator.runtime.ReplyTo;
import io.odradek.broker.coordinator.txn.TransactionCoordinator;
import io.odradek.broker.coordinator.txn.TransactionSettings;
import io.odradek.broker.limit.CoordinatorBudget;
import io.odradek.broker.metadata.FakeTransport;
import io.odradek.broker.metadata.MetadataOffsetWaiters;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.metadata.RequestIdGenerator;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.support.ManualShard;
import io.odradek.broker.telemetry.ClientMetricsSubscriptions;
import io.odradek.broker.telemetry.ClientTelemetryStore;
import io.odradek.broker.telemetry.TelemetryApis;
import io.odradek.config.node.BrokerConfig;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.controller.image.secret.TokenSecret;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.codec.WireWriter;
import io.odradek.wire.control.ForwardResponse;
import io.odradek.wire.message.*;
import io.odradek.wire.message.AddOffsetsToTxnRequest;
import io.odradek.wire.message.AddPartitionsToTxnRequest;
import io.odradek.wire.message.AddRaftVoterRequest;
import io.odradek.wire.message.AlterClientQuotasRequest;
import io.odradek.wire.message.AlterConfigsRequest;
import io.odradek.wire.message.AlterPartitionReassignmentsRequest;
import io.odradek.wire.message.AlterUserScramCredentialsRequest;
import io.odradek.wire.message.ApiVersionsRequest;
import io.odradek.wire.message.ConsumerGroupDescribeRequest;
import io.odradek.wire.message.CreateAclsRequest;
import io.odradek.wire.message.CreateDelegationTokenRequest;
import io.odradek.wire.message.CreatePartitionsRequest;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.DeleteAclsRequest;
import io.odradek.wire.message.DeleteGroupsRequest;
import io.odradek.wire.message.DeleteTopicsRequest;
import io.odradek.wire.message.DescribeAclsRequest;
import io.odradek.wire.message.DescribeClientQuotasRequest;
import io.odradek.wire.message.DescribeClusterRequest;
import io.odradek.wire.message.DescribeConfigsRequest;
import io.odradek.wire.message.DescribeDelegationTokenRequest;
import io.odradek.wire.message.DescribeGroupsRequest;
import io.odradek.wire.message.DescribeQuorumRequest;
import io.odradek.wire.message.DescribeTopicPartitionsRequest;
import io.odradek.wire.message.DescribeTransactionsRequest;
import io.odradek.wire.message.DescribeUserScramCredentialsRequest;
import io.odradek.wire.message.ElectLeadersRequest;
import io.odradek.wire.message.EndTxnRequest;
import io.odradek.wire.message.ExpireDelegationTokenRequest;
import io.odradek.wire.message.FindCoordinatorRequest;
import io.odradek.wire.message.FindCoordinatorResponse;
import io.odradek.wire.message.IncrementalAlterConfigsRequest;
import io.odradek.wire.message.InitProducerIdRequest;
import io.odradek.wire.message.ListConfigResourcesRequest;
import io.odradek.wire.message.ListGroupsRequest;
import io.odradek.wire.message.ListPartitionReassignmentsRequest;
import io.odradek.wire.message.ListTransactionsRequest;
import io.odradek.wire.message.Messages;
import io.odradek.wire.message.MetadataRequest;
import io.odradek.wire.message.OffsetFetchRequest;
import io.odradek.wire.message.RemoveRaftVoterRequest;
import io.odradek.wire.message.RenewDelegationTokenRequest;
import io.odradek.wire.message.SaslAuthenticateRequest;
import io.odradek.wire.message.SaslHandshakeRequest;
import io.odradek.wire.message.ShareGroupDescribeRequest;
import io.odradek.wire.message.ShareGroupHeartbeatRequest;
import io.odradek.wire.message.StreamsGroupDescribeRequest;
import io.odradek.wire.message.TxnOffsetCommitRequest;
import io.odradek.wire.message.UnregisterBrokerRequest;
import io.odradek.wire.message.UnregisterControllerRequest;
import io.odradek.wire.message.UpdateFeaturesRequest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Checks that each handler's responses, including error responses, can be serialized in every version it advertises. A
 * field must not be set in a version that lacks it.
 */
final class EveryVersionTest {
    /** By API key, the newest version that its handler was written for. A newer kafka-clients would otherwise raise it unnoticed. */
    private static final Set<String> REVIEWED = Set.of("""
            0:13 1:18 2:11 3:13 8:10 9:10 10:6 11:9 12:4 13:5 14:5 15:6 16:5 17:1 18:5 19:7 20:6 21:2 22:5 23:4 24:5
            25:4 26:5 27:2 28:6 29:3 30:3 31:3 32:4 33:2 34:2 35:5 36:2 37:3 38:3 39:2 40:2 41:3 42:3 43:2 44:1 45:1
            46:0 47:0 48:1 49:1 50:0 51:0 55:2 57:2 60:2 61:0 64:0 65:0 66:2 68:1 69:1 71:0 72:0 74:1 75:0 76:1 77:1
            78:2 79:2 80:1 81:0 83:0 84:0 85:1 86:0 87:1 88:1 89:1 90:1 91:0 92:0 93:0 94:0""".split("\\s+"));

    private static final UUID TOPIC =
            TestImages.topic("t", TestImages.partition(0, 1, 1, 2)).id();

    private final ManualShard shard = new ManualShard();
    private final MetadataView view = TestImages.view(TestImages.withStreamsGroups(TestImages.image(
            List.of(TestImages.broker(1, false, "PLAINTEXT"), TestImages.broker(2, true, "PLAINTEXT")),
            List.of(TestImages.topic("t", TestImages.partition(0, 1, 1, 2))))));
    private final FakeTransport transport = new FakeTransport();
    private final MetadataOffsetWaiters waits = new MetadataOffsetWaiters(shard, view);
    private final RequestIdGenerator ids = new RequestIdGenerator(new UUID(7, 7));
    private final ControllerForwarder forwarder = new ControllerForwarder(transport, waits, ids, 1000);
    private final SingleGroupCoordinator groups = new SingleGroupCoordinator(view.current());
    private final SingleStateMachineCoordinators<TransactionCoordinator> transactions =
            new SingleStateMachineCoordinators<>(
                    new TransactionCoordinator(
                            new TransactionSettings(900_000, 1000, 1000, 0),
                            ReplyTo.of(_ -> {}, _ -> {}),
                            CoordinatorBudget.unlimited()),
                    view.current());

    private List<ApiHandler<?>> handlers() {
        BrokerConfig config = BrokerConfig.of(Map.of());
        List<ApiHandler<?>> all = new ArrayList<>();
        all.addAll(AdminApis.handlers(forwarder, new FakeLogLevels(), 1));
        all.addAll(UnsupportedApis.handlers());
        all.addAll(SecurityAdminApis.handlers(forwarder, view, true));
        all.addAll(DelegationTokenHandlers.handlers(
                forwarder, view, TokenSecret.of("secret").orElseThrow()));
        all.addAll(GroupApis.handlers(groups, view, (_, then) -> then.accept(ErrorCode.NONE)));
        all.addAll(ShareApis.groupHandlers(new ShareGroupHandlers(groups, null), view));
        all.addAll(StreamsApis.handlers(groups, view, new StreamsTopicCreator(forwarder)));
        InternalTopicCreator topics = new InternalTopicCreator(forwarder);
        InternalTopicCreator.TopicSpec offsets =
                new InternalTopicCreator.TopicSpec("__consumer_offsets", 50, 3, false, Map.of(), "key");
        all.add(new FindCoordinatorHandler(
                view,
                topics,
                offsets,
                new InternalTopicCreator.TopicSpec("__transaction_state", 50, 3, false, Map.of(), "key"),
                new InternalTopicCreator.TopicSpec("__share_group_state", 50, 3, false, Map.of(), "key")));
        all.addAll(TransactionApis.handlers(
                transactions, new ProducerIdManager(shard, transport, ids, 1, () -> 1L), view, topics, offsets));
        all.add(new MetadataHandler(view, new AutoTopicCreator(true, forwarder), 1, _ -> {}));
        all.add(new DescribeClusterHandler(view, 1));
        all.add(new DescribeTopicPartitionsHandler(view, 100));
        all.add(new DescribeConfigsHandler(view, TopicConfigs.ofBroker(config.given(), 1), new FakeLogLevels(), 1));
        all.add(new ListConfigResourcesHandler(view));
        all.add(new ApiVersionsHandler(view, "cluster", 1, List.copyOf(all)));
        return all;
    }

    /** Returns a non-empty request in the given version. */
    private static Request request(ApiKey key, int version) {
        Map<ApiKey, Request> samples = new EnumMap<>(ApiKey.class);
        samples.put(
                ApiKey.CREATE_TOPICS,
                CreateTopicsRequest.builder()
                        .topics(List.of(CreateTopicsRequest.CreatableTopic.builder()
                                .name("n")
                                .numPartitions(1)
                                .replicationFactor((short) 1)
                                .build()))
                        .build());
        samples.put(
                ApiKey.DELETE_TOPICS,
                version >= 6
                        ? DeleteTopicsRequest.builder()
                                .topics(List.of(DeleteTopicsRequest.DeleteTopicState.builder()
                                        .name("t")
                                        .build()))
                                .build()
                        : DeleteTopicsRequest.builder().topicNames(List.of("t")).build());
        samples.put(
                ApiKey.METADATA,
                MetadataRequest.builder()
                        .topics(List.of(
                                MetadataRequest.MetadataRequestTopic.builder()
                                        .name("t")
                                        .build(),
                                MetadataRequest.MetadataRequestTopic.builder()
                                        .name("not legal")
                                        .build()))
                        .includeClusterAuthorizedOperations(version >= 8 && version <= 10)
                        .includeTopicAuthorizedOperations(version >= 8)
                        .build());
        samples.put(
                ApiKey.DESCRIBE_CONFIGS,
                DescribeConfigsRequest.builder()
                        .resources(List.of(
                                DescribeConfigsRequest.DescribeConfigsResource.builder()
                                        .resourceType((byte) 2)
                                        .resourceName("t")
                                        .build(),
                                DescribeConfigsRequest.DescribeConfigsResource.builder()
                                        .resourceType((byte) 4)
                                        .resourceName("1")
                                        .build()))
                        .includeSynonyms(version >= 1)
                        .includeDocumentation(version >= 3)
                        .build());
        samples.put(
                ApiKey.FIND_COORDINATOR,
                version >= 4
                        ? FindCoordinatorRequest.builder()
                                .coordinatorKeys(List.of("g"))
                                .build()
                        : FindCoordinatorRequest.builder().key("g").build());
        samples.put(
                ApiKey.DESCRIBE_GROUPS,
                DescribeGroupsRequest.builder().groups(List.of("g")).build());
        samples.put(
                ApiKey.DELETE_GROUPS,
                DeleteGroupsRequest.builder().groupsNames(List.of("g")).build());
        samples.put(
                ApiKey.OFFSET_FETCH,
                version >= 8
                        ? OffsetFetchRequest.builder()
                                .groups(List.of(OffsetFetchRequest.OffsetFetchRequestGroup.builder()
                                        .groupId("g")
                                        .topics(List.of(GroupRequestSamples.fetched(version, TOPIC)))
                                        .build()))
                                .build()
                        : OffsetFetchRequest.builder()
                                .groupId("g")
                                .topics(List.of(new OffsetFetchRequest.OffsetFetchRequestTopic("t", List.of(0))))
                                .build());
        samples.put(
                ApiKey.ELECT_LEADERS,
                ElectLeadersRequest.builder().topicPartitions(null).build());
        samples.put(
                ApiKey.ADD_RAFT_VOTER,
                AddRaftVoterRequest.builder().voterId(9).voterDirectoryId(TOPIC).build());
        samples.put(
                ApiKey.REMOVE_RAFT_VOTER,
                RemoveRaftVoterRequest.builder()
                        .voterId(9)
                        .voterDirectoryId(TOPIC)
                        .build());
        samples.put(
                ApiKey.API_VERSIONS,
                ApiVersionsRequest.builder()
                        .clientSoftwareName("test")
                        .clientSoftwareVersion("1.0")
                        .build());
        Request request = samples.get(key);
        return request != null ? request : defaults(key, version);
    }

    /** Default values make a valid empty request for most APIs and versions. */
    private static Request defaults(ApiKey key, int version) {
        return switch (key) {
            case CREATE_PARTITIONS -> CreatePartitionsRequest.builder().build();
            case ALTER_PARTITION_REASSIGNMENTS ->
                AlterPartitionReassignmentsRequest.builder()
                        .allowReplicationFactorChange(version == 0)
                        .build();
            case UPDATE_FEATURES -> UpdateFeaturesRequest.builder().build();
            case DESCRIBE_CLIENT_QUOTAS -> DescribeClientQuotasRequest.builder().build();
            case ALTER_CLIENT_QUOTAS ->
                AlterClientQuotasRequest.builder()
                        .entries(List.of(new AlterClientQuotasRequest.EntryData(
                                List.of(new AlterClientQuotasRequest.EntityData("user", null)), List.of())))
                        .build();
            case DESCRIBE_USER_SCRAM_CREDENTIALS ->
                DescribeUserScramCredentialsRequest.builder()
                        .users(List.of(new DescribeUserScramCredentialsRequest.UserName("u")))
                        .build();
            case ALTER_USER_SCRAM_CREDENTIALS ->
                AlterUserScramCredentialsRequest.builder()
                        .deletions(List.of(new AlterUserScramCredentialsRequest.ScramCredentialDeletion("u", (byte) 1)))
                        .build();
            case CREATE_DELEGATION_TOKEN ->
                CreateDelegationTokenRequest.builder().build();
            case RENEW_DELEGATION_TOKEN -> RenewDelegationTokenRequest.builder().build();
            case EXPIRE_DELEGATION_TOKEN ->
                ExpireDelegationTokenRequest.builder().build();
            case DESCRIBE_DELEGATION_TOKEN ->
                DescribeDelegationTokenRequest.builder().owners(null).build();
            case DESCRIBE_ACLS -> DescribeAclsRequest.builder().build();
            case CREATE_ACLS -> CreateAclsRequest.builder().build();
            case DELETE_ACLS -> DeleteAclsRequest.builder().build();
            case ALTER_CONFIGS -> AlterConfigsRequest.builder().build();
            case INCREMENTAL_ALTER_CONFIGS ->
                IncrementalAlterConfigsRequest.builder().build();
            case DESCRIBE_QUORUM -> DescribeQuorumRequest.builder().build();
            case UNREGISTER_BROKER -> UnregisterBrokerRequest.builder().build();
            case UNREGISTER_CONTROLLER -> new UnregisterControllerRequest(1);
            case JOIN_GROUP, SYNC_GROUP, HEARTBEAT, LEAVE_GROUP, OFFSET_COMMIT, OFFSET_DELETE ->
                GroupRequestSamples.of(key, version, TOPIC);
            case LIST_GROUPS -> ListGroupsRequest.builder().build();
            case CONSUMER_GROUP_HEARTBEAT -> GroupRequestSamples.of(key, version, TOPIC);
            case CONSUMER_GROUP_DESCRIBE ->
                ConsumerGroupDescribeRequest.builder().groupIds(List.of("g")).build();
            case ADD_PARTITIONS_TO_TXN -> AddPartitionsToTxnRequest.builder().build();
            case ADD_OFFSETS_TO_TXN -> AddOffsetsToTxnRequest.builder().build();
            case END_TXN -> EndTxnRequest.builder().build();
            case TXN_OFFSET_COMMIT -> TxnOffsetCommitRequest.builder().build();
            case LIST_TRANSACTIONS -> ListTransactionsRequest.builder().build();
            case DESCRIBE_TRANSACTIONS ->
                DescribeTransactionsRequest.builder()
                        .transactionalIds(List.of("x"))
                        .build();
            case DESCRIBE_CLUSTER ->
                DescribeClusterRequest.builder()
                        .includeFencedBrokers(version >= 2)
                        .includeClusterAuthorizedOperations(true)
                        .build();
            case DESCRIBE_TOPIC_PARTITIONS ->
                DescribeTopicPartitionsRequest.builder().build();
            case LIST_PARTITION_REASSIGNMENTS ->
                ListPartitionReassignmentsRequest.builder().build();
            case INIT_PRODUCER_ID ->
                InitProducerIdRequest.builder().transactionalId("x").build();
            case SASL_HANDSHAKE -> new SaslHandshakeRequest("PLAIN");
            case SASL_AUTHENTICATE -> new SaslAuthenticateRequest(ByteBuffer.allocate(1));
            case LIST_CONFIG_RESOURCES -> ListConfigResourcesRequest.builder().build();
            case SHARE_GROUP_HEARTBEAT -> new ShareGroupHeartbeatRequest("queue", "member", 0, null, List.of("t"));
            case SHARE_GROUP_DESCRIBE -> new ShareGroupDescribeRequest(List.of("queue", "g", ""), true);
            case STREAMS_GROUP_HEARTBEAT -> StreamsSamples.join("app", "member", "process");
            case STREAMS_GROUP_DESCRIBE -> new StreamsGroupDescribeRequest(List.of("app", "g", ""), true, version >= 1);
            case STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE -> StreamsSamples.description("app", "member", "node");
            default -> throw new AssertionError("no request for " + key);
        };
    }

    private <Q extends Request> void checkResponses(ApiHandler<Q> handler) {
        for (short v = handler.minVersion(); v <= handler.maxVersion(); v++) {
            @SuppressWarnings("unchecked") // made for this handler's key
            Q request = (Q) request(handler.key(), v);
            HandlerCall call = HandlerCall.of(handler, v, request);
            if (!transport.forwardResponses.isEmpty()) {
                transport
                        .forwardResponses
                        .removeFirst()
                        .complete(ForwardResponse.newBuilder()
                                .setErrorCode(ErrorCode.REQUEST_TIMED_OUT.code())
                                .setErrorMessage("too late")
                                .build());
            }
            shard.run();
            call.connection.advanceMs(1_000);
            groups.elapseMs(10_000);
            assertEquals(1, call.replies.size(), handler.key() + " version " + v);
            HandlerCall.roundTrip(call.replies.getFirst(), v);
            Optional<Response> failure =
                    handler.failure(HandlerCall.context(v), request, ErrorCode.UNKNOWN_SERVER_ERROR, "why");
            short version = v;
            failure.ifPresent(response -> HandlerCall.roundTrip(response, version));
            roundTripRequest(request, v);
        }
    }

    private static void roundTripRequest(Request request, short version) {
        ByteBuffer bytes = ByteBuffer.allocate(request.size(version));
        request.write(new WireWriter(bytes), version);
        Messages.readRequest(request.apiKey(), new WireReader(bytes.flip()), version);
    }

    @Test
    void everyResponseSerializesInEveryVersion() {
        handlers().forEach(this::checkResponses);
    }

    @Test
    void responsesOfNonEmptyGroupSerializeInEveryVersion() {
        groups.join("g");
        handlers().forEach(this::checkResponses);
    }

    @Test
    void notCoordinatorResponsesSerializeInEveryVersion() {
        groups.resign();
        handlers().forEach(this::checkResponses);
    }

    @Test
    void handlersSupportOldestThroughLatestStableVersion() {
        for (ApiHandler<?> handler : handlers()) {
            // Version 0 of share groups was an early access of Kafka 4.0, which no later broker serves.
            assertEquals(
                    handler.key().name().startsWith("SHARE_GROUP")
                            ? 1
                            : handler.key().minVersion(),
                    handler.minVersion(),
                    handler.key().apiName());
            assertTrue(
                    REVIEWED.contains(handler.key().id() + ":" + handler.maxVersion()),
                    handler.key().apiName() + " has a new version");
        }
    }

    @Test
    void everyBrokerApiHasAHandler() {
        Set<ApiKey> advertised = EnumSet.noneOf(ApiKey.class);
        handlers().forEach(h -> advertised.add(h.key()));
        // Served by the handlers that touch partitions.
        advertised.addAll(List.of(
                ApiKey.PRODUCE,
                ApiKey.FETCH,
                ApiKey.DELETE_RECORDS,
                ApiKey.LIST_OFFSETS,
                ApiKey.OFFSET_FOR_LEADER_EPOCH,
                ApiKey.ALTER_REPLICA_LOG_DIRS,
                ApiKey.DESCRIBE_LOG_DIRS,
                ApiKey.SHARE_FETCH,
                ApiKey.SHARE_ACKNOWLEDGE,
                ApiKey.INITIALIZE_SHARE_GROUP_STATE,
                ApiKey.READ_SHARE_GROUP_STATE,
                ApiKey.WRITE_SHARE_GROUP_STATE,
                ApiKey.DELETE_SHARE_GROUP_STATE,
                ApiKey.READ_SHARE_GROUP_STATE_SUMMARY,
                ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS,
                ApiKey.ALTER_SHARE_GROUP_OFFSETS,
                ApiKey.DELETE_SHARE_GROUP_OFFSETS,
                ApiKey.WRITE_TXN_MARKERS,
                ApiKey.DESCRIBE_PRODUCERS));
        new TelemetryApis(new ClientMetricsSubscriptions(), new ClientTelemetryStore(0), 1, new Random(1))
                .handlers()
                .forEach(h -> advertised.add(h.key()));
        Set<ApiKey> missing = EnumSet.noneOf(ApiKey.class);
        for (ApiKey key : ApiKey.values()) {
            if (key.onBroker() && !advertised.contains(key)) {
                missing.add(key);
            }
        }
        assertEquals(Set.of(), missing);
    }

    @Test
    void unknownCoordinatorTypeGetsNonRetriableError() {
        FindCoordinatorResponse response = HandlerCall.now(
                find(ApiKey.FIND_COORDINATOR),
                6,
                FindCoordinatorRequest.builder()
                        .keyType((byte) 9)
                        .coordinatorKeys(List.of("x"))
                        .build(),
                FindCoordinatorResponse.class);
        ErrorCode error = ErrorCode.forCode(response.coordinators().getFirst().errorCode());
        assertEquals(ErrorCode.INVALID_REQUEST, error);
        assertFalse(error.retriable());
    }

    @Test
    void findCoordinatorCreatesOffsetsTopicOnlyOnce() {
        ApiHandler<Request> find = find(ApiKey.FIND_COORDINATOR);
        for (int i = 0; i < 3; i++) {
            FindCoordinatorResponse response =
                    HandlerCall.now(find, 6, request(ApiKey.FIND_COORDINATOR, 6), FindCoordinatorResponse.class);
            assertEquals(
                    ErrorCode.COORDINATOR_NOT_AVAILABLE.code(),
                    response.coordinators().getFirst().errorCode());
        }
        assertEquals(1, transport.forwardResponses.size());
    }

    @SuppressWarnings("unchecked") // the request is made for the same key
    private ApiHandler<Request> find(ApiKey key) {
        return (ApiHandler<Request>)
                handlers().stream().filter(h -> h.key() == key).findFirst().orElseThrow();
    }
}
