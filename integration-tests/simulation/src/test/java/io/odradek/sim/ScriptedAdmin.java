package io.odradek.sim;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.common.undelete.DeletedTopicAddress;
import io.odradek.common.undelete.UndeleteProtocol;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.mixed.model.AccessChecker;
import io.odradek.sim.mixed.model.AccessChecker.Access;
import io.odradek.sim.mixed.model.MixedCheckers;
import io.odradek.wire.message.AlterClientQuotasRequest;
import io.odradek.wire.message.AlterClientQuotasResponse;
import io.odradek.wire.message.AlterPartitionReassignmentsRequest;
import io.odradek.wire.message.AlterPartitionReassignmentsResponse;
import io.odradek.wire.message.CreateAclsRequest;
import io.odradek.wire.message.CreateAclsResponse;
import io.odradek.wire.message.CreatePartitionsRequest;
import io.odradek.wire.message.CreatePartitionsResponse;
import io.odradek.wire.message.DeleteRecordsRequest;
import io.odradek.wire.message.DeleteRecordsResponse;
import io.odradek.wire.message.DeleteTopicsRequest;
import io.odradek.wire.message.DeleteTopicsResponse;
import io.odradek.wire.message.IncrementalAlterConfigsRequest;
import io.odradek.wire.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.odradek.wire.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.odradek.wire.message.IncrementalAlterConfigsResponse;
import java.util.List;
import java.util.Map;

/** Admin operations on one partition of the mixed workload and on its topic. Each returns once it has succeeded. */
final class ScriptedAdmin {
    // Kafka's codes of resource types, pattern types, operations and permissions.
    private static final byte TOPIC = 2;
    private static final byte LITERAL = 3;
    private static final byte ALL_OPERATIONS = 2;
    private static final byte ALLOW = 3;
    private static final int TIMEOUT_MS = 2_000;

    private final CheckedCluster cluster;
    private final MixedCheckers checkers;
    private final SimPartition at;

    ScriptedAdmin(CheckedCluster cluster, SimPartition at) {
        this.cluster = cluster;
        this.checkers = cluster.world.mixed.checkers();
        this.at = at;
    }

    void addPartition(Integer... replicas) {
        checkers.shares().addingPartitions(at.topic(), at.partition() + 1);
        var topic = new CreatePartitionsRequest.CreatePartitionsTopic(
                at.topic(),
                at.partition() + 1,
                List.of(new CreatePartitionsRequest.CreatePartitionsAssignment(List.of(replicas))));
        cluster.retry(
                1,
                new CreatePartitionsRequest(List.of(topic), TIMEOUT_MS, false),
                3,
                CreatePartitionsResponse.class,
                response -> response.results().getFirst().errorCode());
    }

    void configure(String key, Object value) {
        var resource = new AlterConfigsResource(
                TOPIC, at.topic(), List.of(new AlterableConfig(key, (byte) 0, value.toString())));
        cluster.retry(
                1,
                new IncrementalAlterConfigsRequest(List.of(resource), false),
                1,
                IncrementalAlterConfigsResponse.class,
                response -> response.responses().getFirst().errorCode());
    }

    /** Every other client may do everything. */
    void denyReads(String clientId) {
        var request = new CreateAclsRequest(List.of(
                new CreateAclsRequest.AclCreation(TOPIC, at.topic(), LITERAL, "User:*", "*", ALL_OPERATIONS, ALLOW),
                new CreateAclsRequest.AclCreation(
                        TOPIC,
                        at.topic(),
                        LITERAL,
                        "User:" + clientId,
                        "*",
                        Access.READ.aclOperation(),
                        AccessChecker.DENY)));
        cluster.retry(
                1,
                request,
                3,
                CreateAclsResponse.class,
                response -> response.results().getLast().errorCode());
    }

    void throttleWrites(String clientId, int byteRate) {
        var entry = new AlterClientQuotasRequest.EntryData(
                List.of(new AlterClientQuotasRequest.EntityData("client-id", clientId)),
                List.of(new AlterClientQuotasRequest.OpData(Access.WRITE.quota(), byteRate, false)));
        cluster.retry(
                1,
                new AlterClientQuotasRequest(List.of(entry), false),
                1,
                AlterClientQuotasResponse.class,
                response -> response.entries().getFirst().errorCode());
    }

    void deleteOldestRecord() {
        PartitionKey key = key();
        cluster.world.await(
                "there is a record",
                () -> !checkers.model().retainedOffsets(key).isEmpty());
        long before = checkers.model().retainedOffsets(key).getFirst() + 1;
        var _ = checkers.logStarts().deleting(at, before, cluster.world.nowMs());
        var topic = new DeleteRecordsRequest.DeleteRecordsTopic(
                at.topic(), List.of(new DeleteRecordsRequest.DeleteRecordsPartition(at.partition(), before)));
        cluster.retry(
                cluster.partition(at).leader(),
                new DeleteRecordsRequest(List.of(topic), TIMEOUT_MS),
                2,
                DeleteRecordsResponse.class,
                response -> response.topics().getFirst().partitions().getFirst().errorCode());
    }

    /** Only starts it. */
    void reassign(Integer... replicas) {
        var target = new AlterPartitionReassignmentsRequest.ReassignablePartition(at.partition(), List.of(replicas));
        var request = AlterPartitionReassignmentsRequest.builder()
                .allowReplicationFactorChange(true)
                .topics(List.of(new AlterPartitionReassignmentsRequest.ReassignableTopic(at.topic(), List.of(target))))
                .build();
        cluster.retry(
                1,
                request,
                1,
                AlterPartitionReassignmentsResponse.class,
                response ->
                        response.responses().getFirst().partitions().getFirst().errorCode());
    }

    DeletedTopicAddress deleteTopic() {
        var deleted = new DeletedTopicAddress(at.topic(), key().topicId());
        delete(at.topic());
        return deleted;
    }

    void restore(DeletedTopicAddress deleted) {
        cluster.createTopic(at.topic(), Map.of(UndeleteProtocol.RESTORE_FROM, deleted.toString()));
    }

    void purge(DeletedTopicAddress deleted) {
        delete(deleted.toString());
    }

    private void delete(String name) {
        cluster.retry(
                1,
                new DeleteTopicsRequest(List.of(), List.of(name), TIMEOUT_MS),
                5,
                DeleteTopicsResponse.class,
                response -> response.responses().getFirst().errorCode());
    }

    PartitionKey key() {
        return new PartitionKey(cluster.image().topic(at.topic()).orElseThrow().id(), at.partition());
    }
}
