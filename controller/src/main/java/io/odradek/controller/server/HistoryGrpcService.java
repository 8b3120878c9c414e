package io.odradek.controller.server;

import com.google.protobuf.ByteString;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.odradek.wire.control.ControlServiceGrpc;
import io.odradek.wire.control.HistoryRequest;
import io.odradek.wire.control.HistoryResponse;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The History call of the control service. It reads the node's event history, and involves neither the controller's
 * state nor its event loop. The calling broker applies the client's ACLs. Thread-safe.
 */
final class HistoryGrpcService {
    private final String clusterId;
    private volatile Function<byte[], CompletableFuture<byte[]>> reader =
            _ -> CompletableFuture.failedFuture(new IllegalStateException("The node is starting."));

    HistoryGrpcService(String clusterId) {
        this.clusterId = clusterId;
    }

    void readWith(Function<byte[], CompletableFuture<byte[]>> newReader) {
        reader = newReader;
    }

    /** Returns {@code control} with this implementation of the call. */
    ServerServiceDefinition addTo(ServerServiceDefinition control) {
        var history = ControlServiceGrpc.getHistoryMethod();
        var builder = ServerServiceDefinition.builder(control.getServiceDescriptor());
        control.getMethods().stream()
                .filter(method -> !method.getMethodDescriptor().equals(history))
                .forEach(builder::addMethod);
        return builder.addMethod(history, ServerCalls.asyncUnaryCall(this::handle))
                .build();
    }

    private void handle(HistoryRequest request, StreamObserver<HistoryResponse> replies) {
        Optional<Status> rejection = request.getClusterId().equals(clusterId)
                ? ControlCallerCheck.checkActsFor(request.getNodeId())
                : Optional.of(Status.FAILED_PRECONDITION.withDescription("The caller belongs to another cluster."));
        if (rejection.isPresent()) {
            replies.onError(rejection.get().asRuntimeException());
            return;
        }
        // With a handler set, a response to a cancelled call is dropped silently.
        ((ServerCallStreamObserver<HistoryResponse>) replies).setOnCancelHandler(() -> {});
        var _ = reader.apply(request.getQuery().toByteArray()).whenComplete((history, failure) -> {
            if (failure != null) {
                replies.onError(Status.UNAVAILABLE.withCause(failure).asRuntimeException());
            } else {
                replies.onNext(HistoryResponse.newBuilder()
                        .setHistory(ByteString.copyFrom(history))
                        .build());
                replies.onCompleted();
            }
        });
    }
}
