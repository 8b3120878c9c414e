package io.odradek.broker.replica;

import io.odradek.broker.convert.ConversionExecutor;
import io.odradek.broker.replica.disk.HungDisks;
import io.odradek.broker.replica.partition.HostedPartition;
import io.odradek.broker.replica.partition.LeaderAppender;
import io.odradek.broker.replica.producer.TxnMarkerRequest;
import io.odradek.broker.replica.request.PartitionAppendResult;
import io.odradek.broker.replica.request.ShardAppendRequest;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.stats.ShardTraffic;
import io.odradek.broker.validation.SchemaValidation;
import io.odradek.broker.validation.ShardValidator;
import io.odradek.broker.validation.TopicValidation;
import io.odradek.broker.validation.ValidationOutcome;
import io.odradek.broker.validation.ValidationRequest;
import io.odradek.config.SchemaValidationKeys;
import io.odradek.log.batch.BatchProblem;
import io.odradek.log.batch.Repacking;
import io.odradek.log.io.NonBlockingReader;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.shard.Shard;
import io.odradek.wire.api.ErrorCode;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * Takes produced batches and transaction markers to their partition's log in arrival order. A batch's schemas are
 * validated from its arrival on. Once it is first, it passes the {@link BatchPreparer}, waits for room in the tail and the recovery budget, and goes to
 * {@link LeaderAppender}. If that has to ask the transaction coordinator, only the batches of the same producer wait for
 * the answer, which may depend on a marker behind it.
 *
 * <p>A queue belongs to the partition and not to its log, so the order survives a move to another log directory. Each
 * entry belongs to an in-flight request, which bounds their number. Confined to its event loop.
 */
final class AppendQueue {
    private static final long VALIDATION_NANOS_MAX = 30_000_000_000L;

    private final Shard loop;
    private final HungDisks disks;
    private final AssignedPartitions partitions;
    private final BatchPreparer preparer;
    private final ShardTraffic traffic;

    /** Only the partitions at which a write waits. */
    private final Map<PartitionKey, SequencedSet<Write>> queues = new HashMap<>();

    private @Nullable ShardValidator validator;

    AppendQueue(
            Shard loop,
            HungDisks disks,
            AssignedPartitions partitions,
            ConversionExecutor conversions,
            ShardTraffic traffic) {
        this.loop = loop;
        this.disks = disks;
        this.partitions = partitions;
        this.preparer = new BatchPreparer(loop, conversions);
        this.traffic = traffic;
    }

    void startValidation(SchemaValidation shared) {
        validator = new ShardValidator(loop, shared);
    }

    void append(ShardAppendRequest request) {
        // The request clears the list once its last item is finished.
        List<ShardAppendRequest.Item> items = request.items();
        for (int i = 0, count = items.size(); i < count; i++) {
            var batch = new Batch(request, items.get(i));
            @Nullable AssignedPartition assigned = batch.ledPartition();
            if (assigned != null) {
                batch.validate(assigned);
                submit(request, batch);
            } else {
                // Fails at once. In a queue, it could wait until this broker leads, and be written unchecked.
                batch.write(partitions.hosted(batch.key));
            }
        }
        request.startTimer(loop);
    }

    /** The caller starts the request's timer. */
    void writeMarker(PartitionKey key, TxnMarkerRequest marker, ShardAppendRequest request, int index) {
        submit(request, new Marker(request, key, index, marker));
    }

    private void submit(ShardAppendRequest request, Write write) {
        if ((!queues.isEmpty() && queues.containsKey(write.key)) || !write.proceed()) {
            queues.computeIfAbsent(write.key, _ -> new LinkedHashSet<>()).add(write);
        }
        if (!write.isFinished()) {
            request.delay(write, loop);
        }
    }

    /** Runs in a task of its own, never within a write. */
    private void advance(PartitionKey key) {
        @Nullable SequencedSet<Write> queue = queues.get(key);
        if (queue == null) {
            return;
        }
        while (!queue.isEmpty()) {
            Write first = queue.getFirst();
            if (!first.proceed()) {
                return;
            }
            queue.remove(first);
        }
        queues.remove(key);
    }

    private abstract class Write extends ShardAppendRequest.Waiter {
        final PartitionKey key;

        Write(ShardAppendRequest request, PartitionKey key, int index) {
            super(request, index);
            this.key = key;
        }

        /** Called while it is first. Returns false if it holds up the others, until it calls {@link #advance}. */
        abstract boolean proceed();

        @Override
        protected void timeOut() {
            complete(PartitionAppendResult.failed(
                    ErrorCode.REQUEST_TIMED_OUT,
                    "The records were not written within the request's timeout. They waited for earlier records, for"
                            + " the transaction coordinator, or for the disk to catch up (see log.recovery.max.bytes).",
                    -1,
                    -1));
            @Nullable SequencedSet<Write> queue = queues.get(key);
            if (queue != null && queue.remove(this)) {
                advance(key);
            }
        }
    }

    private final class Marker extends Write {
        private final TxnMarkerRequest marker;

        Marker(ShardAppendRequest request, PartitionKey key, int index, TxnMarkerRequest marker) {
            super(request, key, index);
            this.marker = marker;
        }

        @Override
        boolean proceed() {
            @Nullable HostedPartition hosted = partitions.hosted(key);
            if (hosted == null) {
                complete(partitions.unavailable(key));
            } else {
                hosted.asLeader().writeMarker(marker, request, index);
                finish();
            }
            return true;
        }
    }

    private final class Batch extends Write {
        private ShardAppendRequest.Item item;

        /** Another thread reads its records, so it cannot be finished, not even by the request's timeout. */
        private boolean inWork;

