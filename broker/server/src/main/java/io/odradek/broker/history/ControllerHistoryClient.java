package io.odradek.broker.history;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.odradek.broker.metadata.GrpcControlTransport;
import io.odradek.common.history.HistoryProtocol;
import io.odradek.common.history.NodeHistory;
import io.odradek.config.HostPort;
import io.odradek.wire.control.HistoryRequest;
import io.odradek.wire.control.HistoryResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/**
 * Reads the histories of all controllers for a client. Only they have the metadata changes that were made while no
 * broker was following the log. Thread-safe.
 *
 * @param executor decodes the responses
 */
public record ControllerHistoryClient(GrpcControlTransport transport, String clusterId, int nodeId, Executor executor) {
    /** Below the default timeout of the tools, so that one unresponsive controller does not hide the others. */
    private static final long TIMEOUT_MS = 3_000;

    public CompletableFuture<HistoryProtocol.Response> read(HistoryProtocol.Request request) {
        Map<HostPort, CompletableFuture<HistoryResponse>> calls = transport.historyOfEachController(
                HistoryRequest.newBuilder()
                        .setClusterId(clusterId)
                        .setNodeId(nodeId)
                        .setQuery(ByteString.copyFrom(HistoryProtocol.encode(request)))
                        .build(),
                TIMEOUT_MS);
        return CompletableFuture.allOf(calls.values().toArray(CompletableFuture<?>[]::new))
                .handleAsync((_, _) -> collect(calls), executor);
    }

    private static HistoryProtocol.Response collect(Map<HostPort, CompletableFuture<HistoryResponse>> calls) {
        List<NodeHistory> nodes = new ArrayList<>();
        List<String> unreachable = new ArrayList<>();
        calls.forEach((address, call) -> {
            try {
                nodes.addAll(
                        HistoryProtocol.decodeResponse(call.join().getHistory().toByteArray())
                                .nodes());
            } catch (CompletionException | IOException e) {
                boolean older = Status.fromThrowable(e).getCode() == Status.Code.UNIMPLEMENTED;
                unreachable.add(address + (older ? " runs a release without history" : " did not respond"));
            }
        });
        return new HistoryProtocol.Response(nodes, unreachable);
    }
}
