package io.odradek.controller.server;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.odradek.wire.runtime.ControlPeer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks who calls a controller, where its listener authenticates peers. */
final class ControlCallerCheck {
    private static final Context.Key<ControlPeer> CURRENT = Context.key("caller");

    private ControlCallerCheck() {}

    /** Lets in the nodes of this cluster, and everybody where the listener authenticates nobody. */
    static ServerInterceptor clusterNodesOnly() {
        return new ServerInterceptor() {
            @Override
            public <Q, R> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
                @Nullable ControlPeer peer = call.getAttributes().get(ControlPeer.KEY);
                if (peer == null) {
                    return next.startCall(call, headers);
                }
                Optional<String> problem = peer.flaw(ControlPeer.ANY_NODE);
                if (problem.isPresent()) {
                    call.close(rejection(problem.get()), new Metadata());
                    return new ServerCall.Listener<>() {};
                }
                return Contexts.interceptCall(Context.current().withValue(CURRENT, peer), call, headers, next);
            }
        };
    }

    /**
     * Why the caller may not speak for {@code node}; empty when it may. Only where gRPC brings the call
     * or one of its messages.
     */
    static Optional<Status> checkActsFor(int node) {
        @Nullable ControlPeer peer = CURRENT.get();
        return peer == null ? Optional.empty() : peer.flaw(node).map(ControlCallerCheck::rejection);
    }

    private static Status rejection(String problem) {
        return Status.FAILED_PRECONDITION.withDescription(problem);
    }
}