        private boolean awaitsDisk;
        private @Nullable NonBlockingReader reader;
        private Shard.Timer hangWatch = () -> {};

        /** Its records are valid and in the topic's format, or will not be written. */
        private boolean packed;

        private Runnable releaseMemory = () -> {};

        Batch(ShardAppendRequest request, ShardAppendRequest.Item item) {
            super(request, item.key(), item.index());
            this.item = item;
        }

        /** Null unless this broker leads the partition, with an open log. */
        @Nullable
        AssignedPartition ledPartition() {
            @Nullable AssignedPartition assigned = partitions.get(key);
            return assigned != null
                            && assigned.hosted != null
                            && assigned.hosted.replica().isLeader()
                    ? assigned
                    : null;
        }

        void validate(AssignedPartition assigned) {
            TopicSettings settings = assigned.settings;
            @Nullable TopicValidation rules = settings.validation();
            // An import can bring configs that the controller would refuse.
            if (rules == null || !SchemaValidationKeys.appliesTo(assigned.topic)) {
                return;
            }
            if (validator == null) {
                refuse(PartitionAppendResult.failed(
                        ErrorCode.NOT_ENOUGH_REPLICAS, "The broker has not started schema validation yet.", -1, -1));
                return;
            }
            inWork = true;
            var validation = new ValidationRequest(
                    key,
                    assigned.topic,
                    rules,
                    settings.log().rules(),
                    settings.compression(),
                    item.records(),
                    Math.min(request.patienceNanos(), VALIDATION_NANOS_MAX));
            releaseMemory = validator.validate(validation, outcome -> onValidated(assigned.topic, settings, outcome));
        }

        private void onValidated(String topic, TopicSettings settings, ValidationOutcome outcome) {
            traffic.validated(topic, outcome.counts());
            if (outcome.refusal() != null) {
                refuse(outcome.refusal());
            } else if (outcome.repacked() != null && !settings.limitsDecompressedRecords()) {
                item = item.with(outcome.repacked());
                packed = true;
            }
            endWork();
        }

        /** It stays in line, because only the log knows whether it is the retry of a batch that was accepted. */
        private void refuse(PartitionAppendResult refusal) {
            item = request.refuse(item, refusal);
            packed = true;
        }

        /** Returns false if another thread does it. */
        private boolean prepare(TopicSettings settings) {
            Repacking.@Nullable Outcome atOnce = preparer.tryPrepare(item.records(), settings);
            if (atOnce != null) {
                onPrepared(atOnce);
                return true;
            }
            inWork = true;
            preparer.prepareLater(item.key(), item.records(), settings, outcome -> {
                onPrepared(outcome);
                endWork();
            });
            return false;
        }

        /** @param outcome null after a bug */
        private void onPrepared(Repacking.@Nullable Outcome outcome) {
            packed = true;
            switch (outcome) {
                case null -> complete(PartitionAppendResult.failed(ErrorCode.UNKNOWN_SERVER_ERROR, null, -1, -1));
                case Repacking.Outcome.Packed(ByteBuffer batches) -> item = item.with(batches);
                case Repacking.Outcome.Refused(BatchProblem problem) -> refuse(PartitionAppendResult.rejected(problem));
            }
        }

        private void endWork() {
            inWork = false;
            advance(key);
            request.startTimer(loop); // Fires at once if the timeout has passed meanwhile.
        }

        private NonBlockingReader reader() {
            if (reader == null) {
                reader = new NonBlockingReader();
            }
            return reader;
        }

        private void endDelay() {
            awaitsDisk = false;
            hangWatch.cancel();
            advance(key);
        }

        @Override
        boolean proceed() {
            if (isFinished() || inWork || awaitsDisk) {
                return isFinished();
            }
            @Nullable AssignedPartition assigned = ledPartition();
            if (assigned != null && assigned.hosted != null) {
                if (!packed && !prepare(assigned.settings)) {
                    return false;
                }
                if (assigned.hosted.mustDelayAppend()) {
                    // Waiting batches hold request memory, which the other log directories need.
                    PartitionLog log = assigned.hosted.log();
                    if (disks.isHung(log)) {
                        assigned.hosted.asLeader().onTimedOut(item);
                        complete(PartitionAppendResult.failed(
                                ErrorCode.REQUEST_TIMED_OUT,
                                "The records were not written: the partition's disk does not respond.",
                                -1,
                                -1));
                        return true;
                    }
                    hangWatch = disks.whenHung(loop, log, this::endDelay);
                    awaitsDisk = true;
                    assigned.hosted.delayAppend(this::endDelay);
                    return false;
                }
                LeaderAppender leader = assigned.hosted.asLeader();
                awaitsDisk = leader.needsOriginal(item.records())
                        && leader.prefetchOriginal(item.records(), reader(), this::endDelay);
                if (awaitsDisk) {
                    return false;
                }
            }
            write(assigned == null ? partitions.hosted(key) : assigned.hosted);
            return true;
        }

        void write(@Nullable HostedPartition hosted) {
            if (hosted == null) {
                complete(partitions.unavailable(key));
            } else {
                hosted.asLeader().append(request, item, this);
            }
        }

        @Override
        protected void timeOut() {
            if (inWork) {
                return;
            }
            @Nullable HostedPartition hosted = partitions.hosted(key);
            if (hosted != null) {
                hosted.asLeader().onTimedOut(item);
            }
            super.timeOut();
        }

        @Override
        public void finish() {
            super.finish();
            hangWatch.cancel();
            releaseMemory.run();
            request.markConsumed();
        }
    }
}
