package io.odradek.broker.api.txn;

import io.odradek.broker.coordinator.runtime.CoordinatorAccess;
import io.odradek.broker.coordinator.runtime.CoordinatorStep;
import io.odradek.broker.coordinator.runtime.Coordinators;
import io.odradek.broker.coordinator.txn.TransactionCoordinator;
import io.odradek.broker.coordinator.txn.TransactionFilter;
import io.odradek.broker.net.handler.ApiHandler;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.ListTransactionsRequest;
import io.odradek.wire.message.ListTransactionsResponse;
import io.odradek.wire.message.ListTransactionsResponse.TransactionState;
import java.util.List;
import java.util.Optional;

/** Handles ListTransactions: lists the transactional ids that this broker coordinates. */
record ListTransactionsHandler(Coordinators<TransactionCoordinator> coordinators)
        implements ApiHandler<ListTransactionsRequest> {

    @Override
    public ApiKey key() {
        return ApiKey.LIST_TRANSACTIONS;
    }

    @Override
    public void handle(RequestContext context, ListTransactionsRequest request, Responder responder) {
        TransactionFilter filter;
        try {
            filter = new TransactionFilter(request);
        } catch (IllegalArgumentException e) {
            responder.reply(failed(ErrorCode.INVALID_REGULAR_EXPRESSION));
            return;
        }
        CoordinatorStep<TransactionCoordinator, List<TransactionState>> step =
                (coordinator, to, now, out) -> coordinator.list(filter, to, now, out);
        coordinators.submitToAll(
                CoordinatorAccess.READ,
                step,
                gathered -> responder.reply(
                        gathered.error() == ErrorCode.NONE
                                ? ListTransactionsResponse.builder()
                                        .unknownStateFilters(filter.unknownStates())
                                        .transactionStates(gathered.responses().stream()
                                                .flatMap(List::stream)
                                                .toList())
                                        .build()
                                : failed(gathered.error())));
    }

    private static ListTransactionsResponse failed(ErrorCode error) {
        return ListTransactionsResponse.builder().errorCode(error.code()).build();
    }

    @Override
    public Optional<Response> failure(
            RequestContext context, ListTransactionsRequest request, ErrorCode error, String message) {
        return Optional.of(failed(error));
    }
}
