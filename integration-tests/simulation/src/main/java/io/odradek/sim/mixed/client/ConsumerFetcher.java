package io.odradek.sim.mixed.client;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.sim.check.ClusterChecker.Violation;
import io.odradek.sim.client.ShareGroupPlan;
import io.odradek.sim.client.SimPartition;
import io.odradek.sim.mixed.model.AccessChecker.Access;
import io.odradek.sim.mixed.model.Feature;
import io.odradek.sim.mixed.model.FetchedRecords;
import io.odradek.sim.mixed.model.MixedCheckers;
import io.odradek.sim.mixed.model.RoundTrip;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.RecordData;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;
import io.odradek.wire.message.ListOffsetsRequest;
import io.odradek.wire.message.ListOffsetsResponse;
import io.odradek.wire.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Fetches a consumer's partitions from one broker, in a fetch session (KIP-227) or without. */
final class ConsumerFetcher {
    private static final int FETCH_VERSION = 13;
    private static final int LIST_OFFSETS_VERSION = 7;
    private static final long EARLIEST = -2;

    private final MixedClient client;
    private final MixedCheckers checkers;
    private final int broker;
    private final Map<PartitionKey, Long> positions;
    private final boolean readCommitted;
    private final boolean usesSession;
    private final boolean looksUpTimes;

    /** The fetch offsets that the broker has. */
    private Map<PartitionKey, Long> requested = Map.of();

    private int sessionId;
    private int sessionEpoch;

    /** @param positions shared with the consumer and its other fetchers */
    ConsumerFetcher(
            MixedClient client,
            MixedCheckers checkers,
            int broker,
            Map<PartitionKey, Long> positions,
            boolean readCommitted,
            MixedPlan plan) {
        this.client = client;
        this.checkers = checkers;
        this.broker = broker;
        this.positions = positions;
        this.readCommitted = readCommitted;
        this.usesSession = plan.has(Feature.FETCH_SESSIONS);
        this.looksUpTimes = plan.isTiered();
    }

    void poll() {
        Map<PartitionKey, Long> wanted = new LinkedHashMap<>(positions);
        wanted.keySet().removeIf(key -> client.leader(key) != broker);
        if (wanted.isEmpty()) {
            client.backOff(this::poll);
            return;
        }
        Map<PartitionKey, Long> inSession = sessionEpoch == 0 ? Map.of() : requested;
        var changed = wanted.keySet().stream()
                .filter(key -> !Objects.equals(wanted.get(key), inSession.get(key)))
                .toList();
        var forgotten = inSession.keySet().stream()
                .filter(key -> !wanted.containsKey(key))
                .toList();
        requested = wanted;
        var request = FetchRequest.builder()
                .maxWaitMs(600)
                .minBytes(1)
                .maxBytes(1 << 20)
                .isolationLevel((byte) (readCommitted ? 1 : 0))
                .sessionId(sessionId)
                .sessionEpoch(usesSession ? sessionEpoch : -1)
                .topics(MixedClient.byTopic(
                        changed,
                        this::fetchPartition,
                        (id, partitions) -> new FetchRequest.FetchTopic("", id, partitions)))
                .forgottenTopicsData(MixedClient.byTopic(
                        forgotten,
                        PartitionKey::partition,
                        (id, partitions) -> new FetchRequest.ForgottenTopic("", id, partitions)))
                .build();
        client.send(broker, request, FETCH_VERSION, FetchResponse.class, this::onResponse, this::reopen);
    }

    private FetchRequest.FetchPartition fetchPartition(PartitionKey key) {
        return FetchRequest.FetchPartition.builder()
                .partition(key.partition())
                .fetchOffset(Objects.requireNonNull(requested.get(key)))
                .partitionMaxBytes(client.oneIn(4) ? 300 : 1 << 16)
                .build();
    }

    private void reopen() {
        sessionEpoch = 0;
        poll();
    }

