package io.odradek.controller.server;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.runtime.BrokerLivenessMonitor;
import io.odradek.controller.runtime.CommandResult;
import io.odradek.controller.runtime.ControllerLoop;
import io.odradek.controller.runtime.ControllerRedirects;
import io.odradek.controller.runtime.RequestAttempt;
import io.odradek.controller.server.admin.ForwardedRequestHandler;
import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.ControllerState.Command;
import io.odradek.controller.state.ProducerIds;
import io.odradek.controller.state.tiering.AlterTiering;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.AllocateProducerIdsRequest;
import io.odradek.wire.control.AllocateProducerIdsResponse;
import io.odradek.wire.control.AlterPartitionRequest;
import io.odradek.wire.control.AlterPartitionResponse;
import io.odradek.wire.control.AlterTieringRequest;
import io.odradek.wire.control.AlterTieringResponse;
import io.odradek.wire.control.ControlServiceGrpc;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.ForwardResponse;
import io.odradek.wire.control.MetadataRequest;
import io.odradek.wire.control.MetadataUpdate;
import io.odradek.wire.control.SessionRequest;
import io.odradek.wire.control.SessionResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The gRPC service of the active controller for brokers: sessions, metadata, AlterPartition, producer ids, tiered storage and forwarded
 * requests. Responses are produced on the controller's event loop.
 */
