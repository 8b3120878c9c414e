package io.odradek.controller.server;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.odradek.controller.image.Uuids;
import io.odradek.controller.runtime.Answer;
import io.odradek.controller.runtime.Asked;
import io.odradek.controller.runtime.ControllerLoop;
import io.odradek.controller.runtime.ForwardAuthorizer;
import io.odradek.controller.runtime.ForwardChecks;
import io.odradek.controller.state.ControllerState.Command;
import io.odradek.controller.state.PolicyVerdicts;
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
import io.odradek.wire.frame.Frames;
import io.odradek.wire.message.AddRaftVoterRequest;
import io.odradek.wire.message.AlterClientQuotasRequest;
import io.odradek.wire.message.AlterConfigsRequest;
import io.odradek.wire.message.AlterPartitionReassignmentsRequest;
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
 * Kafka admin requests that brokers pass on, decoded and answered in the client's version.
 * Thread-safe: decodes on the caller's thread, decides on the controller's shard.
 */
final class Forwarding {
    private final Shard shard;
    private final ControllerLoop loop;
    private final ControllerAddresses controllers;
    private final Raft raft;
    private final String listenerName;
    private final MutationQuota quota;
    private final PolicyGate policies;
    private final @Nullable ForwardAuthorizer authorizer;
    private final RaftVoterApis voters;
    private final UpdateRaftVoterApi voterUpdates;

    /**
     * A command and how to tell the client what became of it.
     *
     * @param kept what is remembered of the response, for whoever asks again
     * @param whole makes it complete again
     */
    record Call<R>(
            Command<R> command,
            Function<R, Response> encode,
            Function<R, Response> kept,
            UnaryOperator<Response> whole) {

        Call(Command<R> command, Function<R, Response> encode) {
            this(command, encode, encode, UnaryOperator.identity());
        }

        /** The same, after which the client has to wait. */
        Call<R> throttled(int milliseconds) {
            return new Call<>(command, encode.andThen(response -> response.throttled(milliseconds)), kept, whole);
        }
    }

    /** A request, and whoever awaits its answer. */
    private record Asking(ForwardRequest request, Consumer<ForwardResponse> respond) {
        short version() {
            return (short) request.getApiVersion();
        }

        /** Older brokers do not say which request it is: then each asking is another. */
        boolean isKnown() {
            return request.hasRequestId();
        }

        boolean again() {
            return request.getAgain();
        }

        Asked asked() {
            return new Asked(Uuids.fromProto(request.getRequestId()), again());
        }

        Response response(ByteString body) {
            return Frames.readResponseBody(
                    new WireReader(body.asReadOnlyByteBuffer()),
                    Objects.requireNonNull(ApiKey.forId(request.getApiKey())),
                    version());
        }

        void answer(ForwardResponse response) {
            respond.accept(response);
        }
    }

    /**
     * @param listenerName of the controllers, as clients are shown it
     */
    Forwarding(Shard shard, ControllerLoop loop, ControllerAddresses controllers, Raft raft, String listenerName) {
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

    void handle(ForwardRequest request, Consumer<ForwardResponse> respond) {
        @Nullable ForwardAuthorizer guard = authorizer;
        if (guard == null) {
            execute(request, respond);
            return;
        }
        shard.execute(() -> {
            // Only the active controller of a cluster that has begun has all the ACLs.
            if (!loop.active()) {
                respond.accept(notController(loop.leaderId(), loop.leaderTerm()));
            } else if (loop.committed().clusterId().isEmpty()) {
                respond.accept(notController(controllers.later()));
            } else {
                guard.authorize(request, this::execute, respond);
            }
        });
    }

    private void execute(ForwardRequest request, Consumer<ForwardResponse> respond) {
        short version = (short) request.getApiVersion();
        WireReader in = new WireReader(request.getBody().asReadOnlyByteBuffer());
        try {
            dispatch(new Asking(request, respond), ApiKey.forId(request.getApiKey()), version, in);
        } catch (MalformedMessageException e) {
            respond.accept(failed(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage())));
        } catch (UnsupportedVersionException e) {
            respond.accept(failed(ErrorCode.UNSUPPORTED_VERSION, String.valueOf(e.getMessage())));
        }
    }

