package io.odradek.broker.fetch;

import io.odradek.broker.convert.ConversionExecutor;
import io.odradek.broker.convert.ConvertedRecords;
import io.odradek.broker.convert.LegacyErrorCodes;
import io.odradek.broker.net.RateLimitedLogger;
import io.odradek.log.batch.BatchProblem;
import io.odradek.log.batch.DownConversion;
import io.odradek.log.batch.RejectReason;
import io.odradek.log.partition.LogSlice;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.ByteRecords;
import io.odradek.wire.codec.Limits;
import io.odradek.wire.message.FetchResponse.PartitionData;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Down-converts the batches of a fetch response to message format 0 (Fetch versions 0 and 1) or 1 (versions 2 and 3),
 * one partition at a time. Blocks, so it must run on an I/O thread.
 */
final class FetchDownConverter {
    private static final Logger LOG = LoggerFactory.getLogger(FetchDownConverter.class);
    private static final RateLimitedLogger REJECTION_LOG = new RateLimitedLogger(LOG);
    private static final short FORMAT_1_VERSION = 2;
    private static final short FORMAT_2_VERSION = 4;

    private final PendingFetch call;
    private final FetchSessionCache sessions;
    private final ConversionExecutor conversions;
    private int remainingBytes;
    private boolean first = true;

    private FetchDownConverter(PendingFetch call, FetchSessionCache sessions) {
        this.call = call;
        this.sessions = sessions;
        this.conversions = sessions.conversions();
    }

    /** Whether a client with this Fetch version understands only message formats 0 and 1. */
    static boolean needsDownConversion(short version) {
        return version < FORMAT_2_VERSION;
    }

    /** Replaces every {@link SliceRecords}, and closes its slice. */
    static void convert(
            Map<FetchSessionPartition, PartitionData> entries, PendingFetch call, FetchSessionCache sessions) {
        FetchDownConverter fetch = new FetchDownConverter(call, sessions);
        int granted = fetch.conversions.grant(Math.max(1, call.bytesMax()));
        fetch.remainingBytes = granted;
        try {
            entries.replaceAll(fetch::convert);
        } finally {
            fetch.conversions.release(granted);
        }
    }

    @SuppressWarnings("CatchingUnchecked") // A failure in one partition must not fail the others.
    private PartitionData convert(FetchSessionPartition partition, PartitionData data) {
        if (!(data.records() instanceof SliceRecords records)) {
            return data;
        }
        LogSlice slice = records.take();
        try (slice) {
            if ((remainingBytes <= 0 && !first) || !call.responder().isAwaited()) {
                return withoutRecords(data, ErrorCode.NONE);
            }
            ByteBuffer batches = ByteBuffer.allocate(slice.sizeInBytes());
            slice.copyTo(batches);
            int validBytes = slice.validBytes();
            if (validBytes < slice.sizeInBytes()) {
                sessions.reportCorruption(partition, slice.firstOffset());
                batches.position(Math.min(validBytes, batches.position()));
            }
            if (validBytes == 0) {
                return storageError(data);
            }
            return converted(
                    data,
                    DownConversion.convert(
                            batches.flip(),
                            slice.firstOffset(),
                            (byte) (call.context().apiVersion() < FORMAT_1_VERSION ? 0 : 1),
                            Math.min(partition.bytesMax(), remainingBytes),
                            DownConversion.UNPACKED_BYTES_MAX));
        } catch (IOException e) {
            LOG.warn("Failed to read partition {} from {}.", data.partitionIndex(), slice, e);
            return storageError(data);
        } catch (RuntimeException | Error e) {
            LOG.error("Failed to down-convert {}. This is a bug.", slice, e);
            return withoutRecords(data, ErrorCode.UNKNOWN_SERVER_ERROR);
        }
    }

    private PartitionData converted(PartitionData data, DownConversion.Converted converted) {
        ByteBuffer messages = converted.messages();
        if (!messages.hasRemaining()) {
            @Nullable BatchProblem problem = converted.problem();
            if (problem == null) {
                return withoutRecords(data, ErrorCode.NONE);
            }
            // Rate-limited, because the client retries immediately.
            REJECTION_LOG.log(
                    "Failed to down-convert records for client '{}' at {} in partition {}: {}",
                    call.context().clientId(),
                    call.context().clientHost(),
                    data.partitionIndex(),
                    problem.message());
            return withoutRecords(
                    data,
                    problem.reason() == RejectReason.UNUSABLE_CODEC
                            ? ErrorCode.UNKNOWN_SERVER_ERROR
                            : ErrorCode.CORRUPT_MESSAGE);
        }
        first = false;
        remainingBytes -= messages.remaining();
        conversions.charge(ConvertedRecords.chargeOf(messages));
        return data.toBuilder()
                .records(new ConvertedRecords(messages, conversions))
                .build();
    }

    private PartitionData storageError(PartitionData data) {
        return withoutRecords(data, LegacyErrorCodes.fetch(call.context().apiVersion(), ErrorCode.KAFKA_STORAGE_ERROR));
    }

    private static PartitionData withoutRecords(PartitionData data, ErrorCode error) {
        return data.toBuilder()
                .errorCode(error.code())
                .records(new ByteRecords(Limits.EMPTY))
                .build();
    }
}
