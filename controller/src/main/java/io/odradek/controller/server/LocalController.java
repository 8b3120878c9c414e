package io.odradek.controller.server;

import io.grpc.stub.StreamObserver;
import io.odradek.config.HostPort;
import io.odradek.log.shard.Shard;
import io.odradek.raft.Raft;
import io.odradek.raft.RaftStatus;
import io.odradek.wire.control.ControlServiceGrpc;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.ForwardResponse;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * This node's controller, for admin clients that connect to its listener instead of a broker (KIP-919). Thread-safe.
 *
 * @param advertised this controller's own address
 */
public record LocalController(
        String clusterId, HostPort advertised, Shard shard, Raft raft, ControlServiceGrpc.AsyncService service) {

    /**
     * The controllers whose addresses this one knows.
     *
     * @param leaderId -1 if unknown
     * @param controllers the voters, and this controller even if it is an observer, by node id
     */
    public record Quorum(int leaderId, SortedMap<Integer, HostPort> controllers) {}

    public CompletableFuture<Quorum> quorum() {
        return CompletableFuture.supplyAsync(
                () -> {
                    RaftStatus status = raft.status();
                    SortedMap<Integer, HostPort> controllers = new TreeMap<>();
                    controllers.put(status.nodeId(), advertised);
                    status.voters()
                            .forEach(voter -> controllers.put(voter.id(), new HostPort(voter.host(), voter.port())));
                    return new Quorum(status.leaderId(), controllers);
                },
                shard::execute);
    }

    /**
     * Executes a request as if a broker had forwarded it, so that the same authorizer, policies and quota apply. A standby
     * responds with NOT_CONTROLLER.
     */
    public CompletableFuture<ForwardResponse> execute(ForwardRequest request) {
        CompletableFuture<ForwardResponse> result = new CompletableFuture<>();
        service.forward(request, new StreamObserver<>() {
            @Override
            public void onNext(ForwardResponse response) {
                result.complete(response);
            }

            @Override
            public void onError(Throwable failure) {
                result.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {}
        });
        return result;
    }
}
