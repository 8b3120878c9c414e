package io.odradek.broker.metadata;

import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.odradek.config.HostPort;
import io.odradek.wire.control.NotController;
import io.odradek.wire.runtime.ControlTarget;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One unary request to the active controller, retried with backoff until it gets a response or its deadline passes. */
final class RetryingControllerCall<Q, R> {
    /** A controller failover is over after this many attempts, so later ones use a longer backoff. */
    private static final int FAST_ATTEMPTS = 25;

    private static final int SLOW_BACKOFF_FACTOR = 5;

    private final GrpcControlTransport transport;
    private final MethodDescriptor<Q, R> method;
    private final UnaryOperator<Q> markAsRetry;
    private final GrpcControlTransport.NotControllerExtractor<R> notControllerOf;
    private final long deadlineNanos;
    private final long attemptTimeoutMs;
    private final CompletableFuture<R> result = new CompletableFuture<>();
    private Q request;
    private int attempts;
    private String lastError = "no attempt was made";

    /**
     * @param markAsRetry marks the request as a retry, after an attempt whose response may have been lost
     */
    RetryingControllerCall(
            GrpcControlTransport transport,
            MethodDescriptor<Q, R> method,
            Q request,
            UnaryOperator<Q> markAsRetry,
            GrpcControlTransport.NotControllerExtractor<R> notControllerOf,
            long deadlineNanos,
            long attemptTimeoutMs) {
        this.transport = transport;
        this.method = method;
        this.request = request;
        this.markAsRetry = markAsRetry;
        this.notControllerOf = notControllerOf;
        this.deadlineNanos = deadlineNanos;
        this.attemptTimeoutMs = attemptTimeoutMs;
    }

    /** The future completes on the transport's event loop. */
    CompletableFuture<R> start() {
        attempt();
        return result;
    }

    private void attempt() {
        long remainingMs =
                TimeUnit.NANOSECONDS.toMillis(deadlineNanos - transport.shard().nanoTime());
        if (remainingMs <= 0 || transport.isClosed()) {
            transport
                    .shard()
                    .execute(() -> result.completeExceptionally(new ControllerUnavailableException(
                            "no active controller responded in time; last error: " + lastError)));
            return;
        }
        HostPort target = transport.locator().target();
        CallOptions options =
                CallOptions.DEFAULT.withDeadlineAfter(Math.min(remainingMs, attemptTimeoutMs), TimeUnit.MILLISECONDS);
        ClientCalls.asyncUnaryCall(
                transport.channel(target).newCall(method, options), request, new ResponseObserver(target));
    }

    private void retry(boolean immediately) {
        attempts++;
        long backoffMs = attempts > FAST_ATTEMPTS ? SLOW_BACKOFF_FACTOR * transport.retryMs() : 0;
        transport
                .shard()
                .schedule(
                        this::attempt,
                        TimeUnit.MILLISECONDS.toNanos(Math.max(backoffMs, immediately ? 0 : transport.retryMs())));
    }

    /** Receives the response to one attempt. */
    private final class ResponseObserver implements StreamObserver<R> {
        private final HostPort controller;
        private @Nullable R value;

        ResponseObserver(HostPort controller) {
            this.controller = controller;
        }

        @Override
        public void onNext(R response) {
            value = response;
        }

        @Override
        public void onError(Throwable failure) {
            lastError = controller + ": " + ControlTarget.why(Status.fromThrowable(failure));
            transport.locator().unreachable(controller);
            request = markAsRetry.apply(request);
            retry(false);
        }

        @Override
        public void onCompleted() {
            R response = value;
            if (response == null) {
                onError(Status.INTERNAL.withDescription("no response").asException());
                return;
            }
            Optional<NotController> notController = notControllerOf.find(response);
            if (notController.isPresent()) {
                lastError = controller + " is not the active controller";
                retry(transport.onNotController(controller, notController.get()));
            } else {
                transport.shard().execute(() -> result.complete(response));
            }
        }
    }
}
