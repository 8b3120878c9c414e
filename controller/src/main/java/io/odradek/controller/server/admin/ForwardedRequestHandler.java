package io.odradek.controller.server.admin;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.odradek.controller.image.DeletedTopicRecords;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.controller.runtime.CommandResult;
import io.odradek.controller.runtime.ControllerLoop;
import io.odradek.controller.runtime.ControllerRedirects;
import io.odradek.controller.runtime.ForwardAuthorizer;
import io.odradek.controller.runtime.ForwardChecks;
import io.odradek.controller.runtime.RequestAttempt;
import io.odradek.controller.state.ControllerState;
import io.odradek.controller.state.ControllerState.Command;
import io.odradek.controller.state.context.ApiError;
import io.odradek.controller.state.context.PolicyVerdicts;
import io.odradek.controller.state.replica.DeletedTopicReports;
import io.odradek.log.shard.Shard;
import io.odradek.raft.Raft;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.MalformedMessageException;
import io.odradek.wire.codec.Response;
import io.odradek.wire.codec.UnsupportedVersionException;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.codec.WireWriter;
import io.odradek.wire.control.ForwardRequest;
import io.odradek.wire.control.ForwardResponse;
import io.odradek.wire.control.NotController;
import io.odradek.wire.control.metadata.DeletedTopicReport;
import io.odradek.wire.control.mirror.MirrorCommand;
import io.odradek.wire.frame.Frames;
import io.odradek.wire.message.AddRaftVoterRequest;
import io.odradek.wire.message.AlterClientQuotasRequest;
import io.odradek.wire.message.AlterConfigsRequest;
import io.odradek.wire.message.AlterPartitionReassignmentsRequest;
import io.odradek.wire.message.AlterTableRequest;
import io.odradek.wire.message.AlterUserScramCredentialsRequest;
import io.odradek.wire.message.AssignReplicasToDirsRequest;
import io.odradek.wire.message.CreateAclsRequest;
import io.odradek.wire.message.CreateDelegationTokenRequest;
import io.odradek.wire.message.CreatePartitionsRequest;
import io.odradek.wire.message.CreateTopicsRequest;
import io.odradek.wire.message.DeleteAclsRequest;
import io.odradek.wire.message.DeleteTopicsRequest;
import io.odradek.wire.message.ElectLeadersRequest;
import io.odradek.wire.message.ExpireDelegationTokenRequest;
import io.odradek.wire.message.IncrementalAlterConfigsRequest;
import io.odradek.wire.message.ListPartitionReassignmentsRequest;
import io.odradek.wire.message.RemoveRaftVoterRequest;
import io.odradek.wire.message.RenewDelegationTokenRequest;
import io.odradek.wire.message.UnregisterBrokerRequest;
import io.odradek.wire.message.UnregisterControllerRequest;
import io.odradek.wire.message.UpdateFeaturesRequest;
import io.odradek.wire.message.UpdateRaftVoterRequest;
import io.odradek.wire.runtime.ControlTarget;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Handles the Kafka admin requests that brokers forward to the controller, in the client's API version. Thread-safe:
 * decodes on the caller's thread, executes on the controller's event loop.
 */
public final class ForwardedRequestHandler {
    private final Shard shard;
    private final ControllerLoop loop;
    private final ControllerRedirects controllers;
    private final Raft raft;
    private final String listenerName;
    private final MutationQuota quota;
    private final PolicyGate policies;
    private final @Nullable ForwardAuthorizer authorizer;
    private final RaftVoterApis voters;
    private final UpdateRaftVoterApi voterUpdates;

    /**
     * A command and the encoding of its result as a Kafka response.
     *
     * @param encodeForCache encodes the part of the response that is cached for retries
     * @param restoreFromCache rebuilds the full response from the cached part
     */
    record Call<R>(
            Command<R> command,
            Function<R, Response> encode,
            Function<R, Response> encodeForCache,
            UnaryOperator<Response> restoreFromCache) {

        Call(Command<R> command, Function<R, Response> encode) {
            this(command, encode, encode, UnaryOperator.identity());
        }

        /** The same call with a throttle time in its response. */
        Call<R> throttled(int milliseconds) {
            return new Call<>(
                    command,
                    encode.andThen(response -> response.throttled(milliseconds)),
                    encodeForCache,
                    restoreFromCache);
        }
    }

