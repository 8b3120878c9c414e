package io.odradek.broker.api.share;

import io.odradek.broker.api.Gather;
import io.odradek.broker.coordinator.runtime.Access;
import io.odradek.broker.coordinator.runtime.Coordinators;
import io.odradek.broker.coordinator.runtime.Effects;
import io.odradek.broker.coordinator.runtime.Now;
import io.odradek.broker.coordinator.runtime.Step;
import io.odradek.broker.coordinator.share.Delivery;
import io.odradek.broker.coordinator.share.ShareCoordinator;
import io.odradek.broker.coordinator.share.ShareCoordinator.Outcome;
import io.odradek.broker.coordinator.share.ShareKey;
import io.odradek.broker.coordinator.share.ShareState;
import io.odradek.broker.net.Responder;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.DeleteShareGroupStateRequest;
import io.odradek.wire.message.DeleteShareGroupStateResponse;
import io.odradek.wire.message.InitializeShareGroupStateRequest;
import io.odradek.wire.message.InitializeShareGroupStateResponse;
import io.odradek.wire.message.ReadShareGroupStateRequest;
import io.odradek.wire.message.ReadShareGroupStateResponse;
import io.odradek.wire.message.ReadShareGroupStateSummaryRequest;
import io.odradek.wire.message.ReadShareGroupStateSummaryResponse;
import io.odradek.wire.message.WriteShareGroupStateRequest;
import io.odradek.wire.message.WriteShareGroupStateResponse;
import java.util.List;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An API by which brokers ask share coordinators. Each partition of a request goes to its own coordinator, and has a
 * result of its own.
 *
 * @param <T> such a result
 */
