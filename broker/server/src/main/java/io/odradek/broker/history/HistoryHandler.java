package io.odradek.broker.history;

import io.odradek.broker.api.OwnApi;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.TopicPermissions;
import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistoryPermission;
import io.odradek.common.history.HistoryProtocol;
import io.odradek.common.history.HistoryQuery;
import io.odradek.common.history.NodeHistory;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.DescribeHistoryRequest;
import io.odradek.wire.message.DescribeHistoryResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves DescribeHistory, and removes the events that the client may not see. Thread-safe. */
public final class HistoryHandler {
    private static final long TIMEOUT_S = 30;

    /**
     * Reads histories without regard to permissions.
     *
     * @param executor runs the CPU-heavy steps, and must not be an event loop
     */
    public record Source(
            Function<HistoryProtocol.Request, CompletableFuture<HistoryProtocol.Response>> reader, Executor executor) {}

    private final Source source;
    private final QueryQueue ownQueries = new QueryQueue();

    /** Separate, so that an unresponsive controller does not delay the others. */
    private final QueryQueue controllerQueries = new QueryQueue();

    public HistoryHandler(Source source) {
        this.source = source;
    }

    public OwnApi<DescribeHistoryRequest> api() {
        return new OwnApi<>(
                ApiKey.DESCRIBE_HISTORY, this::serve, (code, message) -> error(ErrorCode.forCode(code), message));
    }

    private CompletableFuture<DescribeHistoryResponse> serve(RequestContext context, DescribeHistoryRequest request) {
        HistoryProtocol.Request query;
        try {
            query = HistoryProtocol.decodeRequest(request.query());
        } catch (IOException e) {
            return CompletableFuture.completedFuture(
                    error(ErrorCode.CORRUPT_MESSAGE, "the history query is malformed"));
        }
        return (query.ofControllers() ? controllerQueries : ownQueries)
                .submit(() -> read(query, context.permissions()))
                .orElseGet(() -> CompletableFuture.completedFuture(
                        error(ErrorCode.REQUEST_TIMED_OUT, "it is busy with other history queries")))
                .exceptionally(_ -> error(ErrorCode.UNKNOWN_SERVER_ERROR, "it failed to read its history"))
                .completeOnTimeout(
                        error(ErrorCode.REQUEST_TIMED_OUT, "reading its history timed out"),
                        TIMEOUT_S,
                        TimeUnit.SECONDS);
    }

    @SuppressWarnings("ReferenceEquality") // ALL is a singleton.
    private CompletableFuture<DescribeHistoryResponse> read(HistoryProtocol.Request request, TopicPermissions client) {
        int limit = request.query().limit();
        if (client == TopicPermissions.ALL) {
            return source.reader().apply(request).thenApplyAsync(HistoryHandler::success, source.executor());
        }
        // The limit applies to the visible events, which are known only after the authorizer has seen their subjects.
        var unlimited = new HistoryProtocol.Request(
                request.query().withLimit(HistoryQuery.LIMIT_MAX), request.ofControllers(), request.skippedNodes());
        return source.reader()
                .apply(unlimited)
                .thenComposeAsync(
                        all -> granted(all, client)
                                .thenApplyAsync(granted -> success(restrict(all, granted, limit)), source.executor()),
                        source.executor());
    }

    private static CompletableFuture<Set<HistoryPermission>> granted(
            HistoryProtocol.Response all, TopicPermissions client) {
        Set<HistoryPermission> required = all.nodes().stream()
                .flatMap(node -> node.events().stream())
                .flatMap(event -> Stream.concat(
                        Stream.of(HistoryPermission.of(event)), HistoryPermission.ofTopics(event).stream()))
                .collect(Collectors.toSet());
        var granted = new CompletableFuture<Set<HistoryPermission>>();
        client.decideHistory(required, granted::complete);
        return granted.orTimeout(TIMEOUT_S, TimeUnit.SECONDS);
    }

    private static HistoryProtocol.Response restrict(
            HistoryProtocol.Response all, Set<HistoryPermission> granted, int limit) {
        Predicate<HistoryEvent> visible = event -> granted.contains(HistoryPermission.of(event));
        List<NodeHistory> nodes = all.nodes().stream()
                .map(node -> node.restrict(visible, limit)
                        .mapEvents(event ->
                                granted.containsAll(HistoryPermission.ofTopics(event)) ? event : event.withoutTopics()))
                .toList();
        return new HistoryProtocol.Response(nodes, all.unreachable());
    }

    private static DescribeHistoryResponse success(HistoryProtocol.Response response) {
        return DescribeHistoryResponse.builder()
                .history(ByteBuffer.wrap(HistoryProtocol.encode(response)))
                .build();
    }

    private static DescribeHistoryResponse error(ErrorCode error, String message) {
        return DescribeHistoryResponse.builder()
                .errorCode(error.code())
                .errorMessage(message)
                .build();
    }

    /**
     * Runs asynchronous queries one after the other, so that only one holds its events in memory. A query keeps its place
     * until its work ends, even if its client has given up, so a hung disk cannot pile up queries. Thread-safe.
     */
    static final class QueryQueue {
        static final int QUERIES_MAX = 16;

        private final AtomicInteger queries = new AtomicInteger();
        private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

        /** Empty if the queue is full. {@code query} must not block. */
        synchronized <T> Optional<CompletableFuture<T>> submit(Supplier<CompletableFuture<T>> query) {
            if (queries.get() == QUERIES_MAX) {
                return Optional.empty();
            }
            queries.incrementAndGet();
            CompletableFuture<T> result = last.thenCompose(_ -> query.get());
            last = result.handle((_, _) -> queries.decrementAndGet());
            return Optional.of(result);
        }
    }
}