    /** A forwarded request and its response callback. */
    private record InFlightForward(ForwardRequest request, Consumer<ForwardResponse> respond) {
        short version() {
            return (short) request.getApiVersion();
        }

        /** Without one, each attempt counts as a new request. */
        boolean hasRequestId() {
            return request.hasRequestId();
        }

        boolean isRetry() {
            return request.getAgain();
        }

        RequestAttempt attempt() {
            return new RequestAttempt(Uuids.fromProto(request.getRequestId()), isRetry());
        }

        /** Names the API, the client and the principal. The client id is last, because a long detail is cut. */
        Cause cause() {
            @Nullable ApiKey key = ApiKey.forId(request.getApiKey());
            String api = key == null ? "request" : key.apiName() + " request";
            String host = request.getClientHost().isEmpty() ? "" : " from " + request.getClientHost();
            String client = request.getClientId().isEmpty() ? "" : ", client id " + request.getClientId();
            if (!request.getAutoCreatedBy().isEmpty()) {
                return CauseCode.AUTO_CREATION
                        .because(request.getAutoCreatedBy() + " request" + host + client)
                        .by(request.getPrincipal());
            }
            return (request.getInternal() ? CauseCode.BROKER_REQUEST : CauseCode.ADMIN_REQUEST)
                    .because(api + host + client)
                    .by(request.getPrincipal());
        }

        Response response(ByteString body) {
            return Frames.readResponseBody(
                    new WireReader(body.asReadOnlyByteBuffer()),
                    Objects.requireNonNull(ApiKey.forId(request.getApiKey())),
                    version());
        }

        void send(ForwardResponse response) {
            respond.accept(response);
        }
    }

    /**
     * @param listenerName the controller listener's name, as shown to clients
     */
    public ForwardedRequestHandler(
            Shard shard, ControllerLoop loop, ControllerRedirects controllers, Raft raft, String listenerName) {
        this.shard = shard;
        this.loop = loop;
        this.controllers = controllers;
        this.raft = raft;
        this.listenerName = listenerName;
        this.quota = new MutationQuota(shard, loop);
        ForwardChecks checks = loop.forwardChecks();
        this.policies = new PolicyGate(shard, loop, checks.plugins());
        this.authorizer =
                checks.authorizer() == null ? null : checks.authorizer().create(shard, loop::committed);
        this.voters = new RaftVoterApis(shard, raft, loop.settings().clusterId(), listenerName);
        this.voterUpdates = new UpdateRaftVoterApi(raft, loop.settings().clusterId(), listenerName);
    }

    public void handle(ForwardRequest request, Consumer<ForwardResponse> respond) {
        @Nullable ForwardAuthorizer currentAuthorizer = authorizer;
        if (currentAuthorizer == null) {
            execute(request, respond);
            return;
        }
        shard.execute(() -> {
            // Only the active controller of a bootstrapped cluster has all ACLs.
            if (!loop.active()) {
                respond.accept(notController(loop.leaderId(), loop.leaderTerm()));
            } else if (loop.committed().clusterId().isEmpty()) {
                respond.accept(notController(controllers.retryLater()));
            } else {
                currentAuthorizer.authorize(request, this::execute, respond);
            }
        });
    }