final class ControlService extends ControlServiceGrpc.ControlServiceImplBase
        implements ControllerLoop.LeadershipListener {
    private static final int SESSIONS_MAX = 4096;

    private final String clusterId;
    private final Shard shard;
    private final ControllerLoop loop;
    private final BrokerLivenessMonitor livenessMonitor;
    private final ControllerRedirects controllers;
    private final ForwardedRequestHandler forwardedRequests;
    private final AtomicLong nextStream = new AtomicLong();

    /** Confined to the event loop. */
    private final Map<Long, BrokerSessionStream> sessions = new HashMap<>();

    ControlService(
            Shard shard,
            ControllerLoop loop,
            BrokerLivenessMonitor livenessMonitor,
            ControllerRedirects controllers,
            ForwardedRequestHandler forwardedRequests) {
        this.clusterId = loop.settings().clusterId();
        this.shard = shard;
        this.loop = loop;
        this.livenessMonitor = livenessMonitor;
        this.controllers = controllers;
        this.forwardedRequests = forwardedRequests;
        loop.addListener(this);
        livenessMonitor.onWitnessesAssigned(
                witnesses -> sessions.values().forEach(session -> session.sendWitnessTasks(witnesses)));
    }

    @Override
    public StreamObserver<SessionRequest> session(StreamObserver<SessionResponse> replies) {
        long id = nextStream.getAndIncrement();
        BrokerSessionStream stream = new BrokerSessionStream(
                id,
                shard,
                loop,
                livenessMonitor,
                controllers,
                (ServerCallStreamObserver<SessionResponse>) replies,
                () -> sessions.remove(id));
        shard.execute(() -> {
            if (sessions.size() >= SESSIONS_MAX) {
                stream.abort(Status.RESOURCE_EXHAUSTED.withDescription("Too many broker sessions at this controller."));
            } else {
                sessions.put(id, stream);
            }
        });
        return stream;
    }

    @Override
    public void metadata(MetadataRequest request, StreamObserver<MetadataUpdate> replies) {
        if (!request.getClusterId().equals(clusterId)) {
            replies.onError(Status.FAILED_PRECONDITION
                    .withDescription("Node %d belongs to cluster %s, this is cluster %s."
                            .formatted(request.getNodeId(), request.getClusterId(), clusterId))
                    .asRuntimeException());
            return;
        }
        if (rejectIfUnauthorized(request.getNodeId(), replies)) {
            return;
        }
        MetadataStream.open(shard, loop, controllers, request, (ServerCallStreamObserver<MetadataUpdate>) replies);
    }

    @Override
    public void alterPartition(AlterPartitionRequest request, StreamObserver<AlterPartitionResponse> replies) {
        if (rejectIfUnauthorized(request.getBrokerId(), replies)) {
            return;
        }
        call(
                replies,
                ControllerState.alterPartitions(ControlMessageMapper.alterPartitions(request)),
                result -> switch (result) {
                    case CommandResult.Done(var reply) -> ControlMessageMapper.alterPartitions(reply);
                    case CommandResult.NotLeader(int leader, int term) ->
                        AlterPartitionResponse.newBuilder()
                                .setNotController(controllers.notController(leader, term))
                                .setErrorCode(ErrorCode.NOT_CONTROLLER.code())
                                .build();
                    case CommandResult.Busy() ->
                        AlterPartitionResponse.newBuilder()
                                .setNotController(controllers.retryLater())
                                .setErrorCode(ErrorCode.NOT_CONTROLLER.code())
                                .build();
                    case CommandResult.Failed(String _) ->
                        AlterPartitionResponse.newBuilder()
                                .setErrorCode(ErrorCode.UNKNOWN_SERVER_ERROR.code())
                                .build();
                });
    }

    @Override
    public void allocateProducerIds(
            AllocateProducerIdsRequest request, StreamObserver<AllocateProducerIdsResponse> replies) {
        if (rejectIfUnauthorized(request.getBrokerId(), replies)) {
            return;
        }
        Consumer<AllocateProducerIdsResponse> respond = respondTo(replies);
        Command<ProducerIds.Reply> command =
                ControllerState.allocateProducerIds(request.getBrokerId(), request.getBrokerEpoch());
        Consumer<CommandResult<ProducerIds.Reply>> first =
                result -> respond.accept(producerIds(result.map(ControlMessageMapper::producerIds)));
        shard.execute(() -> {
            if (request.hasRequestId()) {
                loop.submitIdempotent(
                        new RequestAttempt(Uuids.fromProto(request.getRequestId()), request.getAgain()),
                        command,
                        reply -> ControlMessageMapper.producerIds(reply).toByteString(),
                        first,
                        duplicate -> respond.accept(producerIds(duplicate.map(ControlMessageMapper::producerIds))));
            } else {
                loop.submit(command, first);
            }
        });
    }

    private AllocateProducerIdsResponse producerIds(CommandResult<AllocateProducerIdsResponse> result) {
        return switch (result) {
            case CommandResult.Done(var response) -> response;
            case CommandResult.NotLeader(int leader, int term) ->
                AllocateProducerIdsResponse.newBuilder()
                        .setNotController(controllers.notController(leader, term))
                        .setErrorCode(ErrorCode.NOT_CONTROLLER.code())
                        .build();
            case CommandResult.Busy() ->
                AllocateProducerIdsResponse.newBuilder()
                        .setNotController(controllers.retryLater())
                        .setErrorCode(ErrorCode.NOT_CONTROLLER.code())
                        .build();
            case CommandResult.Failed(String _) ->
                AllocateProducerIdsResponse.newBuilder()
                        .setErrorCode(ErrorCode.UNKNOWN_SERVER_ERROR.code())
                        .build();
        };
    }

    @Override
    public void alterTiering(AlterTieringRequest request, StreamObserver<AlterTieringResponse> replies) {
        if (rejectIfUnauthorized(request.getBrokerId(), replies)) {
            return;
        }
        call(
                replies,
                ControllerState.Command.of(context -> AlterTiering.decide(context, request, shard.wallClockMs())),
                result -> switch (result) {
                    case CommandResult.Done(var response) -> response;
                    case CommandResult.NotLeader(int leader, int term) ->
                        AlterTieringResponse.newBuilder()
                                .setNotController(controllers.notController(leader, term))
                                .setErrorCode(ErrorCode.NOT_CONTROLLER.code())
                                .build();
                    case CommandResult.Busy() ->
                        AlterTieringResponse.newBuilder()
                                .setNotController(controllers.retryLater())
                                .setErrorCode(ErrorCode.NOT_CONTROLLER.code())
                                .build();
                    case CommandResult.Failed(String _) ->
                        AlterTieringResponse.newBuilder()
                                .setErrorCode(ErrorCode.UNKNOWN_SERVER_ERROR.code())
                                .build();
                });
    }

    /** Fails the call if the caller may not act as {@code node}. */
    private static boolean rejectIfUnauthorized(int node, StreamObserver<?> replies) {
        Optional<Status> rejection = ControlCallerCheck.checkActsFor(node);
        rejection.ifPresent(status -> replies.onError(status.asRuntimeException()));
        return rejection.isPresent();
    }

    private <R, P> void call(StreamObserver<P> replies, Command<R> command, Function<CommandResult<R>, P> encode) {
        Consumer<P> respond = respondTo(replies);
        shard.execute(() -> loop.submit(
                command,
                () -> replies instanceof ServerCallStreamObserver<P> call && call.isCancelled(),
                a -> respond.accept(encode.apply(a))));
    }

    @Override
    public void forward(ForwardRequest request, StreamObserver<ForwardResponse> replies) {
        forwardedRequests.handle(request, respondTo(replies));
    }

    private static <P> Consumer<P> respondTo(StreamObserver<P> replies) {
        // With a handler set, a response to a cancelled call is dropped silently.
        if (replies instanceof ServerCallStreamObserver<P> call) {
            call.setOnCancelHandler(() -> {});
        }
        return response -> {
            replies.onNext(response);
            replies.onCompleted();
        };
    }

    @Override
    public void onLeadershipGained(int term) {}

    @Override
    public void onLeadershipLost(int term) {
        List.copyOf(sessions.values()).forEach(s -> s.notLeader(loop.leaderId(), loop.leaderTerm()));
    }
}