record StateApi<Q, T>(
        Access access,
        Function<Q, Stream<Question>> questions,
        BiFunction<ShareKey, Outcome, T> result,
        Function<List<T>, Response> response) {

    interface Decision {
        Outcome of(ShareCoordinator coordinator, ShareKey key, Now now, Effects out);
    }

    record Question(ShareKey key, Decision decision) {
        Question(String group, UUID topic, int partition, Decision decision) {
            this(new ShareKey(group, topic, partition), decision);
        }
    }

    static final StateApi<InitializeShareGroupStateRequest, InitializeShareGroupStateResponse.InitializeStateResult>
            INITIALIZE = new StateApi<>(
                    Access.WRITE,
                    request -> request.topics().stream()
                            .flatMap(topic -> topic.partitions().stream()
                                    .map(p -> new Question(
                                            request.groupId(),
                                            topic.topicId(),
                                            p.partition(),
                                            (it, key, now, out) ->
                                                    it.initialize(key, p.stateEpoch(), p.startOffset(), now, out)))),
                    (key, outcome) -> new InitializeShareGroupStateResponse.InitializeStateResult(
                            key.topicId(),
                            List.of(new InitializeShareGroupStateResponse.PartitionResult(
                                    key.partition(), outcome.error().code(), null))),
                    InitializeShareGroupStateResponse::new);

    static final StateApi<ReadShareGroupStateRequest, ReadShareGroupStateResponse.ReadStateResult> READ =
            new StateApi<>(
                    Access.WRITE,
                    request -> request.topics().stream()
                            .flatMap(topic -> topic.partitions().stream()
                                    .map(p -> new Question(
                                            request.groupId(),
                                            topic.topicId(),
                                            p.partition(),
                                            (it, key, now, out) ->
                                                    it.read(key, p.leaderEpoch(), p.knownMark(), now, out)))),
                    (key, outcome) -> new ReadShareGroupStateResponse.ReadStateResult(
                            key.topicId(),
                            List.of(new ReadShareGroupStateResponse.PartitionResult(
                                    key.partition(),
                                    outcome.error().code(),
                                    null,
                                    outcome.state().stateEpoch(),
                                    outcome.state().startOffset(),
                                    Delivery.batches(
                                            outcome.state().records(), ReadShareGroupStateResponse.StateBatch::new),
                                    outcome.mark()))),
                    ReadShareGroupStateResponse::new);

    static final StateApi<WriteShareGroupStateRequest, WriteShareGroupStateResponse.WriteStateResult> WRITE =
            new StateApi<>(
                    Access.WRITE,
                    request -> request.topics().stream()
                            .flatMap(topic -> topic.partitions().stream()
                                    .map(p -> new Question(
                                            request.groupId(),
                                            topic.topicId(),
                                            p.partition(),
                                            (it, key, _, out) -> it.write(key, changes(p), out)))),
                    (key, outcome) -> new WriteShareGroupStateResponse.WriteStateResult(
                            key.topicId(),
                            List.of(new WriteShareGroupStateResponse.PartitionResult(
                                    key.partition(), outcome.error().code(), null))),
                    WriteShareGroupStateResponse::new);

    static final StateApi<DeleteShareGroupStateRequest, DeleteShareGroupStateResponse.DeleteStateResult> DELETE =
            new StateApi<>(
                    Access.WRITE,
                    request -> request.topics().stream()
                            .flatMap(topic -> topic.partitions().stream()
                                    .map(p -> new Question(
                                            request.groupId(),
                                            topic.topicId(),
                                            p.partition(),
                                            (it, key, _, out) -> it.delete(key, out)))),
                    (key, outcome) -> new DeleteShareGroupStateResponse.DeleteStateResult(
                            key.topicId(),
                            List.of(new DeleteShareGroupStateResponse.PartitionResult(
                                    key.partition(), outcome.error().code(), null))),
                    DeleteShareGroupStateResponse::new);

    static final StateApi<ReadShareGroupStateSummaryRequest, ReadShareGroupStateSummaryResponse.ReadStateSummaryResult>
            SUMMARY = new StateApi<>(
                    Access.READ,
                    request -> request.topics().stream()
                            .flatMap(topic -> topic.partitions().stream()
                                    .map(p -> new Question(
                                            request.groupId(),
                                            topic.topicId(),
                                            p.partition(),
                                            (it, key, _, _) -> it.summary(key)))),
                    (key, outcome) -> new ReadShareGroupStateSummaryResponse.ReadStateSummaryResult(
                            key.topicId(),
                            List.of(new ReadShareGroupStateSummaryResponse.PartitionResult(
                                    key.partition(),
                                    outcome.error().code(),
                                    null,
                                    outcome.state().stateEpoch(),
                                    outcome.state().leaderEpoch(),
                                    outcome.state().startOffset(),
                                    outcome.state().done()))),
                    ReadShareGroupStateSummaryResponse::new);

    private static ShareState changes(WriteShareGroupStateRequest.PartitionData said) {
        return new ShareState(
                said.stateEpoch(),
                said.leaderEpoch(),
                said.startOffset(),
                said.stateBatches().stream()
                        .map(b -> Delivery.span(b.firstOffset(), b.lastOffset(), b.deliveryState(), b.deliveryCount()))
                        .toList());
    }

    void serve(Coordinators<ShareCoordinator> coordinators, Q request, Responder responder) {
        Gather.<Question, T>each(
                questions.apply(request).toList(),
                (question, to) -> {
                    Step<ShareCoordinator, T> step = (coordinator, reply, now, out) -> out.reply(
                            reply,
                            result.apply(question.key, question.decision.of(coordinator, question.key, now, out)));
                    coordinators.ask(question.key.coordinatorId(), access, step, to);
                },
                question -> error -> result.apply(question.key, Outcome.refused(error)),
                results -> responder.reply(response.apply(results)));
    }

    Response refusal(Q request, ErrorCode error, @Nullable String message) {
        return response.apply(questions
                .apply(request)
                .map(question -> result.apply(question.key, Outcome.refused(error)))
                .toList());
    }
}
