package io.odradek.sim.node;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.odradek.sim.net.StreamNetwork;
import io.odradek.sim.net.StreamNetwork.Stream;
import io.odradek.wire.control.AllocateProducerIdsRequest;
import io.odradek.wire.control.AlterPartitionRequest;
import io.odradek.wire.control.AlterTieringRequest;
import io.odradek.wire.control.ControlServiceGrpc;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.ForwardResponse;
import io.odradek.wire.control.MetadataRequest;
import io.odradek.wire.control.SessionRequest;
import java.util.ArrayDeque;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Serves the controller's real gRPC service and protobuf messages over simulated streams, one per call, in place of
 * HTTP/2.
 */
final class SimControlPort implements StreamNetwork.Acceptor {
    static final String SERVICE = "control";

    /** The client's half-close. */
    record HalfClose() {}

    /** The final status of a call. */
    record Closed(Status status) {}

    private static final int IN_FLIGHT_MAX = 16;

    private final ControlServiceGrpc.AsyncService service;
    private final UnaryOperator<AlterTieringRequest> tieringHook;
    private final BiConsumer<ForwardRequest, ForwardResponse> forwardListener;

    /**
     * @param tieringHook lets a planted bug rewrite a request
     * @param forwardListener observes the responses to forwarded requests
     */
    SimControlPort(
            ControlServiceGrpc.AsyncService service,
            UnaryOperator<AlterTieringRequest> tieringHook,
            BiConsumer<ForwardRequest, ForwardResponse> forwardListener) {
        this.service = service;
        this.tieringHook = tieringHook;
        this.forwardListener = forwardListener;
    }

    @Override
    public StreamNetwork.Receiver accept(Stream stream, int fromHost) {
        return new Server(stream);
    }

    /** The server end of a call. The type of the first message selects the method. */
    private final class Server implements StreamNetwork.Receiver {
        private final Stream stream;
        private final ArrayDeque<Object> unread = new ArrayDeque<>();
        private @Nullable Call<?> call;
        private @Nullable StreamObserver<SessionRequest> session;

        Server(Stream stream) {
            this.stream = stream;
        }

        @Override
        public void received(Object message) {
            switch (message) {
                case MetadataRequest request ->
                    service.metadata(request, this.<Object>begin().as());
                case AlterPartitionRequest request ->
                    service.alterPartition(request, this.<Object>begin().as());
                case AllocateProducerIdsRequest request ->
                    service.allocateProducerIds(request, this.<Object>begin().as());
                case AlterTieringRequest request ->
                    service.alterTiering(
                            tieringHook.apply(request), this.<Object>begin().as());
                case ForwardRequest request -> {
                    Call<Object> begun = begin();
                    begun.responseListener = response -> forwardListener.accept(request, (ForwardResponse) response);
                    service.forward(request, begun.as());
                }
                case SessionRequest _, HalfClose _ -> {
                    if (session == null && message instanceof SessionRequest) {
                        session = service.session(this.<Object>begin().as());
                    }
                    unread.add(message);
                    read();
                }
                default -> throw new IllegalStateException("Unknown gRPC request type: " + message);
            }
        }

        private <R> Call<R> begin() {
            Call<R> begun = new Call<>(stream, this::read);
            call = begun;
            return begun;
        }

        /** Delivers as many messages as the service's flow control allows. */
        private void read() {
            Call<?> current = call;
            StreamObserver<SessionRequest> target = session;
            while (current != null && target != null && !unread.isEmpty()) {
                if (unread.peek() instanceof SessionRequest request) {
                    if (!current.takeCredit()) {
                        return;
                    }
                    unread.poll();
                    target.onNext(request);
                } else {
                    unread.poll();
                    target.onCompleted();
                }
            }
        }

        @Override
        public void closed(String reason) {
            if (call != null) {
                call.cancelled();
            }
        }
    }

    /** The response observer passed to a service method. */
    private static final class Call<R> extends ServerCallStreamObserver<R> {
        private final Stream stream;
        private final Runnable credited;
        private @Nullable Runnable onCancel;
        private @Nullable Runnable onReady;
        private boolean cancelled;
        private boolean manual;
        private int credit;
        private Consumer<R> responseListener = _ -> {};

        Call(Stream stream, Runnable credited) {
            this.stream = stream;
            this.credited = credited;
            stream.onDrained(() -> {
                if (onReady != null) {
                    onReady.run();
                }
            });
        }

        @SuppressWarnings("unchecked") // The method that was called decides the type.
        <T> StreamObserver<T> as() {
            return (StreamObserver<T>) this;
        }

        boolean takeCredit() {
            if (!manual) {
                return true;
            }
            if (credit == 0) {
                return false;
            }
            credit--;
            return true;
        }

        void cancelled() {
            cancelled = true;
            if (onCancel != null) {
                onCancel.run();
            }
        }

        @Override
        public void onNext(R message) {
            responseListener.accept(message);
            stream.send(message);
        }

        @Override
        public void onError(Throwable problem) {
            stream.send(new Closed(Status.fromThrowable(problem)));
            stream.close();
        }

        @Override
        public void onCompleted() {
            stream.send(new Closed(Status.OK));
            stream.close();
        }

        @Override
        public boolean isCancelled() {
            return cancelled;
        }

        @Override
        public void setOnCancelHandler(Runnable handler) {
            onCancel = handler;
        }

        @Override
        public void setCompression(String compression) {}

        @Override
        public boolean isReady() {
            return !cancelled && stream.inFlight() < IN_FLIGHT_MAX;
        }

        @Override
        public void setOnReadyHandler(Runnable handler) {
            onReady = handler;
        }

        @Override
        public void request(int count) {
            credit += count;
            credited.run();
        }

        @Override
        public void setMessageCompression(boolean enable) {}

        @Override
        public void disableAutoRequest() {
            manual = true;
        }

        @Override
        @SuppressWarnings("deprecation") // The library still declares it as abstract.
        public void disableAutoInboundFlowControl() {
            manual = true;
        }
    }
}
