package io.odradek.broker.share;

import io.odradek.broker.coordinator.share.DeliveryStatus;
import io.odradek.broker.coordinator.share.OffsetSpan;
import io.odradek.broker.coordinator.share.ShareCoordinator;
import io.odradek.broker.coordinator.share.ShareCoordinator.Outcome;
import io.odradek.broker.coordinator.share.SharePartitionKey;
import io.odradek.broker.coordinator.share.ShareState;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.peer.BrokerCaller;
import io.odradek.controller.image.CoordinatorTopics;
import io.odradek.controller.image.PartitionImage;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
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
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends share state requests to the share coordinators, local or remote, as Apache Kafka's brokers do. It does not
 * retry; a lost response is reported as COORDINATOR_NOT_AVAILABLE. Confined to its event loop.
 */
public final class ShareStateClient {
    private final BrokerCaller calls;
    private final MetadataView metadata;
    private final ShareTopicCreation topics;

    ShareStateClient(BrokerCaller calls, MetadataView metadata, ShareTopicCreation topics) {
        this.calls = calls;
        this.metadata = metadata;
        this.topics = topics;
    }

    /** Asks a follower of the partition to keep a standby of the share partition. */
    void callStandby(int follower, SharePartitionKey key, int leaderEpoch) {
        calls.call(follower, readRequest(key, leaderEpoch, ShareCoordinator.NO_VERSION, true), (short) 0, _ -> {});
    }

    private static Request readRequest(SharePartitionKey key, int leaderEpoch, long knownVersion, boolean standBy) {
        var partition = new ReadShareGroupStateRequest.PartitionData(key.partition(), leaderEpoch, knownVersion);
        var topic = new ReadShareGroupStateRequest.ReadStateData(key.topicId(), List.of(partition));
        return new ReadShareGroupStateRequest(key.groupId(), List.of(topic), standBy);
    }

    /** See {@link ShareCoordinator#read}. */
    void read(SharePartitionKey key, int leaderEpoch, long knownVersion, Consumer<Outcome> then) {
        send(key, readRequest(key, leaderEpoch, knownVersion, false), 0, response -> {
            if (!(response instanceof ReadShareGroupStateResponse typed)) {
                then.accept(Outcome.failed(ErrorCode.COORDINATOR_NOT_AVAILABLE));
                return;
            }
            var found = typed.results().getFirst().partitions().getFirst();
            List<OffsetSpan<DeliveryStatus>> records = found.stateBatches().stream()
                    .map(b ->
                            DeliveryStatus.span(b.firstOffset(), b.lastOffset(), b.deliveryState(), b.deliveryCount()))
                    .toList();
            then.accept(new Outcome(
                    ErrorCode.forCode(found.errorCode()),
                    new ShareState(found.stateEpoch(), leaderEpoch, found.startOffset(), records),
                    found.mark()));
        });
    }

    void write(SharePartitionKey key, ShareState changes, Consumer<ErrorCode> then) {
        var partition = new WriteShareGroupStateRequest.PartitionData(
                key.partition(),
                changes.stateEpoch(),
                changes.leaderEpoch(),
                changes.startOffset(),
                -1,
                DeliveryStatus.batches(changes.records(), WriteShareGroupStateRequest.StateBatch::new));
        var topic = new WriteShareGroupStateRequest.WriteStateData(key.topicId(), List.of(partition));
        send(
                key,
                new WriteShareGroupStateRequest(key.groupId(), List.of(topic)),
                1,
                response -> then.accept(
                        response instanceof WriteShareGroupStateResponse typed
                                ? ErrorCode.forCode(typed.results()
                                        .getFirst()
                                        .partitions()
                                        .getFirst()
                                        .errorCode())
                                : ErrorCode.COORDINATOR_NOT_AVAILABLE));
    }

    /** Resets the group to {@code startOffset}. */
    public void initialize(SharePartitionKey key, long startOffset, Consumer<ErrorCode> then) {
        initialize(key, -1, startOffset, then);
    }

