package io.odradek.broker.api.admin;

import io.odradek.broker.api.ControllerForwarder;
import io.odradek.broker.api.admin.ForwardHandler.Spec;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.AddRaftVoterRequest;
import io.odradek.wire.message.AddRaftVoterResponse;
import io.odradek.wire.message.AlterConfigsRequest;
import io.odradek.wire.message.AlterConfigsResponse;
import io.odradek.wire.message.AlterPartitionReassignmentsRequest;
import io.odradek.wire.message.AlterPartitionReassignmentsResponse;
import io.odradek.wire.message.AlterPartitionReassignmentsResponse.ReassignablePartitionResponse;
import io.odradek.wire.message.AlterPartitionReassignmentsResponse.ReassignableTopicResponse;
import io.odradek.wire.message.CreatePartitionsRequest;
import io.odradek.wire.message.CreatePartitionsResponse;
import io.odradek.wire.message.CreatePartitionsResponse.CreatePartitionsTopicResult;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.CreateTopicsResponse;
import io.odradek.wire.message.CreateTopicsResponse.CreatableTopicResult;
import io.odradek.wire.message.DeleteTopicsRequest;
import io.odradek.wire.message.DeleteTopicsResponse;
import io.odradek.wire.message.DeleteTopicsResponse.DeletableTopicResult;
import io.odradek.wire.message.DescribeQuorumRequest;
import io.odradek.wire.message.DescribeQuorumResponse;
import io.odradek.wire.message.ElectLeadersRequest;
import io.odradek.wire.message.ElectLeadersResponse;
import io.odradek.wire.message.ElectLeadersResponse.PartitionResult;
import io.odradek.wire.message.ElectLeadersResponse.ReplicaElectionResult;
import io.odradek.wire.message.IncrementalAlterConfigsRequest;
import io.odradek.wire.message.IncrementalAlterConfigsResponse;
import io.odradek.wire.message.ListPartitionReassignmentsRequest;
import io.odradek.wire.message.ListPartitionReassignmentsResponse;
import io.odradek.wire.message.RemoveRaftVoterRequest;
import io.odradek.wire.message.RemoveRaftVoterResponse;
import io.odradek.wire.message.UnregisterBrokerRequest;
import io.odradek.wire.message.UnregisterBrokerResponse;
import io.odradek.wire.message.UnregisterControllerRequest;
import io.odradek.wire.message.UnregisterControllerResponse;
import io.odradek.wire.message.UpdateFeaturesRequest;
import io.odradek.wire.message.UpdateFeaturesResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Handlers for the admin APIs that are forwarded to the active controller, and the error response of each for a request
 * that fails as a whole.
 */
public final class AdminApis {
    private static final List<Spec<?>> FORWARDED_UNCHANGED = List.of(
            new Spec<>(ApiKey.CREATE_TOPICS, AdminApis::createTopics),
            new Spec<>(ApiKey.DELETE_TOPICS, AdminApis::deleteTopics),
            new Spec<>(ApiKey.CREATE_PARTITIONS, AdminApis::createPartitions),
            new Spec<>(ApiKey.ALTER_CONFIGS, AdminApis::alterConfigs),
            new Spec<>(ApiKey.ALTER_PARTITION_REASSIGNMENTS, AdminApis::alterPartitionReassignments),
            new Spec<>(ApiKey.LIST_PARTITION_REASSIGNMENTS, AdminApis::listPartitionReassignments),
            new Spec<>(ApiKey.ELECT_LEADERS, AdminApis::electLeaders),
            new Spec<>(ApiKey.UPDATE_FEATURES, AdminApis::updateFeatures),
            new Spec<>(ApiKey.DESCRIBE_QUORUM, AdminApis::describeQuorum),
            new Spec<>(ApiKey.ADD_RAFT_VOTER, AdminApis::addRaftVoter),
            new Spec<>(ApiKey.REMOVE_RAFT_VOTER, AdminApis::removeRaftVoter),
            new Spec<>(ApiKey.UNREGISTER_BROKER, AdminApis::unregisterBroker),
            new Spec<>(ApiKey.UNREGISTER_CONTROLLER, AdminApis::unregisterController));

    /** Forwarded except for log levels, which {@link AlterLoggersHandler} changes locally. */
    private static final Spec<IncrementalAlterConfigsRequest> INCREMENTAL_ALTER_CONFIGS =
            new Spec<>(ApiKey.INCREMENTAL_ALTER_CONFIGS, AdminApis::incrementalAlterConfigs);

    private AdminApis() {}

    public static List<ApiHandler<?>> handlers(ControllerForwarder forwarder, LogLevels levels, int nodeId) {
        List<ApiHandler<?>> handlers = new ArrayList<>();
        for (Spec<?> spec : FORWARDED_UNCHANGED) {
            handlers.add(spec.handler(forwarder));
        }
        handlers.add(new AlterLoggersHandler(INCREMENTAL_ALTER_CONFIGS.handler(forwarder), levels, nodeId));
        return List.copyOf(handlers);
    }

