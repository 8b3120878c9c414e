package io.odradek.broker.metadata;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.odradek.config.HostPort;
import io.odradek.wire.control.NotController;
import io.odradek.wire.runtime.ControlTarget;
import java.util.Optional;

/**
 * One gRPC stream to the presumed active controller. It applies backpressure: the next message is requested only after
 * the previous one was handled. Confined to the control event loop; gRPC's callbacks only post tasks to it.
 */
final class GrpcControlStream<Q, R> implements ControlTransport.Stream<Q> {
    private final GrpcControlTransport transport;
    private final MethodDescriptor<Q, R> method;
    private final ControlTransport.StreamListener<R> listener;
    private final GrpcControlTransport.NotControllerExtractor<R> notControllerOf;
    private final HostPort target;
    private final ClientCall<Q, R> call;
    private boolean receivedAny;
    private boolean ended;

    GrpcControlStream(
            GrpcControlTransport transport,
            HostPort target,
            MethodDescriptor<Q, R> method,
            ControlTransport.StreamListener<R> listener,
            GrpcControlTransport.NotControllerExtractor<R> notControllerOf) {
        this.transport = transport;
        this.method = method;
        this.listener = listener;
        this.notControllerOf = notControllerOf;
        this.target = target;
        this.call = transport.channel(target).newCall(method, CallOptions.DEFAULT);
    }

    GrpcControlStream<Q, R> open() {
        call.start(new Listener(), new Metadata());
        call.request(1);
        return this;
    }

    @Override
    public void send(Q message) {
        if (!ended) {
            call.sendMessage(message);
        }
    }

    @Override
    public void complete() {
        if (!ended) {
            call.halfClose();
        }
    }

    @Override
    public void cancel() {
        ended = true;
        call.cancel(method.getBareMethodName() + " is no longer needed", null);
    }

    @Override
    public void abortConnection() {
        cancel();
        transport.closeChannel(target);
    }

    private void handleMessage(R message) {
        if (ended) {
            return;
        }
        Optional<NotController> notController = notControllerOf.find(message);
        if (notController.isPresent()) {
            cancel();
            transport.onNotController(target, notController.get());
            listener.onEnded(target + " is not the active controller");
            return;
        }
        if (!receivedAny) {
            receivedAny = true;
            transport.locator().setActive(target);
        }
        listener.onMessage(message);
        call.request(1);
    }

    private void handleClose(Status status) {
        if (ended) {
            return;
        }
        ended = true;
        if (!status.isOk()) {
            transport.locator().unreachable(target);
        }
        listener.onEnded(target + ": " + ControlTarget.why(status));
    }

    /** Runs on gRPC's threads. */
    private final class Listener extends ClientCall.Listener<R> {
        @Override
        public void onMessage(R message) {
            transport.shard().execute(() -> handleMessage(message));
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            transport.shard().execute(() -> handleClose(status));
        }
    }
}
