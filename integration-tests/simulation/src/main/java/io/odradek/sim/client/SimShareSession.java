package io.odradek.sim.client;

import io.odradek.log.batch.LogRecord;
import io.odradek.sim.client.ShareEvent.AckSent;
import io.odradek.sim.client.ShareEvent.AckType;
import io.odradek.sim.client.ShareEvent.Acquired;
import io.odradek.sim.client.ShareEvent.LeaderTerm;
import io.odradek.sim.client.ShareEvent.LeaderTerms;
import io.odradek.sim.client.ShareEvent.RecordPosition;
import io.odradek.sim.client.ShareEvent.RequestInterval;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Request;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.ShareAcknowledgeRequest;
import io.odradek.wire.message.ShareAcknowledgeRequest.AcknowledgePartition;
import io.odradek.wire.message.ShareAcknowledgeRequest.AcknowledgeTopic;
import io.odradek.wire.message.ShareAcknowledgeResponse;
import io.odradek.wire.message.ShareFetchRequest;
import io.odradek.wire.message.ShareFetchRequest.FetchPartition;
import io.odradek.wire.message.ShareFetchRequest.FetchTopic;
import io.odradek.wire.message.ShareFetchRequest.ForgottenTopic;
import io.odradek.wire.message.ShareFetchResponse;
import io.odradek.wire.message.ShareFetchResponse.AcquiredRecords;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One member's share session with one broker. It has one request in flight, which carries the acknowledgements that are
 * due.
 */
final class SimShareSession {
    private static final long MS = SimClient.MS;
    private static final int VERSION = 2;
    private static final Set<ErrorCode> EXPECTED = EnumSet.of(
            ErrorCode.SHARE_SESSION_NOT_FOUND,
            ErrorCode.INVALID_SHARE_SESSION_EPOCH,
            ErrorCode.NOT_LEADER_OR_FOLLOWER,
            ErrorCode.FENCED_LEADER_EPOCH,
            ErrorCode.UNKNOWN_TOPIC_ID,
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
            ErrorCode.KAFKA_STORAGE_ERROR,
            ErrorCode.REQUEST_TIMED_OUT);

    private final SimClient client;
    private final ClientHistory history;
    private final LeaderTerms leaderTerms;
    private final String member;
    private final int broker;
    private final Supplier<List<SimPartition>> wanted;
    private final PendingAcknowledgements pending;

    /** The partitions in the broker's session. */
    private final Set<SimPartition> inSession = new TreeSet<>();

    private int epoch;

    /** A request without a response may still arrive, and bind the session to a closed connection. */
    private boolean mayHaveStrayRequest;

    private boolean hadError;

    SimShareSession(
            SimClient client,
            ClientHistory history,
            LeaderTerms leaderTerms,
            String member,
            int broker,
            Supplier<List<SimPartition>> wanted) {
        this.client = client;
        this.history = history;
        this.leaderTerms = leaderTerms;
        this.member = member;
        this.broker = broker;
        this.wanted = wanted;
        this.pending = new PendingAcknowledgements(client);
    }

    void step() {
        List<SimPartition> partitions = wanted.get();
        List<AckSent> acks = epoch == 0 ? List.of() : pending.takeDue();
        if (partitions.isEmpty() && acks.isEmpty()) {
            client.after(200 * MS, this::step);
            return;
        }
        acks.forEach(history::onShareEvent);
        Call call = new Call(partitions, acks);
        boolean renews = acks.stream().anyMatch(one -> one.ackType() == AckType.RENEW);
        boolean acknowledgeOnly = renews
                || partitions.isEmpty()
                || (!acks.isEmpty() && client.random().nextInt(3) == 0);
        Request request = acknowledgeOnly ? call.acknowledgement(renews) : call.fetch();
        epoch++;
        client.call(broker, request, VERSION, call::onResponse, _ -> {
            mayHaveStrayRequest = true;
            hadError = true;
            epoch = 0;
            scheduleNext();
        });
    }

    private void scheduleNext() {
        if (hadError) {
            client.refresh(List.of(ShareGroupPlan.TOPIC));
        }
        client.after(((hadError ? 100 : 0) + client.random().nextLong(100)) * MS, this::step);
        hadError = false;
    }

    private boolean succeeded(short code) {
        ErrorCode error = ErrorCode.forCode(code);
        if (error != ErrorCode.NONE) {
            hadError = true;
            if (!EXPECTED.contains(error)) {
                history.unexpected(member, error + " from broker " + broker);
            }
        }
        return error == ErrorCode.NONE;
    }

    private static byte code(AckType ackType) {
        return switch (ackType) {
            case ACCEPT -> 1;
            case RELEASE -> 2;
            case REJECT -> 3;
            case RENEW -> 4;
        };
    }

    private interface Batches<B> {
        B of(long first, long last, List<Byte> types);
    }

    /** One request and its response. */
    private final class Call {
        private final long sentNanos = client.nowNanos();
        private final UUID topic = client.topicId(ShareGroupPlan.TOPIC);
        private final List<AckSent> acks;

        /** The leader term, at send time, of every partition in the request. */
        private final Map<SimPartition, LeaderTerm> before = new TreeMap<>();

        Call(List<SimPartition> fetched, List<AckSent> acks) {
            this.acks = acks;
            Stream.concat(
                            fetched.stream(),
                            acks.stream().map(one -> one.position().at()))
                    .forEach(at -> before.computeIfAbsent(at, _ -> leaderTerms.of(broker, at)));
        }