    private void dispatch(Asking asking, @Nullable ApiKey api, short version, WireReader in) {
        switch (api) {
            case CREATE_TOPICS -> {
                var request = CreateTopicsRequest.read(in, version);
                policies.check(
                        asking.request,
                        verdicts -> CreateTopicsApi.call(request, loop, verdicts),
                        call -> mutate(asking, CreateTopicsApi.mutation(request, loop.settings()), call),
                        answer -> asking.answer(encode(answer, version)));
            }
            case DELETE_TOPICS -> {
                var request = DeleteTopicsRequest.read(in, version);
                mutate(asking, DeleteTopicsApi.mutation(request, version), DeleteTopicsApi.call(request, version));
            }
            case CREATE_PARTITIONS -> {
                var request = CreatePartitionsRequest.read(in, version);
                mutate(asking, CreatePartitionsApi.mutation(request), CreatePartitionsApi.call(request));
            }
            case ALTER_CONFIGS ->
                runIfAllowed(asking, verdicts -> AlterConfigsApi.call(AlterConfigsRequest.read(in, version), verdicts));
            case INCREMENTAL_ALTER_CONFIGS ->
                runIfAllowed(
                        asking,
                        verdicts -> IncrementalAlterConfigsApi.call(
                                IncrementalAlterConfigsRequest.read(in, version), verdicts));
            case ALTER_PARTITION_REASSIGNMENTS ->
                run(asking, AlterPartitionReassignmentsApi.call(AlterPartitionReassignmentsRequest.read(in, version)));
            case ASSIGN_REPLICAS_TO_DIRS ->
                run(asking, AssignReplicasToDirsApi.call(AssignReplicasToDirsRequest.read(in, version)));
            case UPDATE_FEATURES ->
                run(asking, UpdateFeaturesApi.call(UpdateFeaturesRequest.read(in, version), version));
            case ALTER_CLIENT_QUOTAS ->
                run(asking, AlterClientQuotasApi.call(AlterClientQuotasRequest.read(in, version)));
            case ALTER_USER_SCRAM_CREDENTIALS ->
                run(asking, AlterUserScramCredentialsApi.call(AlterUserScramCredentialsRequest.read(in, version)));
            case CREATE_DELEGATION_TOKEN ->
                run(
                        asking,
                        tokens(asking)
                                .create(
                                        CreateDelegationTokenRequest.read(in, version),
                                        version,
                                        loop.settings().tokenSecret()));
            case RENEW_DELEGATION_TOKEN ->
                run(asking, tokens(asking).renew(RenewDelegationTokenRequest.read(in, version)));
            case EXPIRE_DELEGATION_TOKEN ->
                run(asking, tokens(asking).expire(ExpireDelegationTokenRequest.read(in, version)));
            case CREATE_ACLS -> run(asking, AclApis.create(CreateAclsRequest.read(in, version)));
            case DELETE_ACLS -> run(asking, AclApis.delete(DeleteAclsRequest.read(in, version)));
            case ELECT_LEADERS -> run(asking, ElectLeadersApi.call(ElectLeadersRequest.read(in, version)));
            case UNREGISTER_BROKER -> run(asking, UnregisterBrokerApi.call(UnregisterBrokerRequest.read(in, version)));
            case LIST_PARTITION_REASSIGNMENTS -> {
                var request = ListPartitionReassignmentsRequest.read(in, version);
                read(asking, () -> ListReassignmentsApi.response(loop.committed(), request));
            }
            case DESCRIBE_QUORUM ->
                read(asking, () -> DescribeQuorumApi.response(raft.status(), loop.observers(), listenerName, version));
            case UNREGISTER_CONTROLLER -> {
                var request = UnregisterControllerRequest.read(in, version);
                read(asking, () -> UnregisterControllerApi.response(raft.status(), request));
            }
            case ADD_RAFT_VOTER -> {
                AddRaftVoterRequest request = AddRaftVoterRequest.read(in, version);
                change(asking, done -> voters.add(request, asking.again(), done));
            }
            case UPDATE_RAFT_VOTER -> {
                UpdateRaftVoterRequest request = UpdateRaftVoterRequest.read(in, version);
                shard.execute(() -> voterUpdates.update(request, r -> asking.answer(encode(r, version))));
            }
            case REMOVE_RAFT_VOTER -> {
                RemoveRaftVoterRequest request = RemoveRaftVoterRequest.read(in, version);
                change(asking, done -> voters.remove(request, asking.again(), done));
            }
            case null, default ->
                asking.answer(
                        failed(ErrorCode.UNSUPPORTED_VERSION, "The controller does not handle " + api + " requests."));
        }
    }

    private DelegationTokenApis tokens(Asking asking) {
        return new DelegationTokenApis(asking.request.getPrincipal(), shard.wallClockMs());
    }

    private <R> void run(Asking asking, Call<R> call) {
        shard.execute(() -> submit(asking, call));
    }

