package io.odradek.broker.fetch;

import io.odradek.broker.convert.LegacyErrorCodes;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.replica.request.PartitionReadResult;
import io.odradek.broker.replica.rules.EpochEnd;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.owner.TopicOwners;
import io.odradek.log.partition.LogSlice;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.Limits;
import io.odradek.wire.codec.RecordData;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.FetchResponse.FetchableTopicResponse;
import io.odradek.wire.message.FetchResponse.PartitionData;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the response to one fetch request, partition by partition. */
final class FetchResponseBuilder {
    private static final Logger LOG = LoggerFactory.getLogger(FetchResponseBuilder.class);
    private static final RecordData NO_RECORDS = new ByteRecords(Limits.EMPTY);
    private static final short LEADER_HINT_VERSION = 12;
    private static final short ENDPOINT_HINT_VERSION = 16;

    /** Records that must be read from disk and CRC-checked before they are sent. */
    private record ColdRecords(FetchSessionPartition partition, SliceRecords records) {}

    private final PendingFetch call;
    private final FetchSessionCache sessions;
    private final ClusterImage image;
    private final SequencedMap<FetchSessionPartition, PartitionData> entries = new LinkedHashMap<>();
    private final List<ColdRecords> coldRecords = new ArrayList<>(0);
    private final Map<Integer, FetchResponse.NodeEndpoint> endpoints = new LinkedHashMap<>();
    private int recordBytes;
    private boolean receiptRequested;

    FetchResponseBuilder(PendingFetch call, FetchSessionCache sessions) {
        this.call = call;
        this.sessions = sessions;
        this.image = sessions.image();
    }

    void records(FetchSessionPartition partition, PartitionReadResult read, LogSlice slice) {
        if (sessions.trace().isActive()
                && call.follower() < 0
                && !call.request().probe()) {
            sessions.trace().onRecords(call.context(), partition, slice.firstOffset());
        }
        recordBytes += slice.sizeInBytes();
        SliceRecords records = new SliceRecords(slice);
        if (read.cold() || call.request().probe()) {
            coldRecords.add(new ColdRecords(partition, records));
        }
        PartitionData.Builder data = offsets(partition, ErrorCode.NONE)
                .records(records)
                .producerHistoryEndOffset(read.forFollower().producerHistoryEndOffset());
        if (!read.forConsumer().aborted().isEmpty()) {
            data.abortedTransactions(read.forConsumer().aborted().stream()
                    .map(t -> new FetchResponse.AbortedTransaction(t.producerId(), t.firstOffset()))
                    .toList());
        }
        add(partition, data);
    }

    int recordBytes() {
        return recordBytes;
    }

    /** Asks the follower to confirm this response at once. */
    void requestReceipt() {
        receiptRequested = true;
    }

    /** Adds a partition with only its log start offset, last stable offset and high watermark. */
    void offsets(FetchSessionPartition partition) {
        if (!entries.containsKey(partition)) {
            add(partition, offsets(partition, ErrorCode.NONE));
        }
    }

    /** Includes the partition, and moves it behind the others. */
    void listNext(FetchSessionPartition partition) {
        offsets(partition);
        entries.putLast(partition, Objects.requireNonNull(entries.get(partition)));
    }

    /**
     * Adds a result that the client must act on immediately: an error, a diverging epoch or a preferred read replica.
     */
    void addImmediateResult(FetchSessionPartition partition, PartitionReadResult read) {
        ErrorCode error = LegacyErrorCodes.fetch(call.context().apiVersion(), read.error());
        PartitionData.Builder data = withOwnOffset(
                        offsets(partition, error),
                        read.forConsumer().lastStableOffset(),
                        read.forFollower().compactedOffset())
                .highWatermark(read.highWatermark())
                .logStartOffset(read.logStartOffset())
                .preferredReadReplica(read.forConsumer().preferredReplica());
        @Nullable EpochEnd diverging = read.diverging();
        if (diverging != null) {
            data.divergingEpoch(new FetchResponse.EpochEndOffset(diverging.epoch(), diverging.endOffset()));
        }
        if (call.context().apiVersion() >= LEADER_HINT_VERSION
                && (read.error() == ErrorCode.NOT_LEADER_OR_FOLLOWER || read.error() == ErrorCode.FENCED_LEADER_EPOCH)
                && !isRedirected(partition)) {
            data.currentLeader(new FetchResponse.LeaderIdAndEpoch(read.leader(), read.leaderEpoch()));
            endpoint(read.leader());
        }
        add(partition, data);
    }

    /** Without a leader hint, a consumer requests metadata, which sends it to the topic's new owner. */
    private boolean isRedirected(FetchSessionPartition partition) {
        return call.follower() < 0
                && new TopicOwners(image)
                        .redirects(partition.topicId(), sessions.shard().wallClockMs());
    }

    private void endpoint(int leader) {
        @Nullable BrokerImage broker = image.brokers().get(leader);
        if (broker != null && call.context().apiVersion() >= ENDPOINT_HINT_VERSION) {
            broker.endpoint(call.context().listener())
                    .ifPresent(endpoint -> endpoints.put(
                            leader,
                            new FetchResponse.NodeEndpoint(
                                    leader,
                                    endpoint.host(),
                                    endpoint.port(),
                                    broker.rack().isEmpty() ? null : broker.rack())));
        }
    }

