package io.odradek.broker.share.rules;

import io.odradek.broker.coordinator.share.OffsetSpan;
import io.odradek.broker.coordinator.share.OffsetSpanMap;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.BatchCursor;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.batch.MalformedRecordException;
import io.odradek.log.batch.RecordStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A batch of dead-letter records (KIP-1191).
 *
 * @param records the original records that it covers, with their delivery counts
 */
public record DeadLetterBatch(ByteBuffer batch, List<OffsetSpan<Integer>> records) {
    private static final String PREFIX = "__dlq.errors.";

    /** No record is added once the batch has reached this size. */
    private static final int BATCH_BYTES = 256 << 10;

    /** A small compressed record may have millions of headers, each of which would become an object. */
    private static final int HEADERS_MAX = 10_000;

    /** A larger record is not copied. */
    private static final long RECORD_BYTES_MAX =
            Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 32);

    /** The source of the records, and their delivery count limit. */
    public record Origin(String group, String topic, int partition, int deliveriesMax) {}

    /** Builds a batch that covers at least the first record of {@code pending}, with only the context headers. */
    public static DeadLetterBatch withoutOriginals(Origin origin, List<OffsetSpan<Integer>> pending, long wallMs) {
        return build(origin, pending, _ -> null, wallMs);
    }

    /** Also copies the records that {@code source}, one batch, has. Empty if that batch is corrupt. */
    public static Optional<DeadLetterBatch> withOriginals(
            Origin origin, List<OffsetSpan<Integer>> pending, ByteBuffer source, long wallMs) {
        BatchCursor cursor = new BatchCursor(source);
        if (!cursor.next() || !cursor.view().isCrcValid()) {
            return Optional.empty();
        }
        try (var records = new RecordStream(cursor.view())) {
            return Optional.of(build(origin, pending, new Originals(records)::at, wallMs));
        }
    }

    private static DeadLetterBatch build(
            Origin origin,
            List<OffsetSpan<Integer>> pending,
            LongFunction<@Nullable LogRecord> originals,
            long wallMs) {
        BatchBuilder batch = new BatchBuilder();
        OffsetSpanMap<Integer> written = new OffsetSpanMap<>();
        for (OffsetSpan<Integer> span : pending) {
            for (long offset = span.first(); offset <= span.last() && batch.sizeInBytes() < BATCH_BYTES; offset++) {
                @Nullable LogRecord original = originals.apply(offset);
                List<LogRecord.Header> headers = context(origin, offset, span.value());
                if (original == null || original.headers().size() > HEADERS_MAX) {
                    batch.add(wallMs, null, null, headers);
                } else {
                    // The headers of an earlier dead-letter record would conflict with the new ones.
                    original.headers().stream()
                            .filter(header -> !header.key().startsWith(PREFIX))
                            .forEach(headers::add);
                    batch.add(wallMs, original.key(), original.value(), headers);
                }
                written.put(offset, offset, span.value());
            }
        }
        return new DeadLetterBatch(batch.build(), written.all());
    }

    /** Finds records by ascending offsets. */
    private static final class Originals {
        private final RecordStream records;
        private long reached = -1;

        Originals(RecordStream records) {
            this.records = records;
        }

        @Nullable
        LogRecord at(long offset) {
            try {
                while (reached < offset) {
                    reached = records.next() ? records.offset() : Long.MAX_VALUE;
                }
                return reached == offset && records.remaining() <= RECORD_BYTES_MAX ? records.readRecord() : null;
            } catch (MalformedRecordException e) {
                // The batch was produced malformed, and perhaps rejected by the consumer for that reason.
                reached = Long.MAX_VALUE;
                return null;
            }
        }
    }

    private static List<LogRecord.Header> context(Origin origin, long offset, int deliveries) {
        String reason = deliveries >= origin.deliveriesMax
                ? "The record was delivered as often as share.delivery.count.limit allows."
                : "A consumer rejected the record.";
        return new ArrayList<>(List.of(
                header("topic", origin.topic),
                header("partition", origin.partition),
                header("offset", offset),
                header("group", origin.group),
                header("delivery.count", deliveries),
                header("message", reason)));
    }

    private static LogRecord.Header header(String name, Object value) {
        return new LogRecord.Header(PREFIX + name, StandardCharsets.UTF_8.encode(value.toString()));
    }
}
