package io.odradek.broker.api.txn;

import io.odradek.broker.api.CoordinatorCallback;
import io.odradek.broker.api.ResponseCollector;
import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.coordinator.runtime.CoordinatorStep;
import io.odradek.broker.coordinator.runtime.Coordinators;
import io.odradek.broker.coordinator.txn.TransactionCoordinator;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.DescribeTransactionsRequest;
import io.odradek.wire.message.DescribeTransactionsResponse;
import io.odradek.wire.message.DescribeTransactionsResponse.TransactionState;
import java.util.List;
import java.util.Optional;

/** Handles DescribeTransactions: returns the state of each transactional id. */
record DescribeTransactionsHandler(Coordinators<TransactionCoordinator> coordinators)
        implements ApiHandler<DescribeTransactionsRequest> {

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_TRANSACTIONS;
    }

    @Override
    public void handle(RequestContext context, DescribeTransactionsRequest request, Responder responder) {
        ResponseCollector.<String, TransactionState>collect(
                request.transactionalIds(),
                (id, to) -> {
                    if (id.isEmpty()) {
                        to.fail(ErrorCode.INVALID_REQUEST);
                        return;
                    }

                    CoordinatorStep<TransactionCoordinator, TransactionState> step =
                            (coordinator, reply, _, out) -> coordinator.describe(id, reply, out);
                    coordinators.submit(
                            id,
                            CoordinatorAccess.READ,
                            step,
                            new CoordinatorCallback<>(to::send, error -> failed(id, error)));
                },
                id -> error -> failed(id, error),
                states -> responder.reply(response(states)));
    }

    private static TransactionState failed(String id, ErrorCode error) {
        return TransactionState.builder()
                .transactionalId(id)
                .errorCode(error.code())
                .build();
    }

    private static DescribeTransactionsResponse response(List<TransactionState> states) {
        return DescribeTransactionsResponse.builder().transactionStates(states).build();
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, DescribeTransactionsRequest request, ErrorCode error, String message) {
        return Optional.of(response(
                request.transactionalIds().stream().map(id -> failed(id, error)).toList()));
    }
}
