package io.odradek.controller.server;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.odradek.raft.RaftMessage;
import io.odradek.wire.control.raft.DeliverAck;
import io.odradek.wire.control.raft.RaftEnvelope;
import io.odradek.wire.control.raft.RaftServiceGrpc;
import io.odradek.wire.runtime.ControlPeer;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gRPC service that receives Raft messages from other controllers. Thread-safe: it has no mutable state. */
final class RaftGrpcService extends RaftServiceGrpc.RaftServiceImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(RaftGrpcService.class);

    private final String clusterId;
    private final int nodeId;
    private final GrpcRaftTransport transport;

    RaftGrpcService(String clusterId, int nodeId, GrpcRaftTransport transport) {
        this.clusterId = clusterId;
        this.nodeId = nodeId;
        this.transport = transport;
    }

    @Override
    public StreamObserver<RaftEnvelope> deliver(StreamObserver<DeliverAck> replies) {
        GrpcRaftTransport.IncomingStream stream = transport.stream();
        ((ServerCallStreamObserver<DeliverAck>) replies).setOnCancelHandler(stream::ended);
        return new StreamObserver<>() {
            private boolean rejected;

            // The node id that the caller is authorized to act as.
            private int authorizedNodeId = ControlPeer.ANY_NODE;

            @Override
            public void onNext(RaftEnvelope envelope) {
                if (rejected) {
                    return;
                }
                if (envelope.getFrom() != authorizedNodeId) {
                    Optional<Status> unauthorized = ControlCallerCheck.checkActsFor(envelope.getFrom());
                    if (unauthorized.isPresent()) {
                        rejected = true;
                        LOG.warn(
                                "Rejected Raft messages from node {}: {}",
                                envelope.getFrom(),
                                unauthorized.get().getDescription());
                        replies.onError(unauthorized.get().asRuntimeException());
                        return;
                    }
                    authorizedNodeId = envelope.getFrom();
                }
                Optional<RaftPeerInfo> info =
                        envelope.hasSender() ? Optional.of(RaftPeerInfo.of(envelope.getSender())) : Optional.empty();
                Optional<String> rejection = rejection(envelope, info, stream);
                if (rejection.isPresent()) {
                    rejected = true;
                    replies.onError(Status.FAILED_PRECONDITION
                            .withDescription(rejection.get())
                            .asRuntimeException());
                    return;
                }
                stream.identify(envelope.getFrom(), info);
                if (transport.admits(envelope)) {
                    RaftMessage message = RaftMessageMapper.fromProto(envelope);
                    transport.traffic().received(message, envelope.getSerializedSize());
                    stream.received(envelope.getFrom(), message);
                }
            }

            @Override
            public void onError(Throwable failure) {
                stream.ended();
            }

            @Override
            public void onCompleted() {
                stream.ended();
                replies.onCompleted();
            }
        };
    }

    private Optional<String> rejection(
            RaftEnvelope envelope, Optional<RaftPeerInfo> info, GrpcRaftTransport.IncomingStream stream) {
        boolean addressedToThisNode = envelope.getTo() < 0 || envelope.getTo() == nodeId;
        String rejection;
        if (!envelope.getClusterId().equals(clusterId) || !addressedToThisNode) {
            rejection =
                    "This is controller %d of cluster %s, not %d of %s: check controller.quorum.voters and controller.quorum.bootstrap.servers."
                            .formatted(nodeId, clusterId, envelope.getTo(), envelope.getClusterId());
        } else if (stream.rejection().isPresent()) {
            rejection = stream.rejection().orElseThrow();
        } else if (envelope.getFrom() != nodeId) {
            return Optional.empty();
        } else if (info.isPresent() && transport.isOwn(info.get())) {
            return Optional.of("the address belongs to this controller itself");
        } else {
            rejection = "There are two controllers with the node.id %d: give each a unique id.".formatted(nodeId);
        }
        LOG.warn("Rejected Raft messages from node {}: {}", envelope.getFrom(), rejection);
        return Optional.of(rejection);
    }
}