    private PartitionData.Builder offsets(FetchSessionPartition partition, ErrorCode error) {
        return withOwnOffset(PartitionData.builder(), partition.lastStableOffset(), partition.compactedOffset())
                .partitionIndex(partition.partition())
                .errorCode(error.code())
                .highWatermark(partition.highWatermark())
                .logStartOffset(partition.logStartOffset())
                .abortedTransactions(call.readsCommitted() ? List.of() : null)
                .preferredReadReplica(-1)
                .records(NO_RECORDS);
    }

    /** Adds the one that this kind of client needs. */
    private PartitionData.Builder withOwnOffset(PartitionData.Builder data, long lastStable, long compacted) {
        return call.follower() < 0 ? data.lastStableOffset(lastStable) : data.cleanedByAllOffset(compacted);
    }

    private void add(FetchSessionPartition partition, PartitionData.Builder data) {
        entries.put(partition, data.build());
    }

    /**
     * Sends the response, down-converted for an old client. An I/O thread first reads and verifies records that must
     * come from disk, so that no event loop blocks.
     */
    void reply() {
        Map<Executor, List<ColdRecords>> byDirectory = new LinkedHashMap<>();
        for (ColdRecords cold : coldRecords) {
            byDirectory
                    .computeIfAbsent(sessions.io().of(cold.records.path()), _ -> new ArrayList<>())
                    .add(cold);
        }
        verifyAndReply(byDirectory.values().iterator());
    }

    private void convertAndReply() {
        RequestContext client = call.context();
        List<String> source = List.of(
                client.clientHost(),
                client.clientId(),
                entries.firstEntry().getKey().topic());
        // A hash, because a client id can take 32 KiB.
        sessions.conversions().run(source.hashCode(), () -> {
            try {
                FetchDownConverter.convert(entries, call, sessions);
            } finally {
                call.responder().reply(build());
            }
        });
    }

    private void verifyAndReply(Iterator<List<ColdRecords>> directories) {
        if (!directories.hasNext()) {
            if (call.needsDownConversion()
                    && entries.values().stream().anyMatch(data -> data.records() instanceof SliceRecords)) {
                convertAndReply();
            } else {
                call.responder().reply(build());
            }
            return;
        }
        List<ColdRecords> cold = directories.next();
        List<SliceRecords> slices = cold.stream().map(ColdRecords::records).toList();
        @Nullable Path path = slices.getFirst().path();
        Runnable verify = () -> slices.forEach(records -> records.verify(call.hidesResets()));
        Consumer<Boolean> onEnd = verified -> {
            cold.forEach(verified ? this::onVerified : this::failWithStorageError);
            verifyAndReply(directories);
        };
        if (call.follower() >= 0) {
            sessions.io().run(sessions.shard(), path, verify, () -> onEnd.accept(true));
        } else {
            sessions.io()
                    .runUnlessHung(sessions.shard(), path, verify, onEnd, () -> slices.forEach(SliceRecords::drop));
        }
    }

    /**
     * A consumer can be sent the valid prefix of a corrupt slice. A follower cannot: its stream position is already
     * past the whole slice.
     */
    private void onVerified(ColdRecords entry) {
        long first = entry.records.firstOffset();
        try {
            if (entry.records.wasValid()) {
                return;
            }
            sessions.reportCorruption(entry.partition, first);
            if (call.follower() < 0 && entry.records.sizeInBytes() > 0) {
                return;
            }
        } catch (IOException e) {
            LOG.warn("Failed to read partition {} at offset {}.", entry.partition, first, e);
            sessions.reportReadFailure(entry.partition, e);
        }
        entry.records.drop();
        failWithStorageError(entry);
    }

    private void failWithStorageError(ColdRecords entry) {
        ErrorCode error = LegacyErrorCodes.fetch(call.context().apiVersion(), ErrorCode.KAFKA_STORAGE_ERROR);
        entries.computeIfPresent(
                entry.partition,
                (_, data) -> data.toBuilder()
                        .errorCode(error.code())
                        .records(NO_RECORDS)
                        .build());
    }

    private FetchResponse build() {
        List<FetchableTopicResponse> responses = new ArrayList<>();
        @Nullable FetchSessionPartition previous = null;
        List<PartitionData> adjacent = List.of();
        for (Map.Entry<FetchSessionPartition, PartitionData> entry : entries.entrySet()) {
            FetchSessionPartition next = entry.getKey();
            if (previous == null
                    || !previous.topicId().equals(next.topicId())
                    || !previous.topic().equals(next.topic())) {
                adjacent = new ArrayList<>();
                responses.add(new FetchableTopicResponse(next.topic(), next.topicId(), adjacent));
            }
            adjacent.add(entry.getValue());
            previous = next;
        }
        return new FetchResponse(
                0, (short) 0, call.sessionId(), responses, List.copyOf(endpoints.values()), receiptRequested);
    }
}
