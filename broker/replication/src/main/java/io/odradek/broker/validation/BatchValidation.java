package io.odradek.broker.validation;

import io.odradek.broker.replica.request.PartitionAppendResult;
import io.odradek.broker.replica.stats.ValidationCounts;
import io.odradek.broker.replica.stats.ValidationCounts.Obstacle;
import io.odradek.common.schemas.validation.RecordValidator;
import io.odradek.common.schemas.validation.RegistryBusyException;
import io.odradek.common.schemas.validation.SchemaCheck;
import io.odradek.common.schemas.validation.SchemaRule;
import io.odradek.common.schemas.validation.Violation;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.BatchProblem;
import io.odradek.log.batch.BatchValidator;
import io.odradek.log.batch.RecordFieldCursor;
import io.odradek.log.batch.Repacking;
import io.odradek.wire.api.ErrorCode;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The validation of one {@link ValidationRequest}, in resumable steps. One thread at a time owns it: a validation thread
 * during {@link #run}, and the event loop while it waits for the registry.
 */
final class BatchValidation {
    enum Step {
        /** Its time slice has ended. */
        PAUSED,
        /** The current record's verdict needs an up-to-date registry. */
        NEEDS_REGISTRY,
        DONE
    }

    /** Reading the clock takes longer than checking an id. */
    private static final int IDS_PER_CLOCK_READ = 256;

    private final SchemaValidation shared;
    private final ValidationRequest request;
    private final long arrivalMs;
    private final RecordWalk walk;
    private final ValidationCounts counts = new ValidationCounts();
    private final RecordErrors errors = new RecordErrors();
    private @Nullable SchemaCheck keyCheck;
    private @Nullable SchemaCheck valueCheck;
    private int index;

    /** The walk is at a record that has no verdict yet. */
    private boolean atUncheckedRecord;

    /** The registry was read after these records had arrived, so an unknown schema is unknown to all nodes. */
    private boolean caughtUp;

    private int retainedBytes;
    private @Nullable ValidationOutcome outcome;

    BatchValidation(SchemaValidation shared, ValidationRequest request, long arrivalMs) {
        this.shared = shared;
        this.request = request;
        this.arrivalMs = arrivalMs;
        this.walk = new RecordWalk(
                request.records(), Math.min(request.packing().unpackedBytesMax(), shared.decompressedBytesMax()));
    }

    /** Needs a loaded registry. Never throws. */
    Step run(long untilNanos) {
        try {
            releaseMemory();
            Step step = checkRecords(walk.hasDroppedCopy() ? decompressAgain(untilNanos) : untilNanos);
            if (step != Step.DONE) {
                suspend();
            }
            return step;
        } catch (RegistryBusyException e) {
            giveUp(Obstacle.REGISTRY_UNAVAILABLE, "the schema registry is too busy to parse its schema");
            return Step.DONE;
        } catch (RuntimeException | Error e) {
            // Catches everything, even linkage errors: the producer needs a response, and the queue must move on.
            walk.dropCopy();
            giveUp(Obstacle.INTERNAL_ERROR, ErrorCode.UNKNOWN_SERVER_ERROR, "its check failed", e);
            return Step.DONE;
        }
    }

    /** Extends the slice, so that decompression takes at most half of the time. */
    private long decompressAgain(long untilNanos) {
        long start = shared.nanoTime();
        var _ = walk.records();
        return untilNanos + 2 * (shared.nanoTime() - start);
    }

    private Step checkRecords(long untilNanos) {
        RecordValidator validator = Objects.requireNonNull(shared.validator());
        TopicValidation topic = request.validation();
        keyCheck = newCheck(validator, topic.key());
        valueCheck = newCheck(validator, topic.value());
        int clockMask = topic.mayBeSlow() ? 0 : IDS_PER_CLOCK_READ - 1;
        while (atUncheckedRecord || walk.next()) {
            atUncheckedRecord = !checkRecord();
            if (atUncheckedRecord) {
                return Step.NEEDS_REGISTRY;
            }
            index++;
            if (errors.isFull() && !topic.audit()) {
                break;
            }
            if ((index & clockMask) == 0 && shared.nanoTime() - untilNanos >= 0) {
                return Step.PAUSED;
            }
        }
        conclude();
        return Step.DONE;
    }

    private @Nullable SchemaCheck newCheck(RecordValidator validator, @Nullable SchemaRule rule) {
        return rule == null ? null : validator.newCheck(request.topic(), rule);
    }

    /** Returns false if the verdict must wait for the registry. */
    private boolean checkRecord() {
        RecordFieldCursor fields = walk.fields();
        @Nullable Violation inKey = check(keyCheck, fields.key(), fields.keyHeader());
        @Nullable Violation violation = inKey != null ? inKey : check(valueCheck, fields.value(), fields.valueHeader());
        if (violation == null) {
            return true;
        }
        if (!caughtUp && violation.reason().dependsOnRegistry()) {
            return false;
        }
        counts.addInvalid(violation.reason());
        errors.add(index, inKey != null, violation.message());
        return true;
    }

    private @Nullable Violation check(
            @Nullable SchemaCheck check, RecordFieldCursor.Field data, RecordFieldCursor.Field header) {
        return check == null || data.length() < 0
                ? null
                : check.check(walk.records(), data.at(), data.length(), header.at(), header.length());
    }

    /** Keeps only memory that is charged. A check holds parsed schemas, which the registry's cache may have evicted. */
    private void suspend() {
        keyCheck = null;
        valueCheck = null;
        if (!retain(walk.copyBytes())) {
            walk.dropCopy();
        }
    }

    private boolean retain(int bytes) {
        boolean fits = bytes == 0 || shared.tryRetain(bytes);
        retainedBytes = fits ? bytes : 0;
        return fits;
    }

    private void conclude() {
        boolean audit = request.validation().audit();
        @Nullable BatchProblem unreadable = walk.problem();
        if (unreadable != null) {
            counts.addUnchecked(Obstacle.UNREADABLE_BATCH, uncheckedRecords());
            warn("Failed to validate a batch for {}-{}, and {} it: {}", unreadable.message());
            finish(audit ? null : unlessCorrupt(PartitionAppendResult.rejected(unreadable)), null);
            return;
        }
        if (!errors.isEmpty()) {
            warn("Schema validation failed in {}-{}; {} the batch. {}", errors.summary());
        }
        if (!errors.isEmpty() && !audit) {
            finish(unlessCorrupt(errors.refusal()), null);
        } else if (walk.isSingleBatch() && Repacking.changesCodec(request.records(), request.packing())) {
            repack();
        } else {
            finish(null, null);
        }
    }

    /** The append verifies the checksum of valid records. Corruption in transit must stay a retriable error. */
    private PartitionAppendResult unlessCorrupt(PartitionAppendResult refusal) {
        for (BatchCursor batches = new BatchCursor(request.records()); batches.next(); ) {
            @Nullable
            BatchProblem problem =
                    BatchValidator.checkIntegrity(batches.view(), batches.view().sizeInBytes());
            if (problem != null) {
                return PartitionAppendResult.rejected(problem);
            }
        }
        return refusal;
    }

    /** Saves the append from decompressing the batch again, unless the result cannot be retained. */
    @SuppressWarnings("ByteBufferBackingArray") // The whole array is retained, whatever part the buffer covers.
    private void repack() {
        switch (Repacking.ofDecompressed(
                request.records(), walk.records(), request.rules(), request.packing(), arrivalMs)) {
            case Repacking.Outcome.Packed(ByteBuffer batches) ->
                finish(null, retain(batches.array().length) ? batches : null);
            case Repacking.Outcome.Refused(BatchProblem problem) ->
                finish(PartitionAppendResult.rejected(problem), null);
        }
    }

    void onCaughtUp() {
        caughtUp = true;
    }

    /**
     * Ends it without a verdict. The error is one that all clients retry, and that tells them that nothing was written.
     */
    void giveUp(Obstacle obstacle, String reason) {
        giveUp(obstacle, ErrorCode.NOT_ENOUGH_REPLICAS, reason, null);
    }

    private void giveUp(Obstacle obstacle, ErrorCode error, String reason, @Nullable Throwable bug) {
        counts.addUnchecked(obstacle, uncheckedRecords());
        @Nullable
        PartitionAppendResult refusal = errors.isEmpty()
                ? PartitionAppendResult.failed(error, "The batch was not validated, because " + reason, -1, -1)
                : errors.refusal();
        finish(request.validation().audit() ? null : refusal, null);
        if (bug == null) {
            warn("Failed to validate a batch for {}-{}, and {} it: {}", reason);
        } else {
            // An exception's message may quote the record.
            Throwable trace = new Throwable(bug.getClass().getName());
            trace.setStackTrace(bug.getStackTrace());
            warn("Failed to validate a batch for {}-{}, and {} it; this is a bug", trace);
        }
    }

    private long uncheckedRecords() {
        long declared = 0;
        for (BatchCursor batches = new BatchCursor(request.records()); batches.next(); ) {
            declared += Math.max(0, batches.view().recordCount());
        }
        return Math.max(0, declared - index);
    }

    private void warn(String format, Object detail) {
        String action = request.validation().audit() ? "accepted" : "rejected";
        shared.warnings().log(format, request.topic(), request.key().partition(), action, detail);
    }

    private void finish(@Nullable PartitionAppendResult refusal, @Nullable ByteBuffer repacked) {
        walk.dropCopy();
        keyCheck = null;
        valueCheck = null;
        counts.addChecked(index);
        outcome = new ValidationOutcome(refusal, repacked, counts);
    }

    /** Null until it is done. */
    @Nullable
    ValidationOutcome outcome() {
        return outcome;
    }

    /** Must be called when the outcome is delivered. */
    void releaseMemory() {
        if (retainedBytes > 0) {
            shared.release(retainedBytes);
            retainedBytes = 0;
        }
    }
}