    static List<ForwardedApis.Api<?>> forwarded() {
        return Stream.concat(FORWARDED_UNCHANGED.stream(), Stream.of(INCREMENTAL_ALTER_CONFIGS))
                .<ForwardedApis.Api<?>>map(ForwardedApis.Api::of)
                .toList();
    }

    private static Response createTopics(CreateTopicsRequest request, short version, ErrorCode error, String message) {
        return CreateTopicsResponse.builder()
                .topics(request.topics().stream()
                        .map(t -> CreatableTopicResult.builder()
                                .name(t.name())
                                .errorCode(error.code())
                                .errorMessage(message)
                                .build())
                        .toList())
                .build();
    }

    private static Response deleteTopics(DeleteTopicsRequest request, short version, ErrorCode error, String message) {
        return DeleteTopicsResponse.builder()
                .responses(Stream.concat(
                                request.topics().stream()
                                        .map(t -> DeletableTopicResult.builder()
                                                .name(t.name())
                                                .topicId(t.topicId())),
                                request.topicNames().stream()
                                        .map(n -> DeletableTopicResult.builder().name(n)))
                        .map(r ->
                                r.errorCode(error.code()).errorMessage(message).build())
                        .toList())
                .build();
    }

    private static Response createPartitions(
            CreatePartitionsRequest request, short version, ErrorCode error, String message) {
        return CreatePartitionsResponse.builder()
                .results(request.topics().stream()
                        .map(t -> new CreatePartitionsTopicResult(t.name(), error.code(), message))
                        .toList())
                .build();
    }

    private static Response alterConfigs(AlterConfigsRequest request, short version, ErrorCode error, String message) {
        return AlterConfigsResponse.builder()
                .responses(request.resources().stream()
                        .map(r -> new AlterConfigsResponse.AlterConfigsResourceResponse(
                                error.code(), message, r.resourceType(), r.resourceName()))
                        .toList())
                .build();
    }

    private static Response incrementalAlterConfigs(
            IncrementalAlterConfigsRequest request, short version, ErrorCode error, String message) {
        return IncrementalAlterConfigsResponse.builder()
                .responses(request.resources().stream()
                        .map(r -> new IncrementalAlterConfigsResponse.AlterConfigsResourceResponse(
                                error.code(), message, r.resourceType(), r.resourceName()))
                        .toList())
                .build();
    }

    private static Response alterPartitionReassignments(
            AlterPartitionReassignmentsRequest request, short version, ErrorCode error, String message) {
        return AlterPartitionReassignmentsResponse.builder()
                .allowReplicationFactorChange(request.allowReplicationFactorChange())
                .errorCode(error.code())
                .errorMessage(message)
                .responses(request.topics().stream()
                        .map(t -> new ReassignableTopicResponse(
                                t.name(),
                                t.partitions().stream()
                                        .map(p -> new ReassignablePartitionResponse(
                                                p.partitionIndex(), error.code(), message))
                                        .toList()))
                        .toList())
                .build();
    }

    private static Response listPartitionReassignments(
            ListPartitionReassignmentsRequest request, short version, ErrorCode error, String message) {
        return ListPartitionReassignmentsResponse.builder()
                .errorCode(error.code())
                .errorMessage(message)
                .build();
    }

    private static Response electLeaders(ElectLeadersRequest request, short version, ErrorCode error, String message) {
        var requested = request.topicPartitions();
        return ElectLeadersResponse.builder()
                .errorCode(version == 0 ? 0 : error.code())
                .replicaElectionResults(
                        requested == null
                                ? List.of()
                                : requested.stream()
                                        .map(t -> new ReplicaElectionResult(
                                                t.topic(),
                                                t.partitions().stream()
                                                        .map(p -> new PartitionResult(p, error.code(), message))
                                                        .toList()))
                                        .toList())
                .build();
    }

    private static Response updateFeatures(
            UpdateFeaturesRequest request, short version, ErrorCode error, String message) {
        return UpdateFeaturesResponse.builder()
                .errorCode(error.code())
                .errorMessage(message)
                .build();
    }

    private static Response describeQuorum(
            DescribeQuorumRequest request, short version, ErrorCode error, String message) {
        return DescribeQuorumResponse.builder()
                .errorCode(error.code())
                .errorMessage(message)
                .build();
    }

    private static Response addRaftVoter(AddRaftVoterRequest request, short version, ErrorCode error, String message) {
        return new AddRaftVoterResponse(0, error.code(), message);
    }

    private static Response removeRaftVoter(
            RemoveRaftVoterRequest request, short version, ErrorCode error, String message) {
        return new RemoveRaftVoterResponse(0, error.code(), message);
    }

    private static Response unregisterController(
            UnregisterControllerRequest request, short version, ErrorCode error, String message) {
        return new UnregisterControllerResponse(0, error.code(), message);
    }

    private static Response unregisterBroker(
            UnregisterBrokerRequest request, short version, ErrorCode error, String message) {
        return UnregisterBrokerResponse.builder()
                .errorCode(error.code())
                .errorMessage(message)
                .build();
    }
}