    private void onResponse(FetchResponse response, RoundTrip trip) {
        if (!client.succeeded(
                response.errorCode(),
                response,
                ErrorCode.FETCH_SESSION_ID_NOT_FOUND,
                ErrorCode.INVALID_FETCH_SESSION_EPOCH)) {
            client.backOff(this::reopen);
            return;
        }
        for (var topic : response.responses()) {
            topic.partitions()
                    .forEach(data -> onPartition(
                            new PartitionKey(topic.topicId(), data.partitionIndex()), data, response, trip));
        }
        sessionId = response.sessionId();
        sessionEpoch = sessionId == 0 ? 0 : sessionEpoch + 1;
        client.afterThrottle(response, 20 + client.nextInt(200), this::poll);
    }

    private void onPartition(
            PartitionKey key, FetchResponse.PartitionData data, FetchResponse response, RoundTrip trip) {
        Long from = requested.get(key);
        if (from == null) {
            throw new Violation(
                    ConsumerFetcher.class, "%s received %s, which is not in its session".formatted(trip, key));
        }
        if (data.errorCode() == ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()) {
            checkers.access().denied(key, Access.READ, trip);
        } else if (data.errorCode() == ErrorCode.OFFSET_OUT_OF_RANGE.code()) {
            // A position is never beyond the committed records, so the broker claims that this one was deleted.
            checkers.logStarts().startsAtOrAfter(key, from + 1, trip.receivedMs());
            resetPosition(key, from);
        } else if (client.succeeded(data.errorCode(), response)) {
            checkers.logStarts().startsAtOrAfter(key, data.logStartOffset(), trip.receivedMs());
            RecordData records = data.records();
            if (records != null && records.sizeInBytes() > 0) {
                FetchedRecords fetched =
                        FetchedRecords.decode(records, from, readCommitted ? data.abortedTransactions() : null);
                checkers.access().transferred(key, Access.READ, records.sizeInBytes(), response.throttleTimeMs(), trip);
                checkers.logStarts().served(key, from, trip);
                checkers.visibility().fetched(key, fetched, readCommitted, trip);
                if (sessionEpoch > 0) {
                    checkers.model().observe(key, Feature.FETCH_SESSIONS, trip.receivedMs());
                }
                positions.replace(key, from, fetched.next());
                if (looksUpTimes && client.oneIn(8)) {
                    lookUp(key, ShareGroupPlan.BEGIN_MS + client.nowMs() - client.nextInt(15_000));
                }
            }
        }
    }

    private void resetPosition(PartitionKey key, long from) {
        listOffsets(key, EARLIEST, (result, trip) -> {
            checkers.logStarts().startsAtOrAfter(key, result.offset(), trip.receivedMs());
            positions.replace(key, from, result.offset());
        });
    }

    private void lookUp(PartitionKey key, long timestampMs) {
        listOffsets(key, timestampMs, (result, trip) -> {
            if (result.offset() >= 0) {
                checkers.logStarts().lookedUp(key, timestampMs, result.offset(), result.timestamp(), trip);
            }
        });
    }

    private void listOffsets(
            PartitionKey key, long timestamp, BiConsumer<ListOffsetsPartitionResponse, RoundTrip> found) {
        SimPartition address = checkers.model().address(key);
        var partition = ListOffsetsRequest.ListOffsetsPartition.builder()
                .partitionIndex(key.partition())
                .timestamp(timestamp)
                .build();
        var request = ListOffsetsRequest.builder()
                .replicaId(-1)
                .topics(List.of(new ListOffsetsRequest.ListOffsetsTopic(address.topic(), List.of(partition))))
                .build();
        client.send(
                broker,
                request,
                LIST_OFFSETS_VERSION,
                ListOffsetsResponse.class,
                (response, trip) -> {
                    var result = response.topics().getFirst().partitions().getFirst();
                    if (client.succeeded(result.errorCode(), response)
                            && checkers.model().resolve(address, trip).equals(Optional.of(key))) {
                        found.accept(result, trip);
                    }
                },
                () -> {});
    }
}
