package io.odradek.controller.server;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.odradek.controller.image.MetadataHistory;
import io.odradek.controller.runtime.BrokerLivenessMonitor;
import io.odradek.controller.runtime.CommandResult;
import io.odradek.controller.runtime.ControllerLoop;
import io.odradek.controller.runtime.ControllerRedirects;
import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.Witnesses;
import io.odradek.controller.state.replica.BrokerHeartbeat;
import io.odradek.controller.state.replica.BrokerRegistration;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.HealthReport;
import io.odradek.wire.control.HeartbeatAck;
import io.odradek.wire.control.Refused;
import io.odradek.wire.control.Register;
import io.odradek.wire.control.Registered;
import io.odradek.wire.control.SessionRequest;
import io.odradek.wire.control.SessionResponse;
import io.odradek.wire.control.WitnessRequest;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The gRPC stream of one broker's session: registration, heartbeats and the final goodbye message. A message is read
 * only after the previous one has been answered. Confined to the controller's event loop; gRPC callbacks only post to
 * it.
 */
final class BrokerSessionStream implements StreamObserver<SessionRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerSessionStream.class);
    private static final int NONE = -1;

    private final long id;
    private final Shard shard;
    private final ControllerLoop loop;
    private final BrokerLivenessMonitor livenessMonitor;
    private final ControllerRedirects controllers;
    private final ServerCallStreamObserver<SessionResponse> out;
    private final Runnable onEnd;
    private int brokerId = NONE;
    private boolean registered;
    private List<Integer> witnessTasks = List.of();
    private boolean goodbye;
    private boolean ended;

    BrokerSessionStream(
            long id,
            Shard shard,
            ControllerLoop loop,
            BrokerLivenessMonitor livenessMonitor,
            ControllerRedirects controllers,
            ServerCallStreamObserver<SessionResponse> out,
            Runnable onEnd) {
        this.id = id;
        this.shard = shard;
        this.loop = loop;
        this.livenessMonitor = livenessMonitor;
        this.controllers = controllers;
        this.out = out;
        this.onEnd = onEnd;
        out.disableAutoRequest();
        // The broker's process died, or its connection was reset.
        out.setOnCancelHandler(() -> shard.execute(this::end));
        out.request(1);
    }

    @Override
    public void onNext(SessionRequest request) {
        Optional<Status> unauthorized = request.hasRegister()
                ? ControlCallerCheck.checkActsFor(request.getRegister().getBrokerId())
                : Optional.empty();
        shard.execute(() -> unauthorized.ifPresentOrElse(this::abort, () -> handle(request)));
    }

    @Override
    public void onError(Throwable failure) {
        shard.execute(this::end);
    }

    @Override
    public void onCompleted() {
        shard.execute(this::close);
    }

    private void handle(SessionRequest request) {
        if (ended) {
            return;
        }
        switch (request.getMessageCase()) {
            case REGISTER -> {
                BrokerRegistration registration = ControlMessageMapper.registration(request.getRegister(), id);
                brokerId = registration.brokerId();
                loop.submitForSession(
                        brokerId,
                        ControllerState.register(
                                registration,
                                request.getRegister().getHistoryIdsList(),
                                request.getRegister().getHasObjectStore(),
                                request.getRegister().getRackRulesMap()),
                        decision -> decision.records().isEmpty()
                                && !decision.reply().error().isError(),
                        () -> ended,
                        result -> onRegistrationResult(result, request.getRegister()));
                livenessMonitor.fenceExpired();
            }
            case HEARTBEAT -> {
                BrokerHeartbeat heartbeat = ControlMessageMapper.heartbeat(brokerId, id, request.getHeartbeat());
                @Nullable
                HealthReport health = request.getHeartbeat().hasHealth()
                        ? request.getHeartbeat().getHealth()
                        : null;
                loop.submitForSession(
                        brokerId,
                        ControllerState.heartbeat(heartbeat),
                        decision -> !decision.reply().error().isError(),
                        () -> ended,
                        result -> onHeartbeatResult(result, health));
                if (brokerId != NONE) {
                    livenessMonitor.testimonyReported(
                            brokerId, request.getHeartbeat().getReachedBrokersMap());
                    livenessMonitor.usageReported(
                            request.getHeartbeat().hasUsage()
                                    ? request.getHeartbeat().getUsage()
                                    : null);
                }
                livenessMonitor.recoverReplicas();
            }
            // Its controlled shutdown is complete or disabled: either way the broker exits now.
            case GOODBYE -> {
                goodbye = true;
                close();
            }
            case MESSAGE_NOT_SET ->
                reject(new ApiError(
                        ErrorCode.UNSUPPORTED_VERSION,
                        "The controller does not support this message; upgrade it first."));
        }
    }

    private void onRegistrationResult(CommandResult<BrokerRegistration.Reply> result, Register register) {
        if (!(result instanceof CommandResult.Done<BrokerRegistration.Reply>(BrokerRegistration.Reply reply))) {
            onFailure(result);
        } else if (reply.error().isError()) {
            reject(reply.error());
        } else {
            reply.warnings().forEach(LOG::warn);
            registered = true;
            reply(SessionResponse.newBuilder()
                    .setRegistered(Registered.newBuilder()
                            .setBrokerEpoch(reply.brokerEpoch())
                            .setUnfenceAtOffset(reply.unfenceAtOffset())
                            .setControllerId(loop.leaderId())
                            .setControllerTerm(loop.leaderTerm())
                            .addAllControllers(controllers.all())
                            .setHistoryId(MetadataHistory.of(loop.committed()))
                            .addAllWarnings(reply.warnings()))
                    .build());
            livenessMonitor.settingsReported(brokerId, register);
        }
    }

    private void onHeartbeatResult(CommandResult<BrokerHeartbeat.Reply> result, @Nullable HealthReport health) {
        loop.onBrokerHeartbeat();
        if (!(result instanceof CommandResult.Done<BrokerHeartbeat.Reply>(BrokerHeartbeat.Reply reply))) {
            onFailure(result);
        } else if (reply.error().isError()) {
            reject(reply.error());
        } else {
            reply(SessionResponse.newBuilder()
                    .setHeartbeatAck(HeartbeatAck.newBuilder()
                            .setFenced(reply.fenced())
                            .setShouldShutDown(reply.shouldShutDown())
                            .setHealth(livenessMonitor.healthReported(brokerId, health))
                            .setMetadataOffset(loop.committed().offset())
                            .addAllAbsentBrokers(loop.absentBrokers())
                            .addAllControllers(controllers.all()))
                    .build());
        }
    }

    /** Tells the broker which others to probe, if that has changed. */
    void sendWitnessTasks(Witnesses witnesses) {
        List<Integer> tasks = witnesses.tasksOf(brokerId);
        if (registered && !ended && !tasks.equals(witnessTasks) && out.isReady()) {
            witnessTasks = tasks;
            out.onNext(SessionResponse.newBuilder()
                    .setWitnessRequest(WitnessRequest.newBuilder().addAllBrokers(tasks))
                    .build());
        }
    }

    private void onFailure(CommandResult<?> result) {
        switch (result) {
            case CommandResult.NotLeader<?>(int leaderId, int term) -> notLeader(leaderId, term);
            case CommandResult.Busy<?>() ->
                reject(new ApiError(
                        ErrorCode.REQUEST_TIMED_OUT, "The controller has too many uncommitted changes; retry later."));
            case CommandResult.Failed<?>(String message) ->
                reject(new ApiError(ErrorCode.UNKNOWN_SERVER_ERROR, message));
            case CommandResult.Done<?> _ -> throw new IllegalStateException("a successful result is not a failure");
        }
    }

    private void reply(SessionResponse response) {
        if (!ended) {
            out.onNext(response);
            out.request(1);
        }
    }

    private void reject(ApiError error) {
        finish(SessionResponse.newBuilder()
                .setRefused(
                        Refused.newBuilder().setErrorCode(error.code().code()).setMessage(error.message()))
                .build());
    }

    /** This node is not, or no longer, the active controller. */
    void notLeader(int leaderId, int term) {
        finish(SessionResponse.newBuilder()
                .setNotController(controllers.notController(leaderId, term))
                .build());
    }

    private void finish(SessionResponse last) {
        if (!ended) {
            out.onNext(last);
            close();
        }
    }

    private void close() {
        if (!ended) {
            out.onCompleted();
            end();
        }
    }

    void abort(Status status) {
        if (!ended) {
            out.onError(status.asRuntimeException());
            end();
        }
    }

    private void end() {
        if (!ended) {
            ended = true;
            onEnd.run();
            if (brokerId != NONE) {
                livenessMonitor.streamEnded(brokerId, id, goodbye);
            }
        }
    }
}