    private void execute(ForwardRequest request, Consumer<ForwardResponse> respond) {
        if (request.getApiKey() == DeletedTopicRecords.REPORT_API_KEY) {
            recordReport(request, respond);
            return;
        }
        short version = (short) request.getApiVersion();
        WireReader in = new WireReader(request.getBody().asReadOnlyByteBuffer());
        try {
            dispatch(new InFlightForward(request, respond), ApiKey.forId(request.getApiKey()), version, in);
        } catch (MalformedMessageException e) {
            respond.accept(failed(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage())));
        } catch (UnsupportedVersionException e) {
            respond.accept(failed(ErrorCode.UNSUPPORTED_VERSION, String.valueOf(e.getMessage())));
        }
    }

    private void dispatch(InFlightForward forward, @Nullable ApiKey api, short version, WireReader in) {
        switch (api) {
            case CREATE_TOPICS -> {
                var request = CreateTopicsRequest.read(in, version);
                policies.check(
                        forward.request,
                        verdicts -> CreateTopicsApi.call(request, loop, verdicts, shard.wallClockMs()),
                        call -> mutate(forward, CreateTopicsApi.mutation(request, loop.settings()), call),
                        result -> forward.send(encode(result, version)));
            }
            case DELETE_TOPICS -> {
                var request = DeleteTopicsRequest.read(in, version);
                mutate(
                        forward,
                        DeleteTopicsApi.mutation(request, version),
                        DeleteTopicsApi.call(request, version, shard.wallClockMs()));
            }
            case CREATE_PARTITIONS -> {
                var request = CreatePartitionsRequest.read(in, version);
                mutate(forward, CreatePartitionsApi.mutation(request), CreatePartitionsApi.call(request));
            }
            case ALTER_CONFIGS ->
                runIfAllowed(
                        forward, verdicts -> AlterConfigsApi.call(AlterConfigsRequest.read(in, version), verdicts));
            case INCREMENTAL_ALTER_CONFIGS ->
                runIfAllowed(
                        forward,
                        verdicts -> IncrementalAlterConfigsApi.call(
                                IncrementalAlterConfigsRequest.read(in, version), verdicts));
            case ALTER_PARTITION_REASSIGNMENTS ->
                run(forward, AlterPartitionReassignmentsApi.call(AlterPartitionReassignmentsRequest.read(in, version)));
            case ASSIGN_REPLICAS_TO_DIRS ->
                run(forward, AssignReplicasToDirsApi.call(AssignReplicasToDirsRequest.read(in, version)));
            case UPDATE_FEATURES ->
                run(forward, UpdateFeaturesApi.call(UpdateFeaturesRequest.read(in, version), version));
            case ALTER_CLIENT_QUOTAS ->
                run(forward, AlterClientQuotasApi.call(AlterClientQuotasRequest.read(in, version)));
            case ALTER_USER_SCRAM_CREDENTIALS ->
                run(forward, AlterUserScramCredentialsApi.call(AlterUserScramCredentialsRequest.read(in, version)));
            case CREATE_DELEGATION_TOKEN ->
                run(
                        forward,
                        tokens(forward)
                                .create(
                                        CreateDelegationTokenRequest.read(in, version),
                                        version,
                                        loop.settings().tokenSecret()));
            case RENEW_DELEGATION_TOKEN ->
                run(forward, tokens(forward).renew(RenewDelegationTokenRequest.read(in, version)));
            case EXPIRE_DELEGATION_TOKEN ->
                run(forward, tokens(forward).expire(ExpireDelegationTokenRequest.read(in, version)));
            case UPDATE_MIRRORS -> {
                MirrorCommand command = UpdateMirrorsApi.read(in, version);
                runIfAllowed(forward, verdicts -> UpdateMirrorsApi.call(command, verdicts, shard.wallClockMs()));
            }
            case ALTER_TABLE ->
                run(forward, AlterTableApi.call(AlterTableRequest.read(in, version), shard.wallClockMs()));
            case CREATE_ACLS -> run(forward, AclApis.create(CreateAclsRequest.read(in, version)));
            case DELETE_ACLS -> run(forward, AclApis.delete(DeleteAclsRequest.read(in, version)));
            case ELECT_LEADERS -> run(forward, ElectLeadersApi.call(ElectLeadersRequest.read(in, version)));
            case UNREGISTER_BROKER -> run(forward, UnregisterBrokerApi.call(UnregisterBrokerRequest.read(in, version)));
            case LIST_PARTITION_REASSIGNMENTS -> {
                var request = ListPartitionReassignmentsRequest.read(in, version);
                read(forward, () -> ListReassignmentsApi.response(loop.committed(), request));
            }
            case DESCRIBE_QUORUM ->
                read(forward, () -> DescribeQuorumApi.response(raft.status(), loop.observers(), listenerName, version));
            case UNREGISTER_CONTROLLER -> {
                var request = UnregisterControllerRequest.read(in, version);
                read(forward, () -> UnregisterControllerApi.response(raft.status(), request));
            }
            case ADD_RAFT_VOTER -> {
                AddRaftVoterRequest request = AddRaftVoterRequest.read(in, version);
                changeVoters(forward, done -> voters.add(request, forward.isRetry(), done));
            }
            case UPDATE_RAFT_VOTER -> {
                UpdateRaftVoterRequest request = UpdateRaftVoterRequest.read(in, version);
                shard.execute(() -> voterUpdates.update(request, r -> forward.send(encode(r, version))));
            }
            case REMOVE_RAFT_VOTER -> {
                RemoveRaftVoterRequest request = RemoveRaftVoterRequest.read(in, version);
                changeVoters(forward, done -> voters.remove(request, forward.isRetry(), done));
            }
            case null, default ->
                forward.send(
                        failed(ErrorCode.UNSUPPORTED_VERSION, "The controller does not handle " + api + " requests."));
        }
    }

    /** Handles a broker's report on a deleted topic. It is idempotent, and its response has no body. */
    private void recordReport(ForwardRequest request, Consumer<ForwardResponse> respond) {
        DeletedTopicReport report;
        try {
            report = DeletedTopicReport.parseFrom(request.getBody());
        } catch (InvalidProtocolBufferException e) {
            respond.accept(failed(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage())));
            return;
        }
        shard.execute(() -> loop.submit(
                ControllerState.Command.of(context -> DeletedTopicReports.decide(context, report)),
                result -> respond.accept(
                        switch (result) {
                            case CommandResult.Done<ApiError>(ApiError error) ->
                                failed(error.code(), Objects.requireNonNullElse(error.messageOrNull(), ""));
                            case CommandResult.NotLeader<ApiError>(int leader, int term) -> notController(leader, term);
                            case CommandResult.Busy<ApiError>() -> notController(controllers.retryLater());
                            case CommandResult.Failed<ApiError>(String message) ->
                                failed(ErrorCode.UNKNOWN_SERVER_ERROR, message);
                        })));
    }

    private DelegationTokenApis tokens(InFlightForward forward) {
        return new DelegationTokenApis(forward.request.getPrincipal(), shard.wallClockMs());
    }

    private <R> void run(InFlightForward forward, Call<R> call) {
        shard.execute(() -> submit(forward, call));
    }

    /** Runs a config change, subject to the AlterConfigPolicy. */
    private <R> void runIfAllowed(InFlightForward forward, Function<PolicyVerdicts, Call<R>> callWith) {
        policies.check(
                forward.request,
                callWith,
                call -> run(forward, call),
                result -> forward.send(encode(result, forward.version())));
    }

    /** Runs a topic change, subject to the client's mutation quota. */
    private <R> void mutate(InFlightForward forward, MutationQuota.Mutation mutation, Call<R> call) {
        shard.execute(() -> {
            if (!loop.active()
                    || (forward.isRetry()
                            && loop.deduplicator()
                                    .mayHaveExecuted(forward.attempt().id()))) {
                submit(forward, call);
                return;
            }
            int pendingThrottleMs = quota.record(forward.request, 0);
            if (pendingThrottleMs > 0 && forward.version() >= mutation.strictSince()) {
                forward.send(encode(mutation.rejection().get().throttled(pendingThrottleMs), forward.version()));
                return;
            }
            int throttleMs = quota.record(forward.request, mutation.partitions().applyAsInt(loop.committed()));
            submit(forward, throttleMs == 0 ? call : call.throttled(throttleMs));
        });
    }

    private <R> void submit(InFlightForward forward, Call<R> call) {
        Consumer<CommandResult<R>> first =
                result -> loop.whenPropagated(() -> forward.send(encode(result.map(call.encode()), forward.version())));
        Command<R> command =
                (state, now, next) -> call.command().decide(state, now, next).requestedBy(forward.cause());
        if (forward.hasRequestId()) {
            loop.submitIdempotent(
                    forward.attempt(),
                    command,
                    reply -> bytes(call.encodeForCache().apply(reply), forward.version()),
                    first,
                    duplicate ->
                            loop.whenPropagated(() -> respondFromCache(forward, duplicate, call.restoreFromCache())));
        } else {
            loop.submit(command, first);
        }
    }

    /** Runs a voter change. Voters are not metadata, so the response is cached on this node only. */
    private void changeVoters(InFlightForward forward, Consumer<Consumer<RaftVoterApis.VoterChangeResult>> work) {
        shard.execute(() -> {
            boolean deduplicated = forward.hasRequestId() && loop.active();
            if (deduplicated
                    && !loop.deduplicator()
                            .isFirstAttempt(
                                    forward.attempt(),
                                    duplicate -> respondFromCache(forward, duplicate, UnaryOperator.identity()))) {
                return;
            }
            Runnable endAttribution = loop.events().attributeVoterChanges(forward.cause());
            work.accept(result -> {
                endAttribution.run();
                CommandResult<Response> outcome = switch (result) {
                    case RaftVoterApis.VoterChangeResult.Reply(Response response) -> new CommandResult.Done<>(response);
                    case RaftVoterApis.VoterChangeResult.NotLeader(int leader, int term) ->
                        new CommandResult.NotLeader<>(leader, term);
                };
                forward.send(encode(outcome, forward.version()));
                if (deduplicated) {
                    loop.deduplicator().complete(forward.attempt().id(), outcome.map(r -> bytes(r, forward.version())));
                }
            });
        });
    }

    /** Sends the first attempt's response again. */
    private void respondFromCache(
            InFlightForward forward, CommandResult<ByteString> result, UnaryOperator<Response> restoreFromCache) {
        forward.send(encode(result.map(cached -> restoreFromCache.apply(forward.response(cached))), forward.version()));
    }

    /** Serves a read-only request from the active controller's state. */
    private void read(InFlightForward forward, Supplier<Response> response) {
        shard.execute(() -> forward.send(
                loop.active()
                        ? encode(response.get(), forward.version())
                        : notController(loop.leaderId(), loop.leaderTerm())));
    }

    private ForwardResponse encode(CommandResult<Response> result, short version) {
        return switch (result) {
            case CommandResult.Done<Response>(Response response) -> encode(response, version);
            case CommandResult.NotLeader<Response>(int leader, int term) -> notController(leader, term);
            case CommandResult.Busy<Response>() -> notController(controllers.retryLater());
            case CommandResult.Failed<Response>(String message) -> failed(ErrorCode.UNKNOWN_SERVER_ERROR, message);
        };
    }

    private ForwardResponse notController(int leader, int term) {
        return notController(controllers.notController(leader, term));
    }

    private static ForwardResponse notController(NotController result) {
        return ForwardResponse.newBuilder()
                .setNotController(result)
                .setErrorCode(ErrorCode.NOT_CONTROLLER.code())
                .build();
    }

    private ForwardResponse encode(Response response, short version) {
        return encode(response, version, loop.committed().offset());
    }

    static ForwardResponse encode(Response response, short version, long metadataOffset) {
        ByteString body;
        try {
            body = bytes(response, version);
        } catch (UnsupportedVersionException e) {
            return failed(ErrorCode.UNSUPPORTED_VERSION, String.valueOf(e.getMessage())).toBuilder()
                    .setMetadataOffset(metadataOffset)
                    .build();
        }
        if (body.size() > ControlTarget.ANSWER_BYTES_MAX) {
            // The broker could not receive it, and would keep retrying.
            return failed(
                    ErrorCode.INVALID_REQUEST,
                    ("The request was executed, but its response of %d bytes is too large: check the"
                                    + " current state, and send smaller requests.")
                            .formatted(body.size()));
        }
        return ForwardResponse.newBuilder()
                .setBody(body)
                .setMetadataOffset(metadataOffset)
                .build();
    }

    private static ByteString bytes(Response response, short version) {
        ByteBuffer body = ByteBuffer.allocate(response.size(version));
        response.write(new WireWriter(body), version);
        return UnsafeByteOperations.unsafeWrap(body.flip());
    }

    private static ForwardResponse failed(ErrorCode code, String message) {
        return ForwardResponse.newBuilder()
                .setErrorCode(code.code())
                .setErrorMessage(message)
                .build();
    }
}