    /** A change of configs, subject to the policy. */
    private <R> void runIfAllowed(Asking asking, Function<PolicyVerdicts, Call<R>> callWith) {
        policies.check(
                asking.request,
                callWith,
                call -> run(asking, call),
                answer -> asking.answer(encode(answer, asking.version())));
    }

    /** A change of topics, unless the client made too many. */
    private <R> void mutate(Asking asking, MutationQuota.Mutation mutation, Call<R> call) {
        shard.execute(() -> {
            if (!loop.active() || asking.again()) {
                submit(asking, call);
                return;
            }
            int owed = quota.take(asking.request, 0);
            if (owed > 0 && asking.version() >= mutation.strictSince()) {
                asking.answer(encode(mutation.refusal().get().throttled(owed), asking.version()));
                return;
            }
            int wait = quota.take(asking.request, mutation.partitions().applyAsInt(loop.committed()));
            submit(asking, wait == 0 ? call : call.throttled(wait));
        });
    }

    private <R> void submit(Asking asking, Call<R> call) {
        Consumer<Answer<R>> first =
                answer -> loop.whenKnown(() -> asking.answer(encode(answer.map(call.encode()), asking.version())));
        if (asking.isKnown()) {
            loop.submitOnce(
                    asking.asked(),
                    call.command(),
                    reply -> bytes(call.kept().apply(reply), asking.version()),
                    first,
                    again -> loop.whenKnown(() -> repeat(asking, again, call.whole())));
        } else {
            loop.submit(call.command(), first);
        }
    }

    /** A change of the voters, which are not metadata: what came of it, this node alone knows. */
    private void change(Asking asking, Consumer<Consumer<RaftVoterApis.Answer>> work) {
        shard.execute(() -> {
            boolean known = asking.isKnown() && loop.active();
            if (known
                    && !loop.once().isFirst(asking.asked(), again -> repeat(asking, again, UnaryOperator.identity()))) {
                return;
            }
            work.accept(answer -> {
                Answer<Response> outcome = switch (answer) {
                    case RaftVoterApis.Answer.Reply(Response response) -> new Answer.Done<>(response);
                    case RaftVoterApis.Answer.NotLeader(int leader, int term) -> new Answer.NotLeader<>(leader, term);
                };
                asking.answer(encode(outcome, asking.version()));
                if (known) {
                    loop.once().ended(asking.asked().id(), outcome.map(r -> bytes(r, asking.version())));
                }
            });
        });
    }

    /** Tells what was told before. */
    private void repeat(Asking asking, Answer<ByteString> answer, UnaryOperator<Response> whole) {
        asking.answer(encode(answer.map(kept -> whole.apply(asking.response(kept))), asking.version()));
    }

    /** Answers, by the active controller only, from what it knows. */
    private void read(Asking asking, Supplier<Response> answer) {
        shard.execute(() -> asking.answer(
                loop.active()
                        ? encode(answer.get(), asking.version())
                        : notController(loop.leaderId(), loop.leaderTerm())));
    }

    private ForwardResponse encode(Answer<Response> answer, short version) {
        return switch (answer) {
            case Answer.Done<Response>(Response response) -> encode(response, version);
            case Answer.NotLeader<Response>(int leader, int term) -> notController(leader, term);
            case Answer.Busy<Response>() -> notController(controllers.later());
            case Answer.Failed<Response>(String message) -> failed(ErrorCode.UNKNOWN_SERVER_ERROR, message);
        };
    }

    private ForwardResponse notController(int leader, int term) {
        return notController(controllers.notController(leader, term));
    }

    private static ForwardResponse notController(NotController answer) {
        return ForwardResponse.newBuilder()
                .setNotController(answer)
                .setErrorCode(ErrorCode.NOT_CONTROLLER.code())
                .build();
    }

    private ForwardResponse encode(Response response, short version) {
        ByteString body;
        try {
            body = bytes(response, version);
        } catch (UnsupportedVersionException e) {
            return failed(ErrorCode.UNSUPPORTED_VERSION, String.valueOf(e.getMessage()));
        }
        if (body.size() > ControlTarget.ANSWER_BYTES_MAX) {
            // The broker could not take it, and would ask again and again.
            return failed(
                    ErrorCode.INVALID_REQUEST,
                    "The request was carried out, but its answer of %d bytes is too large: look what there is now, and ask for less at once."
                            .formatted(body.size()));
        }
        return ForwardResponse.newBuilder()
                .setBody(body)
                .setMetadataOffset(loop.committed().offset())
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
