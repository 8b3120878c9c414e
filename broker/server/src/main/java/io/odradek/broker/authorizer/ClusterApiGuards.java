package io.odradek.broker.authorizer;

import static io.odradek.broker.authorizer.acl.AclOperation.ALTER;
import static io.odradek.broker.authorizer.acl.AclOperation.ALTER_CONFIGS;
import static io.odradek.broker.authorizer.acl.AclOperation.DESCRIBE;
import static io.odradek.broker.authorizer.acl.AclOperation.DESCRIBE_CONFIGS;

import io.odradek.broker.authorizer.acl.AclAction;
import io.odradek.broker.authorizer.acl.AclOperation;
import io.odradek.broker.authorizer.acl.AclResourceType;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.AlterConfigsRequest;
import io.odradek.wire.message.AlterConfigsResponse;
import io.odradek.wire.message.DescribeClusterRequest;
import io.odradek.wire.message.DescribeClusterResponse;
import io.odradek.wire.message.DescribeConfigsRequest;
import io.odradek.wire.message.DescribeConfigsResponse;
import io.odradek.wire.message.DescribeHistoryRequest;
import io.odradek.wire.message.IncrementalAlterConfigsRequest;
import io.odradek.wire.message.IncrementalAlterConfigsResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The permissions required by the cluster and config admin APIs. */
final class ClusterApiGuards {
    private static final int TOPIC = 2;
    private static final int GROUP = 32;

    private ClusterApiGuards() {}

    static List<ApiGuard<?, ?>> all() {
        List<ApiGuard<?, ?>> all = new ArrayList<>(List.of(describeCluster(), describeConfigs()));
        all.addAll(List.of(alterConfigs(), incrementalAlterConfigs()));
        Stream.of(
                        ApiKey.ALTER_REPLICA_LOG_DIRS,
                        ApiKey.ELECT_LEADERS,
                        ApiKey.ALTER_PARTITION_REASSIGNMENTS,
                        ApiKey.CREATE_ACLS,
                        ApiKey.DELETE_ACLS,
                        ApiKey.ALTER_USER_SCRAM_CREDENTIALS,
                        ApiKey.ADD_RAFT_VOTER,
                        ApiKey.REMOVE_RAFT_VOTER,
                        ApiKey.UPDATE_FEATURES,
                        ApiKey.UNREGISTER_BROKER,
                        ApiKey.UNREGISTER_CONTROLLER)
                .forEach(key -> all.add(new ApiGuard<>(key).requires(_ -> ALTER.cluster())));
        Stream.of(
                        ApiKey.DESCRIBE_LOG_DIRS,
                        ApiKey.LIST_PARTITION_REASSIGNMENTS,
                        ApiKey.DESCRIBE_ACLS,
                        ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS,
                        ApiKey.DESCRIBE_QUORUM)
                .forEach(key -> all.add(new ApiGuard<>(key).requires(_ -> DESCRIBE.cluster())));
        Stream.of(
                        ApiKey.DESCRIBE_CLIENT_QUOTAS,
                        ApiKey.LIST_CONFIG_RESOURCES,
                        ApiKey.DESCRIBE_BROKER_STATUS,
                        ApiKey.DESCRIBE_CLIENT_ACTIVITY,
                        ApiKey.DESCRIBE_TIERED_PARTITIONS)
                .forEach(key -> all.add(new ApiGuard<>(key).requires(_ -> DESCRIBE_CONFIGS.cluster())));
        all.add(new ApiGuard<>(ApiKey.ALTER_CLIENT_QUOTAS).requires(_ -> ALTER_CONFIGS.cluster()));
        all.add(new ApiGuard<>(ApiKey.APPEND_SCHEMAS).requires(_ -> AclOperation.CLUSTER_ACTION.cluster()));
        all.add(new ApiGuard<>(ApiKey.PROBE_BROKER).requires(_ -> AclOperation.CLUSTER_ACTION.cluster()));
        all.add(new ApiGuard<DescribeHistoryRequest, Response>(ApiKey.DESCRIBE_HISTORY)
                .requires(HistoryAcls::forQuery));
        return all;
    }

    /** Needs no permission, because every client must know the brokers. */
    private static ApiGuard<DescribeClusterRequest, DescribeClusterResponse> describeCluster() {
        return new ApiGuard<DescribeClusterRequest, DescribeClusterResponse>(ApiKey.DESCRIBE_CLUSTER)
                .filtersResponse((_, response, permissions) -> response.toBuilder()
                        .clusterAuthorizedOperations(
                                clusterOperations(response.clusterAuthorizedOperations(), permissions))
                        .build());
    }

    /** As in Apache Kafka, only administrators may bootstrap from a controller. */
    static ApiGuard<?, ?> describeControllers() {
        return describeCluster().requires(_ -> ALTER.cluster());
    }

    /** A client that may not describe the cluster is not told its authorized operations. */
    static int clusterOperations(int operations, ClientPermissions permissions) {
        if (operations < 0) { // Not requested.
            return operations;
        }
        return permissions.has(DESCRIBE.cluster())
                ? permissions.authorizedOperations(operations, AclResourceType.CLUSTER, AclResourceType.CLUSTER_NAME)
                : 0;
    }

    private static AclAction ofResource(AclOperation operation, int type, String name) {
        return switch (type) {
            case TOPIC -> operation.topic(name);
            case GROUP -> operation.group(name);
            default -> operation.cluster();
        };
    }

    private static ApiGuard<?, ?> describeConfigs() {
        return new ApiGuard<DescribeConfigsRequest, DescribeConfigsResponse>(ApiKey.DESCRIBE_CONFIGS)
                .requiresPerPart(
                        DescribeConfigsRequest::resources,
                        (_, r) -> toDescribe(r),
                        DescribeConfigsRequest::withResources,
                        DescribeConfigsResponse::results,
                        DescribeConfigsResponse::withResults)
                .filtersResponse((_, response, permissions) -> DeletedTopicGuards.filter(response, permissions));
    }

    private static @Nullable AclAction toDescribe(DescribeConfigsRequest.DescribeConfigsResource resource) {
        return DeletedTopicGuards.isListing(resource.resourceType(), resource.resourceName())
                ? null
                : ofResource(DESCRIBE_CONFIGS, resource.resourceType(), resource.resourceName());
    }

    private static ApiGuard<?, ?> alterConfigs() {
        return new ApiGuard<AlterConfigsRequest, AlterConfigsResponse>(ApiKey.ALTER_CONFIGS)
                .requiresPerPart(
                        AlterConfigsRequest::resources,
                        (_, r) -> ofResource(ALTER_CONFIGS, r.resourceType(), r.resourceName()),
                        AlterConfigsRequest::withResources,
                        AlterConfigsResponse::responses,
                        AlterConfigsResponse::withResponses);
    }

    private static ApiGuard<?, ?> incrementalAlterConfigs() {
        return new ApiGuard<IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponse>(
                        ApiKey.INCREMENTAL_ALTER_CONFIGS)
                .requiresPerPart(
                        IncrementalAlterConfigsRequest::resources,
                        (_, r) -> ofResource(ALTER_CONFIGS, r.resourceType(), r.resourceName()),
                        IncrementalAlterConfigsRequest::withResources,
                        IncrementalAlterConfigsResponse::responses,
                        IncrementalAlterConfigsResponse::withResponses);
    }
}
