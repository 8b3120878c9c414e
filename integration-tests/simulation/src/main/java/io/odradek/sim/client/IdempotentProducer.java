package io.odradek.sim.client;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.LogRecord;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.InitProducerIdRequest;
import io.odradek.wire.message.InitProducerIdResponse;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceRequest.PartitionProduceData;
import io.odradek.wire.message.ProduceRequest.TopicProduceData;
import io.odradek.wire.message.ProduceResponse;
import io.odradek.wire.message.ProduceResponse.PartitionProduceResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An idempotent producer with acks=all that pipelines like the Java client. It has several batches per partition in
 * flight at each leader, and sends new ones to a new leader while the old one still owes responses. It retries a failed
 * batch indefinitely, once all earlier ones are acknowledged. Under any faults, each record must be in the log exactly
 * once.
 */
public final class IdempotentProducer {
    static final String DELIVERY_TIME = "delivery.time";

    private static final long MS = SimClient.MS;
    private static final short PRODUCE_VERSION = 11;
    private static final short INIT_VERSION = 4;

    /** The limit of unsent and in-flight batches per partition: enough for several leaders. */
    private static final int UNACKNOWLEDGED_MAX = 12;

    /** How many of a producer's latest batches a broker recognizes as duplicates. */
    private static final int DUPLICATE_WINDOW = 5;

    private final SimClient client;
    private final ClientHistory history;
    private final List<PartitionSender> senders = new ArrayList<>();
    private final List<String> topics;
    private final int inFlightMax;
    private final long pauseNanosMax;
    private final int timeoutMs;
    private long longestWaitNanos;
    private long producerId = -1;
    private short producerEpoch;
    private boolean ended;
    private long delayMsMax;
    private @Nullable RecordSizes sizes;

    /**
     * @param inFlightMax in-flight batches per partition and leader, at most 5
     * @param pauseNanosMax the longest time between new batches of one partition
     * @param timeoutMs the Produce request's timeout; the client waits twice as long for the response
     */
    public IdempotentProducer(
            SimClient client,
            ClientHistory history,
            List<SimPartition> partitions,
            int inFlightMax,
            long pauseNanosMax,
            int timeoutMs) {
        this.timeoutMs = timeoutMs;
        this.client = client;
        this.history = history;
        this.inFlightMax = inFlightMax;
        this.pauseNanosMax = pauseNanosMax;
        this.topics = partitions.stream().map(SimPartition::topic).distinct().toList();
        partitions.forEach(at -> senders.add(new PartitionSender(at)));
    }

    /** Gives one record in five a {@code delivery.time} up to {@code msMax} in the future. */
    public void delaySome(long msMax) {
        delayMsMax = msMax;
    }

    public void padSome(RecordSizes drawn) {
        sizes = drawn;
    }

    private List<LogRecord.Header> headers(long nowMs) {
        if (delayMsMax == 0 || client.random().nextInt(5) > 0) {
            return List.of();
        }
        String due = String.valueOf(nowMs + client.random().nextLong(delayMsMax));
        return List.of(new LogRecord.Header(DELIVERY_TIME, StandardCharsets.UTF_8.encode(due)));
    }

    public void begin() {
        client.call(
                client.anyBroker(),
                InitProducerIdRequest.builder()
                        .transactionalId(null)
                        .transactionTimeoutMs(60_000)
                        .build(),
                INIT_VERSION,
                response -> {
                    InitProducerIdResponse initResponse = (InitProducerIdResponse) response;
                    if (initResponse.errorCode() != ErrorCode.NONE.code()) {
                        client.after(100 * MS, this::begin);
                        return;
                    }
                    producerId = initResponse.producerId();
                    producerEpoch = initResponse.producerEpoch();
                    client.refresh(topics);
                    senders.forEach(PartitionSender::begin);
                },
                reason -> client.after(100 * MS, this::begin));
    }