        Request fetch() {
            List<FetchPartition> partitions = before.keySet().stream()
                    .map(at -> new FetchPartition(
                            at.partition(), 0, batches(at, ShareFetchRequest.AcknowledgementBatch::new)))
                    .toList();
            List<Integer> forgotten = inSession.stream()
                    .filter(at -> epoch > 0 && !before.containsKey(at))
                    .map(SimPartition::partition)
                    .toList();
            inSession.clear();
            inSession.addAll(before.keySet());
            int records = 1 + client.random().nextInt(8);
            return ShareFetchRequest.builder()
                    .groupId(ShareGroupPlan.GROUP)
                    .memberId(member)
                    .shareSessionEpoch(epoch)
                    .maxWaitMs(pending.isEmpty() ? 500 : 150)
                    .minBytes(1)
                    .maxBytes(client.random().nextInt(4) == 0 ? 200 : 1 << 20)
                    .maxRecords(records)
                    .batchSize(records)
                    .shareAcquireMode((byte) client.random().nextInt(2))
                    .topics(List.of(new FetchTopic(topic, partitions)))
                    .forgottenTopicsData(
                            forgotten.isEmpty() ? List.of() : List.of(new ForgottenTopic(topic, forgotten)))
                    .build();
        }

        Request acknowledgement(boolean renews) {
            List<AcknowledgePartition> partitions = acks.stream()
                    .map(one -> one.position().at())
                    .distinct()
                    .map(at -> new AcknowledgePartition(
                            at.partition(), batches(at, ShareAcknowledgeRequest.AcknowledgementBatch::new)))
                    .toList();
            return new ShareAcknowledgeRequest(
                    ShareGroupPlan.GROUP, member, epoch, renews, List.of(new AcknowledgeTopic(topic, partitions)));
        }

        private <B> List<B> batches(SimPartition at, Batches<B> batch) {
            return acksOf(at).stream()
                    .map(one ->
                            batch.of(one.position().offset(), one.position().offset(), List.of(code(one.ackType()))))
                    .toList();
        }

        private List<AckSent> acksOf(SimPartition at) {
            return acks.stream().filter(one -> one.position().at().equals(at)).toList();
        }

        void onResponse(Response response) {
            if (response instanceof ShareFetchResponse body && succeeded(body.errorCode())) {
                body.responses().stream()
                        .flatMap(one -> one.partitions().stream())
                        .forEach(part -> {
                            SimPartition at = new SimPartition(ShareGroupPlan.TOPIC, part.partitionIndex());
                            acknowledged(at, part.acknowledgeErrorCode());
                            if (succeeded(part.errorCode())) {
                                acquire(at, part, body.acquisitionLockTimeoutMs() * MS);
                            }
                        });
            } else if (response instanceof ShareAcknowledgeResponse body && succeeded(body.errorCode())) {
                body.responses().stream()
                        .flatMap(one -> one.partitions().stream())
                        .forEach(part -> acknowledged(
                                new SimPartition(ShareGroupPlan.TOPIC, part.partitionIndex()), part.errorCode()));
            } else {
                epoch = 0;
            }
            scheduleNext();
        }

        private void acknowledged(SimPartition at, short code) {
            if (code == ErrorCode.INVALID_RECORD_STATE.code()) {
                acksOf(at).forEach(one -> history.onShareEvent(new ShareEvent.AckRejected(one)));
            } else if (succeeded(code)) {
                RequestInterval when = when(at);
                acksOf(at).forEach(one -> history.onShareEvent(new ShareEvent.AckConfirmed(one, when)));
            }
        }

        private RequestInterval when(SimPartition at) {
            LeaderTerm now = leaderTerms.of(broker, at);
            return new RequestInterval(
                    now.equals(before.get(at)) ? now : LeaderTerm.UNKNOWN, sentNanos, client.nowNanos());
        }

        private void acquire(SimPartition at, ShareFetchResponse.PartitionData part, long lockNanos) {
            Map<Long, LogRecord> records = new HashMap<>();
            RecordDecoder.eachRecord(
                    part.records(),
                    record -> records.put(record.offset(), record),
                    () -> history.unexpected(member, "received a corrupt batch"));
            RequestInterval when = when(at);
            BooleanSupplier connected = mayHaveStrayRequest ? () -> false : client.connection(broker);
            for (AcquiredRecords some : part.acquiredRecords()) {
                for (long offset = some.firstOffset(); offset <= some.lastOffset(); offset++) {
                    Acquired acquired =
                            new Acquired(new RecordPosition(at, offset), member, some.deliveryCount(), when, connected);
                    history.onShareEvent(acquired);
                    delivered(acquired.position(), records.get(offset));
                    pending.add(acquired, lockNanos);
                }
            }
        }

        private void delivered(RecordPosition position, @Nullable LogRecord record) {
            ByteBuffer value = record == null ? null : record.value();
            if (record == null || value == null) {
                history.unexpected(member, "has acquired " + position + ", which is not in the response");
                return;
            }
            long dueMs =
                    Long.parseLong(RecordDecoder.headers(record).getOrDefault(IdempotentProducer.DELIVERY_TIME, "0"));
            history.onShareEvent(new ShareEvent.Delivered(
                    position, RecordId.read(value), record.timestamp(), dueMs, client.nowNanos()));
        }
    }
}
