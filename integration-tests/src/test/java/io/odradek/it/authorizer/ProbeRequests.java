package io.odradek.it.authorizer;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.*;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/**
 * One request for each API, or two where permissions apply in two ways. No request changes anything that a later one
 * depends on, whichever user sends it.
 */
final class ProbeRequests {
    static final String TOPIC = "wool";
    static final String HIDDEN = "secret";
    static final String GROUP = "readers";
    static final String TRANSACTION = "spinner";

    /** A user who owns a delegation token. */
    static final String TOKEN_OWNER = "weaver";

    /** Has the same prefix as {@link #TOPIC}, and does not exist. */
    private static final String NEW = "wool-new";

    private static final int TIMEOUT_MS = 5_000;

    private final Map<String, ApiMessage> all = new LinkedHashMap<>();

    /**
     * @param token the HMAC of {@link #TOKEN_OWNER}'s delegation token
     */
    ProbeRequests(Uuid topicId, Uuid hiddenId, byte[] token) {
        records(topicId, hiddenId);
        groups(topicId, hiddenId);
        ShareAndStreamsProbeRequests.addTo(all);
        transactions();
        topics();
        cluster();
        tokens(token);
    }

    Map<String, ApiMessage> all() {
        return all;
    }

    private void records(Uuid topicId, Uuid hiddenId) {
        var topics = new ProduceRequestData.TopicProduceDataCollection();
        for (Uuid id : List.of(topicId, hiddenId)) {
            topics.add(new ProduceRequestData.TopicProduceData()
                    .setTopicId(id)
                    .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                            .setIndex(0)
                            .setRecords(MemoryRecords.withRecords(
                                    Compression.NONE, new SimpleRecord(1, "a".getBytes(StandardCharsets.UTF_8)))))));
        }
        all.put(
                "Produce",
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(5000).setTopicData(topics));
        var fetch = new FetchRequestData()
                .setMaxBytes(1000)
                .setMaxWaitMs(0)
                .setSessionEpoch(-1)
                .setTopics(List.of(topicId, hiddenId).stream()
                        .map(id -> new FetchRequestData.FetchTopic()
                                .setTopicId(id)
                                .setPartitions(List.of(new FetchRequestData.FetchPartition()
                                        .setPartition(0)
                                        .setPartitionMaxBytes(1000))))
                        .toList());
        all.put("Fetch", fetch);
        all.put(
                "Fetch as a broker",
                fetch.duplicate().setReplicaState(new FetchRequestData.ReplicaState().setReplicaId(9)));
        all.put(
                "ListOffsets",
                new ListOffsetsRequestData()
                        .setTopics(List.of(TOPIC, HIDDEN).stream()
                                .map(name -> new ListOffsetsRequestData.ListOffsetsTopic()
                                        .setName(name)
                                        .setPartitions(List.of(new ListOffsetsRequestData.ListOffsetsPartition()
                                                .setPartitionIndex(0)
                                                .setTimestamp(-1))))
                                .toList()));
        var epochs = new OffsetForLeaderEpochRequestData.OffsetForLeaderTopicCollection();
        epochs.add(new OffsetForLeaderEpochRequestData.OffsetForLeaderTopic()
                .setTopic(TOPIC)
                .setPartitions(
                        List.of(new OffsetForLeaderEpochRequestData.OffsetForLeaderPartition().setPartition(0))));
        all.put(
                "OffsetForLeaderEpoch",
                new OffsetForLeaderEpochRequestData().setReplicaId(-1).setTopics(epochs));
        all.put(
                "DeleteRecords",
                new DeleteRecordsRequestData()
                        .setTimeoutMs(TIMEOUT_MS)
                        .setTopics(List.of(new DeleteRecordsRequestData.DeleteRecordsTopic()
                                .setName(TOPIC)
                                .setPartitions(List.of(new DeleteRecordsRequestData.DeleteRecordsPartition()
                                        .setPartitionIndex(0)
                                        .setOffset(0))))));
        var producers = new DescribeProducersRequestData.TopicRequestCollection();
        producers.add(
                new DescribeProducersRequestData.TopicRequest().setName(TOPIC).setPartitionIndexes(List.of(0)));
        all.put("DescribeProducers", new DescribeProducersRequestData().setTopics(producers));
    }

    private void groups(Uuid topicId, Uuid hiddenId) {
        all.put(
                "OffsetCommit",
                new OffsetCommitRequestData()
                        .setGroupId(GROUP)
                        .setTopics(List.of(topicId, hiddenId).stream()
                                .map(id -> new OffsetCommitRequestData.OffsetCommitRequestTopic()
                                        .setTopicId(id)
                                        .setPartitions(
                                                List.of(new OffsetCommitRequestData.OffsetCommitRequestPartition())))
                                .toList()));
        all.put("OffsetFetch", offsetFetch(List.of(topicId, hiddenId)));
        all.put("OffsetFetch of all", offsetFetch(null));
        for (byte type : new byte[] {0, 1}) {
            all.put(
                    "FindCoordinator " + type,
                    new FindCoordinatorRequestData().setKeyType(type).setCoordinatorKeys(List.of(GROUP, TRANSACTION)));
        }
        all.put("JoinGroup", new JoinGroupRequestData().setGroupId(GROUP).setSessionTimeoutMs(1));
        all.put(
                "SyncGroup",
                new SyncGroupRequestData()
                        .setGroupId(GROUP)
                        .setMemberId("nobody")
                        .setProtocolType("consumer")
                        .setProtocolName("range"));
        all.put("Heartbeat", new HeartbeatRequestData().setGroupId(GROUP).setMemberId("nobody"));
        all.put("LeaveGroup", new LeaveGroupRequestData().setGroupId(GROUP));
        all.put(
                "ConsumerGroupHeartbeat",
                new ConsumerGroupHeartbeatRequestData()
                        .setGroupId(GROUP)
                        .setMemberId("nobody")
                        .setMemberEpoch(5)
                        .setSubscribedTopicNames(List.of(TOPIC)));
        all.put(
                "DescribeGroups",
                new DescribeGroupsRequestData().setGroups(List.of(GROUP)).setIncludeAuthorizedOperations(true));
        all.put(
                "ConsumerGroupDescribe",
                new ConsumerGroupDescribeRequestData()
                        .setGroupIds(List.of(GROUP))
                        .setIncludeAuthorizedOperations(true));
        all.put("ListGroups", new ListGroupsRequestData());
        all.put("DeleteGroups", new DeleteGroupsRequestData().setGroupsNames(List.of("readers-gone")));
        var deleted = new OffsetDeleteRequestData.OffsetDeleteRequestTopicCollection();
        deleted.add(new OffsetDeleteRequestData.OffsetDeleteRequestTopic()
                .setName(HIDDEN)
                .setPartitions(List.of(new OffsetDeleteRequestData.OffsetDeleteRequestPartition())));
        all.put("OffsetDelete", new OffsetDeleteRequestData().setGroupId(GROUP).setTopics(deleted));
    }

    private static OffsetFetchRequestData offsetFetch(@Nullable List<Uuid> ids) {
        return new OffsetFetchRequestData()
                .setGroups(List.of(new OffsetFetchRequestData.OffsetFetchRequestGroup()
                        .setGroupId(GROUP)
                        .setTopics(
                                ids == null
                                        ? null
                                        : ids.stream()
                                                .map(id -> new OffsetFetchRequestData.OffsetFetchRequestTopics()
                                                        .setTopicId(id)
                                                        .setPartitionIndexes(List.of(0)))
                                                .toList())));
    }

    private void transactions() {
        all.put(
                "InitProducerId",
                new InitProducerIdRequestData().setTransactionalId(null).setTransactionTimeoutMs(60_000));
        all.put(
                "InitProducerId of a transaction",
                new InitProducerIdRequestData().setTransactionalId(TRANSACTION).setTransactionTimeoutMs(60_000));
        var transactions = new AddPartitionsToTxnRequestData.AddPartitionsToTxnTransactionCollection();
        transactions.add(new AddPartitionsToTxnRequestData.AddPartitionsToTxnTransaction()
                .setTransactionalId(TRANSACTION)
                .setTopics(new AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection(
                        List.of(new AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic()
                                        .setName(TOPIC)
                                        .setPartitions(List.of(0)))
                                .iterator())));
        all.put("AddPartitionsToTxn", new AddPartitionsToTxnRequestData().setTransactions(transactions));
        all.put(
                "AddPartitionsToTxn 3",
                new AddPartitionsToTxnRequestData()
                        .setV3AndBelowTransactionalId(TRANSACTION)
                        .setV3AndBelowTopics(new AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection(
                                List.of(TOPIC, HIDDEN).stream()
                                        .map(name -> new AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic()
                                                .setName(name)
                                                .setPartitions(List.of(0)))
                                        .toList()
                                        .iterator())));
        all.put(
                "AddOffsetsToTxn",
                new AddOffsetsToTxnRequestData().setTransactionalId(TRANSACTION).setGroupId(GROUP));
        all.put("EndTxn", new EndTxnRequestData().setTransactionalId(TRANSACTION));
        all.put(
                "TxnOffsetCommit",
                new TxnOffsetCommitRequestData()
                        .setTransactionalId(TRANSACTION)
                        .setGroupId(GROUP)
                        .setTopics(List.of(new TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic()
                                .setName(TOPIC)
                                .setPartitions(
                                        List.of(new TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition())))));
        all.put(
                "WriteTxnMarkers",
                new WriteTxnMarkersRequestData()
                        .setMarkers(List.of(new WriteTxnMarkersRequestData.WritableTxnMarker()
                                .setProducerId(7)
                                .setTopics(List.of(new WriteTxnMarkersRequestData.WritableTxnMarkerTopic()
                                        .setName("nowhere")
                                        .setPartitionIndexes(List.of(0)))))));
        all.put(
                "DescribeTransactions",
                new DescribeTransactionsRequestData().setTransactionalIds(List.of(TRANSACTION)));
        all.put("ListTransactions", new ListTransactionsRequestData());
    }

    private void topics() {
        all.put("Metadata", metadata(List.of(TOPIC, HIDDEN)));
        all.put("Metadata of all", metadata(null));
        all.put("Metadata of what is not there", metadata(List.of(NEW)).setAllowAutoTopicCreation(false));
        all.put(
                "DescribeTopicPartitions",
                new DescribeTopicPartitionsRequestData()
                        .setTopics(List.of(TOPIC, HIDDEN).stream()
                                .map(name -> new DescribeTopicPartitionsRequestData.TopicRequest().setName(name))
                                .toList()));
        all.put("DescribeTopicPartitions of all", new DescribeTopicPartitionsRequestData());
        var created = new CreateTopicsRequestData.CreatableTopicCollection();
        created.add(new CreateTopicsRequestData.CreatableTopic()
                .setName(NEW)
                .setNumPartitions(1)
                .setReplicationFactor((short) 1));
        all.put(
                "CreateTopics",
                new CreateTopicsRequestData()
                        .setTimeoutMs(TIMEOUT_MS)
                        .setTopics(created)
                        .setValidateOnly(true));
        all.put(
                "DeleteTopics",
                new DeleteTopicsRequestData()
                        .setTimeoutMs(TIMEOUT_MS)
                        .setTopics(List.of(new DeleteTopicsRequestData.DeleteTopicState().setName(NEW))));
        var grown = new CreatePartitionsRequestData.CreatePartitionsTopicCollection();
        grown.add(new CreatePartitionsRequestData.CreatePartitionsTopic()
                .setName(TOPIC)
                .setCount(2)
                .setAssignments(null));
        all.put(
                "CreatePartitions",
                new CreatePartitionsRequestData()
                        .setTimeoutMs(TIMEOUT_MS)
                        .setTopics(grown)
                        .setValidateOnly(true));
    }

    private static MetadataRequestData metadata(@Nullable List<String> names) {
        return new MetadataRequestData()
                .setIncludeTopicAuthorizedOperations(true)
                .setTopics(
                        names == null
                                ? null
                                : names.stream()
                                        .map(name -> new MetadataRequestData.MetadataRequestTopic().setName(name))
                                        .toList());
    }

    private void cluster() {
        all.put("DescribeCluster", new DescribeClusterRequestData().setIncludeClusterAuthorizedOperations(true));
        all.put(
                "DescribeConfigs",
                new DescribeConfigsRequestData()
                        .setResources(Map.of((byte) 2, TOPIC, (byte) 4, "1", (byte) 32, GROUP).entrySet().stream()
                                .sorted(Map.Entry.comparingByKey())
                                .map(r -> new DescribeConfigsRequestData.DescribeConfigsResource()
                                        .setResourceType(r.getKey())
                                        .setResourceName(r.getValue())
                                        .setConfigurationKeys(List.of("none")))
                                .toList()));
        var changed = new IncrementalAlterConfigsRequestData.AlterConfigsResourceCollection();
        changed.add(new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                .setResourceType((byte) 2)
                .setResourceName(TOPIC));
        changed.add(new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                .setResourceType((byte) 4)
                .setResourceName("1"));
        all.put(
                "IncrementalAlterConfigs",
                new IncrementalAlterConfigsRequestData().setResources(changed).setValidateOnly(true));
        var set = new AlterConfigsRequestData.AlterConfigsResourceCollection();
        set.add(new AlterConfigsRequestData.AlterConfigsResource()
                .setResourceType((byte) 2)
                .setResourceName(TOPIC));
        all.put("AlterConfigs", new AlterConfigsRequestData().setResources(set).setValidateOnly(true));
        all.put("ListConfigResources", new ListConfigResourcesRequestData());
        all.put("DescribeLogDirs", new DescribeLogDirsRequestData().setTopics(null));
        var moves = new AlterReplicaLogDirsRequestData.AlterReplicaLogDirCollection();
        moves.add(new AlterReplicaLogDirsRequestData.AlterReplicaLogDir()
                .setPath("/nowhere")
                .setTopics(new AlterReplicaLogDirsRequestData.AlterReplicaLogDirTopicCollection(
                        List.of(new AlterReplicaLogDirsRequestData.AlterReplicaLogDirTopic()
                                        .setName(TOPIC)
                                        .setPartitions(List.of(0)))
                                .iterator())));
        all.put("AlterReplicaLogDirs", new AlterReplicaLogDirsRequestData().setDirs(moves));
        var elected = new ElectLeadersRequestData.TopicPartitionsCollection();
        elected.add(
                new ElectLeadersRequestData.TopicPartitions().setTopic(TOPIC).setPartitions(List.of(0)));
        all.put(
                "ElectLeaders",
                new ElectLeadersRequestData().setTimeoutMs(TIMEOUT_MS).setTopicPartitions(elected));
        all.put(
                "AlterPartitionReassignments",
                new AlterPartitionReassignmentsRequestData()
                        .setTimeoutMs(TIMEOUT_MS)
                        .setTopics(List.of(new AlterPartitionReassignmentsRequestData.ReassignableTopic()
                                .setName(TOPIC)
                                .setPartitions(
                                        List.of(new AlterPartitionReassignmentsRequestData.ReassignablePartition()
                                                .setReplicas(null))))));
        all.put(
                "ListPartitionReassignments",
                new ListPartitionReassignmentsRequestData()
                        .setTimeoutMs(TIMEOUT_MS)
                        .setTopics(null));
        access();
        all.put(
                "DescribeQuorum",
                new DescribeQuorumRequestData()
                        .setTopics(List.of(new DescribeQuorumRequestData.TopicData()
                                .setTopicName("__cluster_metadata")
                                .setPartitions(List.of(new DescribeQuorumRequestData.PartitionData())))));
        all.put(
                "UpdateFeatures",
                new UpdateFeaturesRequestData().setTimeoutMs(TIMEOUT_MS).setValidateOnly(true));
        all.put("UnregisterBroker", new UnregisterBrokerRequestData().setBrokerId(99));
        all.put(
                "RemoveRaftVoter",
                new RemoveRaftVoterRequestData().setVoterId(99).setVoterDirectoryId(Uuid.ONE_UUID));
    }

    private void access() {
        all.put(
                "DescribeAcls",
                new DescribeAclsRequestData()
                        .setResourceTypeFilter((byte) 6)
                        .setPatternTypeFilter((byte) 3)
                        .setOperation((byte) 1)
                        .setPermissionType((byte) 1));
        all.put(
                "CreateAcls",
                new CreateAclsRequestData()
                        .setCreations(List.of(new CreateAclsRequestData.AclCreation()
                                .setResourceType((byte) 2)
                                .setResourceName("nowhere")
                                .setResourcePatternType((byte) 3)
                                .setPrincipal("User:gone")
                                .setHost("*")
                                .setOperation((byte) 3)
                                .setPermissionType((byte) 3))));
        all.put(
                "DeleteAcls",
                new DeleteAclsRequestData()
                        .setFilters(List.of(new DeleteAclsRequestData.DeleteAclsFilter()
                                .setResourceTypeFilter((byte) 1)
                                .setPatternTypeFilter((byte) 1)
                                .setPrincipalFilter("User:nobody-at-all")
                                .setOperation((byte) 1)
                                .setPermissionType((byte) 1))));
        all.put("DescribeClientQuotas", new DescribeClientQuotasRequestData());
        all.put(
                "AlterClientQuotas",
                new AlterClientQuotasRequestData()
                        .setValidateOnly(true)
                        .setEntries(List.of(new AlterClientQuotasRequestData.EntryData()
                                .setEntity(List.of(new AlterClientQuotasRequestData.EntityData()
                                        .setEntityType("user")
                                        .setEntityName("gone"))))));
        all.put(
                "DescribeUserScramCredentials",
                new DescribeUserScramCredentialsRequestData()
                        .setUsers(List.of(new DescribeUserScramCredentialsRequestData.UserName().setName("gone"))));
        all.put(
                "AlterUserScramCredentials",
                new AlterUserScramCredentialsRequestData()
                        .setDeletions(List.of(new AlterUserScramCredentialsRequestData.ScramCredentialDeletion()
                                .setName("gone")
                                .setMechanism((byte) 1))));
    }

    private void tokens(byte[] token) {
        all.put("DescribeDelegationToken", new DescribeDelegationTokenRequestData().setOwners(null));
        all.put("RenewDelegationToken", new RenewDelegationTokenRequestData().setHmac(token));
        all.put(
                "ExpireDelegationToken",
                new ExpireDelegationTokenRequestData().setHmac(token).setExpiryTimePeriodMs(3_600_000));
        all.put(
                "CreateDelegationToken",
                new CreateDelegationTokenRequestData()
                        .setOwnerPrincipalType("User")
                        .setOwnerPrincipalName(TOKEN_OWNER)
                        .setMaxLifetimeMs(-1));
    }
}