    /** Stops creating batches; pending ones are still retried. */
    public void end() {
        ended = true;
    }

    /** Kills its process. */
    public void kill() {
        client.die(true);
    }

    /** Whether every batch is acknowledged. */
    public boolean isDone() {
        return senders.stream().allMatch(sender -> sender.unacknowledged.isEmpty());
    }

    /** The longest time from a batch's creation to its acknowledgement, or to now if it is still pending. */
    public long longestWaitNanos() {
        return senders.stream()
                .flatMap(sender -> sender.unacknowledged.stream())
                .mapToLong(batch -> client.nowNanos() - batch.sinceNanos)
                .reduce(longestWaitNanos, Math::max);
    }

    /** Describes the unacknowledged batches. */
    public String pending() {
        StringBuilder text = new StringBuilder();
        for (PartitionSender sender : senders) {
            if (!sender.unacknowledged.isEmpty()) {
                text.append(sender.at)
                        .append(" from ")
                        .append(sender.unacknowledged.getFirst().first)
                        .append(" last error ")
                        .append(sender.lastError)
                        .append("; ");
            }
        }
        return text.toString();
    }

    private record Batch(RecordId first, int ordinal, int sequence, int count, int padding, long sinceNanos) {}

    /** One partition's batches, in order. */
    private final class PartitionSender {
        private final SimPartition at;
        private final List<Batch> unacknowledged = new ArrayList<>();

        /** By sequence. */
        private final NavigableMap<Integer, Batch> unsent = new TreeMap<>();

        /** By leader. */
        private final Map<Integer, Integer> inFlight = new HashMap<>();

        /** With two leaders, later batches can push a batch out of the duplicate window. They then decide its outcome. */
        private final List<Batch> undecided = new ArrayList<>();

        private int nextOrdinal;
        private int highestSent = -1;
        private int highestAcknowledged = -1;
        private int nextSequence;
        private long nextNumber;
        private int sentBelow;
        private int backoffs;
        private String lastError = "nothing";

        PartitionSender(SimPartition at) {
            this.at = at;
        }

        void begin() {
            client.after(client.random().nextLong(pauseNanosMax + 1), this::write);
        }

        private void write() {
            if (ended) {
                return;
            }
            if (unacknowledged.size() < UNACKNOWLEDGED_MAX) {
                int count = 1 + client.random().nextInt(3);
                int padding = sizes == null ? 0 : sizes.nextPadding(client.nowNanos());
                Batch batch = new Batch(
                        new RecordId(client.host(), nextNumber),
                        nextOrdinal++,
                        nextSequence,
                        count,
                        padding,
                        client.nowNanos());
                nextNumber += count;
                nextSequence += count;
                unacknowledged.add(batch);
                unsent.put(batch.sequence, batch);
                drain();
            }
            begin();
        }

        private void drain() {
            while (!unsent.isEmpty() && backoffs == 0) {
                Batch batch = unsent.firstEntry().getValue();
                boolean isRetry = batch.sequence < sentBelow;
                if (isRetry && !undecided.containsAll(unacknowledged.subList(0, unacknowledged.indexOf(batch)))) {
                    return;
                }
                OptionalInt leader = client.leader(at);
                if (leader.isEmpty()) {
                    backOff("no leader known");
                    return;
                }
                if (inFlight.getOrDefault(leader.getAsInt(), 0) >= inFlightMax) {
                    return;
                }
                unsent.remove(batch.sequence);
                send(leader.getAsInt(), batch);
            }
        }

