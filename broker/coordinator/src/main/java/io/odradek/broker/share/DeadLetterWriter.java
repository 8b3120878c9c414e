package io.odradek.broker.share;

import io.odradek.broker.coordinator.share.OffsetSpan;
import io.odradek.broker.coordinator.share.OffsetSpanMap;
import io.odradek.broker.coordinator.share.SharePartitionKey;
import io.odradek.broker.remote.read.RemoteWaiter;
import io.odradek.broker.replica.request.PartitionReadResult;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.share.rules.DeadLetterBatch;
import io.odradek.broker.share.rules.InFlightRecords;
import io.odradek.broker.share.rules.ShareGroupConfig;
import io.odradek.common.retry.Backoff;
import io.odradek.config.ShareKeys;
import io.odradek.config.TopicKeys;
import io.odradek.config.key.ConfigKey;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.TopicImage;
import io.odradek.controller.image.Uuids;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.io.PageCacheMissException;
import io.odradek.log.partition.LogSlice;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.message.ProduceRequest;
import io.odradek.wire.message.ProduceRequest.PartitionProduceData;
import io.odradek.wire.message.ProduceRequest.TopicProduceData;
import io.odradek.wire.message.ProduceResponse;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Produces the dead-letter records of one share partition (KIP-1191), with acks=all and one batch at a time. Until they
 * are written, the original records are unfinished and count against the lock limit. Confined to its event loop.
 */
