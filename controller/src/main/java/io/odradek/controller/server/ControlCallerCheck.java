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

/** Authorizes gRPC calls to the controller by the authenticated peer, if the listener authenticates peers. */
final class ControlCallerCheck {
    private static final Context.Key<ControlPeer> CURRENT = Context.key("caller");

    private ControlCallerCheck() {}

    /** Admits the nodes of this cluster, or every caller if the listener has no authentication. */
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
     * An error status if the caller may not act as {@code node}. Valid only inside a gRPC callback for the call or one
     * of its messages.
     */
    static Optional<Status> checkActsFor(int node) {
        @Nullable ControlPeer peer = CURRENT.get();
        return peer == null ? Optional.empty() : peer.flaw(node).map(ControlCallerCheck::rejection);
    }

    private static Status rejection(String problem) {
        return Status.FAILED_PRECONDITION.withDescription(problem);
    }
}
