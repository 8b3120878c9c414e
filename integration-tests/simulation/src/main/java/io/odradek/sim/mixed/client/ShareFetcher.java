package io.odradek.sim.mixed.client;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.log.batch.LogRecord;
import io.odradek.sim.mixed.model.AccessChecker.Access;
import io.odradek.sim.mixed.model.FetchedRecords;
import io.odradek.sim.mixed.model.MixedCheckers;
import io.odradek.sim.mixed.model.RoundTrip;
import io.odradek.sim.mixed.model.ShareDeliveryChecker;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.RecordData;
import io.odradek.wire.message.ShareFetchRequest;
import io.odradek.wire.message.ShareFetchRequest.AcknowledgementBatch;
import io.odradek.wire.message.ShareFetchResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** A share session with one broker. It accepts most records, releases some once, and sometimes pauses to build a backlog. */
final class ShareFetcher {
    private static final int VERSION = 2;
    private static final List<Byte> GAP = List.of((byte) 0);
    private static final List<Byte> ACCEPT = List.of((byte) 1);
    private static final List<Byte> RELEASE = List.of((byte) 2);

    private final MixedClient client;
    private final MixedCheckers checkers;
    private final int broker;
    private final Supplier<List<PartitionKey>> assigned;
    private final Map<PartitionKey, List<AcknowledgementBatch>> unsent = new HashMap<>();
    private Map<PartitionKey, List<AcknowledgementBatch>> inFlight = Map.of();
    private List<PartitionKey> inSession = List.of();
    private int sessionEpoch;

    ShareFetcher(MixedClient client, MixedCheckers checkers, int broker, Supplier<List<PartitionKey>> assigned) {
        this.client = client;
        this.checkers = checkers;
        this.broker = broker;
        this.assigned = assigned;
    }

    void poll() {
        List<PartitionKey> wanted = assigned.get().stream()
                .filter(key -> client.leader(key) == broker)
                .toList();
        unsent.keySet().retainAll(wanted);
        if (wanted.isEmpty()) {
            client.backOff(this::poll);
            return;
        }
        inFlight = Map.copyOf(unsent);
        unsent.clear();
        var named = wanted.stream()
                .filter(key -> !inSession.contains(key) || inFlight.containsKey(key))
                .toList();
        var forgotten = inSession.stream().filter(key -> !wanted.contains(key)).toList();
        inSession = wanted;
        int records = client.oneIn(4) ? 3 : 50;
        var request = ShareFetchRequest.builder()
                .groupId(ShareDeliveryChecker.GROUP)
                .memberId(client.id())
                .shareSessionEpoch(sessionEpoch++)
                .maxWaitMs(600)
                .minBytes(1)
                .maxBytes(1 << 20)
                .maxRecords(records)
                .batchSize(records)
                .shareAcquireMode((byte) client.nextInt(2))
                .topics(MixedClient.byTopic(
                        named,
                        key -> new ShareFetchRequest.FetchPartition(
                                key.partition(), 0, inFlight.getOrDefault(key, List.of())),
                        ShareFetchRequest.FetchTopic::new))
                .forgottenTopicsData(
                        MixedClient.byTopic(forgotten, PartitionKey::partition, ShareFetchRequest.ForgottenTopic::new))
                .build();
        client.send(broker, request, VERSION, ShareFetchResponse.class, this::onResponse, this::reopen);
    }

    private void reopen() {
        sessionEpoch = 0;
        inSession = List.of();
        poll();
    }

    private void onResponse(ShareFetchResponse response, RoundTrip trip) {
        if (!client.succeeded(
                response.errorCode(),
                response,
                ErrorCode.SHARE_SESSION_NOT_FOUND,
                ErrorCode.INVALID_SHARE_SESSION_EPOCH)) {
            client.backOff(this::reopen);
            return;
        }
        for (var topic : response.responses()) {
            topic.partitions()
                    .forEach(data -> onPartition(
                            new PartitionKey(topic.topicId(), data.partitionIndex()), data, response, trip));
        }
        client.afterThrottle(response, 50 + client.nextInt(client.oneIn(15) ? 3_000 : 400), this::poll);
    }

    private void onPartition(
            PartitionKey key, ShareFetchResponse.PartitionData data, ShareFetchResponse response, RoundTrip trip) {
        if (client.succeeded(
                data.acknowledgeErrorCode(),
                response,
                ErrorCode.INVALID_RECORD_STATE,
                ErrorCode.TOPIC_AUTHORIZATION_FAILED)) {
            inFlight.getOrDefault(key, List.of()).stream()
                    .filter(batch -> batch.acknowledgeTypes().equals(ACCEPT))
                    .forEach(batch -> checkers.shares().accepted(key, batch.firstOffset(), trip));
        }
        RecordData records = data.records();
        if (data.errorCode() == ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()) {
            checkers.access().denied(key, Access.READ, trip);
        } else if (client.succeeded(data.errorCode(), response) && records != null && records.sizeInBytes() > 0) {
            checkers.access().transferred(key, Access.READ, records.sizeInBytes(), response.throttleTimeMs(), trip);
            process(key, data, trip);
        }
    }

    private void process(PartitionKey key, ShareFetchResponse.PartitionData data, RoundTrip trip) {
        Map<Long, LogRecord> byOffset = new HashMap<>();
        FetchedRecords.decode(data.records(), 0, null)
                .records()
                .forEach(record -> byOffset.put(record.offset(), record));
        for (var range : data.acquiredRecords()) {
            for (long offset = range.firstOffset(); offset <= range.lastOffset(); offset++) {
                LogRecord record = byOffset.get(offset);
                List<Byte> type = GAP;
                if (record != null) {
                    checkers.logStarts().served(key, offset, trip);
                    checkers.shares().acquired(key, record, trip);
                    type = range.deliveryCount() == 1 && client.oneIn(10) ? RELEASE : ACCEPT;
                }
                unsent.computeIfAbsent(key, _ -> new ArrayList<>()).add(new AcknowledgementBatch(offset, offset, type));
            }
        }
    }
}
