package io.odradek.broker.authorizer;

import static io.odradek.broker.authorizer.acl.AclOperation.ALTER;
import static io.odradek.broker.authorizer.acl.AclOperation.CLUSTER_ACTION;
import static io.odradek.broker.authorizer.acl.AclOperation.DESCRIBE;
import static io.odradek.broker.authorizer.acl.AclOperation.IDEMPOTENT_WRITE;
import static io.odradek.broker.authorizer.acl.AclOperation.READ;
import static io.odradek.broker.authorizer.acl.AclOperation.WRITE;

import io.odradek.broker.authorizer.acl.AclAction;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.message.AddOffsetsToTxnRequest;
import io.odradek.wire.message.AddOffsetsToTxnResponse;
import io.odradek.wire.message.AddPartitionsToTxnRequest;
import io.odradek.wire.message.AddPartitionsToTxnResponse;
import io.odradek.wire.message.DescribeTransactionsRequest;
import io.odradek.wire.message.DescribeTransactionsResponse;
import io.odradek.wire.message.EndTxnRequest;
import io.odradek.wire.message.EndTxnResponse;
import io.odradek.wire.message.InitProducerIdRequest;
import io.odradek.wire.message.InitProducerIdResponse;
import io.odradek.wire.message.ListTransactionsRequest;
import io.odradek.wire.message.ListTransactionsResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The permissions required by the transaction APIs. */
final class TransactionApiGuards {
    private TransactionApiGuards() {}

    static List<ApiGuard<?, ?>> all() {
        return List.of(
                new ApiGuard<InitProducerIdRequest, InitProducerIdResponse>(ApiKey.INIT_PRODUCER_ID)
                        .requires(TransactionApiGuards::toInitProducerId),
                addPartitions(),
                new ApiGuard<AddOffsetsToTxnRequest, AddOffsetsToTxnResponse>(ApiKey.ADD_OFFSETS_TO_TXN)
                        .requires(request -> WRITE.transaction(request.transactionalId()))
                        .requires(request -> READ.group(request.groupId())),
                new ApiGuard<EndTxnRequest, EndTxnResponse>(ApiKey.END_TXN)
                        .requires(request -> WRITE.transaction(request.transactionalId())),
                new ApiGuard<>(ApiKey.WRITE_TXN_MARKERS)
                        .requires(_ -> CLUSTER_ACTION.cluster().or(ALTER.cluster())),
                describe(),
                new ApiGuard<ListTransactionsRequest, ListTransactionsResponse>(ApiKey.LIST_TRANSACTIONS)
                        .filtersResponse((_, response, permissions) ->
                                response.withTransactionStates(response.transactionStates().stream()
                                        .filter(t -> permissions.has(DESCRIBE.transaction(t.transactionalId())))
                                        .toList())));
    }

    private static AclAction toInitProducerId(InitProducerIdRequest request) {
        @Nullable String id = request.transactionalId();
        return id == null ? IDEMPOTENT_WRITE.cluster().or(WRITE.anyTopic()) : WRITE.transaction(id);
    }

    /** From version 4, the request comes from a partition leader and leaves the fields that clients use empty. */
    private static ApiGuard<?, ?> addPartitions() {
        return new ApiGuard<AddPartitionsToTxnRequest, AddPartitionsToTxnResponse>(ApiKey.ADD_PARTITIONS_TO_TXN)
                .requires(request -> request.v3AndBelowTransactionalId().isEmpty()
                        ? CLUSTER_ACTION.cluster()
                        : WRITE.transaction(request.v3AndBelowTransactionalId()))
                .requiresPerPart(
                        AddPartitionsToTxnRequest::v3AndBelowTopics,
                        (_, topic) -> WRITE.topic(topic.name()),
                        AddPartitionsToTxnRequest::withV3AndBelowTopics,
                        AddPartitionsToTxnResponse::resultsByTopicV3AndBelow,
                        AddPartitionsToTxnResponse::withResultsByTopicV3AndBelow)
                .allOrNone();
    }

    private static ApiGuard<?, ?> describe() {
        return new ApiGuard<DescribeTransactionsRequest, DescribeTransactionsResponse>(ApiKey.DESCRIBE_TRANSACTIONS)
                .requiresPerPart(
                        DescribeTransactionsRequest::transactionalIds,
                        (_, id) -> DESCRIBE.transaction(id),
                        DescribeTransactionsRequest::withTransactionalIds,
                        DescribeTransactionsResponse::transactionStates,
                        DescribeTransactionsResponse::withTransactionStates)
                .filtersResponse((_, response, permissions) ->
                        response.withTransactionStates(response.transactionStates().stream()
                                .map(state -> state.withTopics(state.topics().stream()
                                        .filter(topic -> permissions.has(DESCRIBE.topic(topic.topic())))
                                        .toList()))
                                .toList()));
    }
}