        private void send(int leader, Batch batch) {
            BatchBuilder builder = new BatchBuilder().producer(producerId, producerEpoch, batch.sequence);
            for (int i = 0; i < batch.count; i++) {
                RecordId record = new RecordId(batch.first.writer(), batch.first.number() + i);
                long nowMs = ShareGroupPlan.BEGIN_MS + client.nowNanos() / MS;
                builder.add(nowMs, null, RecordSizes.value(record, batch.padding / batch.count), headers(nowMs));
            }
            inFlight.merge(leader, 1, Integer::sum);
            highestSent = Math.max(highestSent, batch.ordinal);
            sentBelow = Math.max(sentBelow, batch.sequence + batch.count);
            history.trace(
                    "producer " + client.host(),
                    at,
                    "sends %s, sequence %d + %d, to %d".formatted(batch.first, batch.sequence, batch.count, leader));
            client.call(
                    leader,
                    2L * timeoutMs * MS,
                    ProduceRequest.builder()
                            .transactionalId(null)
                            .acks((short) -1)
                            .timeoutMs(timeoutMs)
                            .topicData(List.of(TopicProduceData.builder()
                                    .name(at.topic())
                                    .partitionData(List.of(
                                            new PartitionProduceData(at.partition(), new ByteRecords(builder.build()))))
                                    .build()))
                            .build(),
                    PRODUCE_VERSION,
                    response -> {
                        inFlight.merge(leader, -1, Integer::sum);
                        onResponse(batch, response);
                    },
                    reason -> {
                        inFlight.merge(leader, -1, Integer::sum);
                        fail(batch, reason);
                    });
        }

        private void onResponse(Batch batch, Response response) {
            PartitionProduceResponse part = ((ProduceResponse) response)
                    .responses()
                    .getFirst()
                    .partitionResponses()
                    .getFirst();
            ErrorCode error = ErrorCode.forCode(part.errorCode());
            switch (error) {
                case NONE -> {
                    longestWaitNanos = Math.max(longestWaitNanos, client.nowNanos() - batch.sinceNanos);
                    acknowledge(batch, part.baseOffset());
                }
                case DUPLICATE_SEQUENCE_NUMBER -> acknowledge(batch, -1);
                case OUT_OF_ORDER_SEQUENCE_NUMBER -> onOutOfOrder(batch);
                case NOT_LEADER_OR_FOLLOWER,
                        UNKNOWN_TOPIC_OR_PARTITION,
                        LEADER_NOT_AVAILABLE,
                        NOT_ENOUGH_REPLICAS,
                        NOT_ENOUGH_REPLICAS_AFTER_APPEND,
                        REQUEST_TIMED_OUT,
                        KAFKA_STORAGE_ERROR,
                        FENCED_LEADER_EPOCH,
                        UNKNOWN_LEADER_EPOCH -> fail(batch, error.name());
                default -> {
                    history.unexpected("producer " + client.host(), error + " for partition " + at);
                    fail(batch, error.name());
                }
            }
            for (Batch earlier : List.copyOf(undecided)) {
                if (earlier.ordinal < highestAcknowledged) {
                    acknowledge(earlier, -1);
                }
            }
            drain();
        }

        private void acknowledge(Batch batch, long offset) {
            highestAcknowledged = Math.max(highestAcknowledged, batch.ordinal);
            unacknowledged.remove(batch);
            undecided.remove(batch);
            history.acknowledged(at, batch.first, batch.count, offset);
        }

        /** Within the window, only a deposed leader may return it for the oldest unacknowledged batch. */
        private void onOutOfOrder(Batch batch) {
            if (highestSent - batch.ordinal >= DUPLICATE_WINDOW) {
                undecided.add(batch);
                return;
            }
            undecided.forEach(earlier -> unsent.put(earlier.sequence, earlier));
            undecided.clear();
            fail(batch, ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER.name());
        }

        private void fail(Batch batch, String reason) {
            unsent.put(batch.sequence, batch);
            backOff(reason);
        }

        private void backOff(String reason) {
            history.trace("producer " + client.host(), at, reason);
            lastError = reason;
            backoffs++;
            client.refresh(topics);
            client.after((20 + client.random().nextInt(80)) * MS, () -> {
                backoffs--;
                drain();
            });
        }
    }
}