final class DeadLetterWriter {
    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterWriter.class);
    private static final short VERSION = 9;
    private static final int TIMEOUT_MS = 2_000;
    private static final int BATCH_RECORDS_MAX = 256;

    /** A failure is logged only after it has lasted this long, so that a failover logs nothing. */
    private static final long LOG_AFTER_MS = 3_000;

    /** How much is written at once; reduced after the topic has rejected a batch as too large. */
    private enum BatchMode {
        MANY,
        ONE,
        ONE_WITHOUT_RECORD
    }

    private final SharePartitionContext context;
    private final SharePartitionKey key;
    private final String topic;
    private final int leaderEpoch;
    private final InFlightRecords inFlight;
    private final Runnable changed;
    private final Backoff backoff = SharePartitionContext.newBackoff();
    private final NonBlockingReader reader = new NonBlockingReader();
    private final RemoteWaiter onDownloaded = this::onPrefetched;
    private BatchMode batchMode = BatchMode.MANY;
    private boolean busy;
    private boolean ended;
    private String lastLoggedReason = "";
    private String failure = "";

    /**
     * @param changed called when records were written or a retry is due
     */
    DeadLetterWriter(
            SharePartitionContext context,
            SharePartitionKey key,
            String topic,
            int leaderEpoch,
            InFlightRecords inFlight,
            Runnable changed) {
        this.context = context;
        this.key = key;
        this.topic = topic;
        this.leaderEpoch = leaderEpoch;
        this.inFlight = inFlight;
        this.changed = changed;
    }

    /** Writes the next pending dead-letter records, if any. */
    void writePending(ShareGroupConfig rules) {
        if (busy || !inFlight.hasPendingDeadLetters()) {
            return;
        }
        if (rules.deadLetterTopic().isEmpty()) {
            inFlight.deadLettersWritten(inFlight.pendingDeadLetters(Integer.MAX_VALUE));
            return;
        }
        busy = true;
        Optional<String> topicProblem = topicProblem(rules.deadLetterTopic());
        if (topicProblem.isPresent()) {
            failed(rules.deadLetterTopic(), topicProblem.get());
            return;
        }
        var origin = new DeadLetterBatch.Origin(key.groupId(), topic, key.partition(), rules.deliveryLimit());
        List<OffsetSpan<Integer>> pending =
                inFlight.pendingDeadLetters(batchMode == BatchMode.MANY ? BATCH_RECORDS_MAX : 1);
        if (rules.copyRecords() && batchMode != BatchMode.ONE_WITHOUT_RECORD) {
            try {
                copy(origin, pending, rules.deadLetterTopic());
            } catch (PageCacheMissException miss) {
                context.replicas().prefetch(miss, this::onPrefetched);
            }
        } else {
            send(
                    DeadLetterBatch.withoutOriginals(
                            origin, pending, context.shard().wallClockMs()),
                    rules.deadLetterTopic());
        }
    }

    private void onPrefetched() {
        busy = false;
        changed.run();
    }

    private Optional<String> topicProblem(String target) {
        ClusterImage image = context.metadata().current();
        String prefix = context.settings().dynamic().ofThisBroker(image, ShareKeys.DEAD_LETTER_PREFIX);
        if (!target.startsWith(prefix)) {
            return Optional.of(
                    "its name does not start with '%s' (%s)".formatted(prefix, ShareKeys.DEAD_LETTER_PREFIX.name()));
        }
        String setting = TopicKeys.DEAD_LETTER_QUEUE_ENABLE.name() + "=true";
        if (image.topic(target).isEmpty()) {
            if (context.settings().dynamic().ofThisBroker(image, ShareKeys.DEAD_LETTER_CREATION)) {
                context.topics().createDeadLetterTopic(target);
            }
            return Optional.of("it does not exist; create it with --config " + setting);
        }
        return TopicKeys.DEAD_LETTER_QUEUE_ENABLE.key().in(image.configsOf(ConfigResource.topic(target)))
                ? Optional.empty()
                : Optional.of("it lacks " + setting);
    }

    /** Copies only records from one batch of the log, so that at most one batch is decompressed at a time. */
    private void copy(DeadLetterBatch.Origin origin, List<OffsetSpan<Integer>> pending, String target)
            throws PageCacheMissException {
        long first = pending.getFirst().first();
        PartitionKey partition = key.partitionKey();
        PartitionReadResult read =
                context.replicas().readBetween(partition, leaderEpoch, first, first, 1, true, reader, onDownloaded);
        if (read.isLoading()) {
            return;
        }
        @Nullable LogSlice slice = read.slice();
        if (slice == null && read.error() != ErrorCode.NONE && read.error() != ErrorCode.OFFSET_OUT_OF_RANGE) {
            failed(target, "failed to read the original record: " + read.error());
            return;
        }
        OffsetSpanMap<Integer> pendingByOffset = new OffsetSpanMap<>();
        pending.forEach(span -> pendingByOffset.put(span.first(), span.last(), span.value()));
        long end = slice != null ? slice.nextOffset() : Math.max(first + 1, read.logStartOffset());
        List<OffsetSpan<Integer>> inBatch = pendingByOffset.within(first, end - 1);
        long wallMs = context.shard().wallClockMs();
        context.runOnIoThread(
                slice,
                () -> build(origin, inBatch, slice, wallMs),
                batchToSend -> batchToSend.ifPresentOrElse(
                        batch -> send(batch, target), () -> failed(target, "failed to read the original record")));
    }

    /** Empty if the batch is unreadable or corrupt. */
    private static Optional<DeadLetterBatch> build(
            DeadLetterBatch.Origin origin, List<OffsetSpan<Integer>> pending, @Nullable LogSlice slice, long wallMs) {
        try {
            return slice == null
                    ? Optional.of(DeadLetterBatch.withoutOriginals(origin, pending, wallMs))
                    : DeadLetterBatch.withOriginals(origin, pending, SharePartitionContext.bytes(slice), wallMs);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private void send(DeadLetterBatch deadLetters, String target) {
        if (ended) {
            return;
        }
        @Nullable TopicImage found = context.metadata().current().topic(target).orElse(null);
        if (found == null) {
            failed(target, "it was deleted");
            return;
        }
        int partition = key.partition() % found.partitions().size();
        var records = new PartitionProduceData(partition, new ByteRecords(deadLetters.batch()));
        var request = new ProduceRequest(
                null, (short) -1, TIMEOUT_MS, List.of(new TopicProduceData(target, Uuids.ZERO, List.of(records))));
        context.replicas()
                .calls()
                .call(
                        found.partitions().get(partition).leader(),
                        request,
                        VERSION,
                        response -> onResponse(
                                deadLetters,
                                target,
                                response instanceof ProduceResponse produceResponse
                                        ? ErrorCode.forCode(produceResponse
                                                .responses()
                                                .getFirst()
                                                .partitionResponses()
                                                .getFirst()
                                                .errorCode())
                                        : ErrorCode.LEADER_NOT_AVAILABLE));
    }

    private void onResponse(DeadLetterBatch deadLetters, String target, ErrorCode error) {
        if (error == ErrorCode.NONE) {
            inFlight.deadLettersWritten(deadLetters.records());
            context.stats()
                    .deadLetters
                    .add(deadLetters.records().stream()
                            .mapToLong(OffsetSpan::size)
                            .sum());
            backoff.reset();
            batchMode = BatchMode.MANY;
            lastLoggedReason = "";
            failure = "";
            busy = false;
            changed.run();
            return;
        }
        if (error == ErrorCode.MESSAGE_TOO_LARGE || error == ErrorCode.RECORD_LIST_TOO_LARGE) {
            batchMode = batchMode == BatchMode.MANY ? BatchMode.ONE : BatchMode.ONE_WITHOUT_RECORD;
        }
        failed(target, "its leader returned " + error);
    }

    /** Why the pending records could not be written; empty if there are none, or no attempt has failed. */
    String failure() {
        return inFlight.hasPendingDeadLetters() ? failure : "";
    }

    private void failed(String target, String reason) {
        failure = reason;
        if (!ended && backoff.total() >= LOG_AFTER_MS && !reason.equals(lastLoggedReason)) {
            lastLoggedReason = reason;
            LOG.warn(
                    "Failed to write dead-letter records of share group {} for {}-{} to topic {}: {}."
                            + " Retrying; the records count against share.partition.max.record.locks.",
                    ConfigKey.displayValue(key.groupId()),
                    topic,
                    key.partition(),
                    ConfigKey.displayValue(target),
                    reason);
        }
        Shard.Timer _ = context.after(backoff.next(), () -> {
            busy = false;
            changed.run();
        });
    }

    void end() {
        ended = true;
    }
}