    /** Sets the start offset unless the share partition already has state; both count as success. */
    public void initializeIfAbsent(SharePartitionKey key, long startOffset, Consumer<ErrorCode> then) {
        initialize(
                key,
                ShareCoordinator.IF_ABSENT,
                startOffset,
                error -> then.accept(error == ErrorCode.FENCED_STATE_EPOCH ? ErrorCode.NONE : error));
    }

    private void initialize(SharePartitionKey key, int stateEpoch, long startOffset, Consumer<ErrorCode> then) {
        var partition = new InitializeShareGroupStateRequest.PartitionData(key.partition(), stateEpoch, startOffset);
        var topic = new InitializeShareGroupStateRequest.InitializeStateData(key.topicId(), List.of(partition));
        send(
                key,
                new InitializeShareGroupStateRequest(key.groupId(), List.of(topic)),
                0,
                response -> then.accept(
                        response instanceof InitializeShareGroupStateResponse typed
                                ? ErrorCode.forCode(typed.results()
                                        .getFirst()
                                        .partitions()
                                        .getFirst()
                                        .errorCode())
                                : ErrorCode.COORDINATOR_NOT_AVAILABLE));
    }

    public void delete(SharePartitionKey key, Consumer<ErrorCode> then) {
        if (isStateTopicMissing()) {
            then.accept(ErrorCode.NONE);
            return;
        }
        var partition = new DeleteShareGroupStateRequest.PartitionData(key.partition());
        var topic = new DeleteShareGroupStateRequest.DeleteStateData(key.topicId(), List.of(partition));
        send(
                key,
                new DeleteShareGroupStateRequest(key.groupId(), List.of(topic)),
                0,
                response -> then.accept(
                        response instanceof DeleteShareGroupStateResponse typed
                                ? ErrorCode.forCode(typed.results()
                                        .getFirst()
                                        .partitions()
                                        .getFirst()
                                        .errorCode())
                                : ErrorCode.COORDINATOR_NOT_AVAILABLE));
    }

    /**
     * The progress of a share partition.
     *
     * @param startOffset -1 if uninitialized
     * @param done the number of finished records from the start offset on
     */
    public record Summary(ErrorCode error, long startOffset, int leaderEpoch, int done) {
        public static Summary without(ErrorCode error) {
            return new Summary(error, ShareState.UNINITIALIZED, 0, -1);
        }
    }

    public void summary(SharePartitionKey key, Consumer<Summary> then) {
        if (isStateTopicMissing()) {
            then.accept(Summary.without(ErrorCode.NONE));
            return;
        }
        var partition = new ReadShareGroupStateSummaryRequest.PartitionData(key.partition(), -1);
        var topic = new ReadShareGroupStateSummaryRequest.ReadStateSummaryData(key.topicId(), List.of(partition));
        send(key, new ReadShareGroupStateSummaryRequest(key.groupId(), List.of(topic)), 1, response -> {
            if (response instanceof ReadShareGroupStateSummaryResponse typed) {
                var found = typed.results().getFirst().partitions().getFirst();
                then.accept(new Summary(
                        ErrorCode.forCode(found.errorCode()),
                        found.startOffset(),
                        found.leaderEpoch(),
                        found.deliveryCompleteCount()));
            } else {
                then.accept(Summary.without(ErrorCode.COORDINATOR_NOT_AVAILABLE));
            }
        });
    }

    private boolean isStateTopicMissing() {
        return metadata.current().topic(CoordinatorTopics.SHARES).isEmpty();
    }

    private void send(SharePartitionKey key, Request request, int version, Consumer<@Nullable Response> then) {
        Optional<PartitionImage> coordinator =
                CoordinatorTopics.partitionFor(metadata.current(), CoordinatorTopics.SHARES, key.coordinatorId());
        if (coordinator.isEmpty()) {
            topics.createStateTopic();
        }
        calls.call(coordinator.map(PartitionImage::leader).orElse(-1), request, (short) version, then);
    }
}
