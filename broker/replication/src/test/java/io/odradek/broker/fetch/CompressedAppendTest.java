package io.odradek.broker.fetch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.Compression;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.TimestampType;
import io.odradek.wire.api.ErrorCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Where and whether a leader validates compressed batches. */
final class CompressedAppendTest {
    private static final String TOPIC = "spool";

    private final TwoShardBroker broker = new TwoShardBroker();
    private final List<ErrorCode> results = new ArrayList<>();

    CompressedAppendTest() throws IOException {
        broker.topics(List.of(1), TOPIC);
    }

    @Test
    void anUnfinishedStreamIsRefusedUnlessTheTopicSkipsTheValidation() {
        append(unfinished(10));
        broker.configuredTopic(TOPIC, "compression.validation.enable", "false");
        append(unfinished(10));

        assertEquals(List.of(ErrorCode.INVALID_RECORD, ErrorCode.NONE), results);
    }

    @Test
    void aLargeBatchLeavesTheEventLoopAndKeepsItsPlace() {
        broker.blockDisk();
        append(unfinished(10), unfinished(5 << 20), batch(65 << 20), batch(5 << 20));
        assertEquals(List.of(ErrorCode.INVALID_RECORD), results);

        broker.unblockDisk();
        assertEquals(
                List.of(
                        ErrorCode.INVALID_RECORD,
                        ErrorCode.INVALID_RECORD,
                        ErrorCode.MESSAGE_TOO_LARGE,
                        ErrorCode.NONE),
                results);
    }

    @Test
    void theEventLoopDecompressesOnlyAFewMegabytesAtATime() {
        ByteBuffer megabyte = unfinished(1_100_000);
        broker.blockDisk();
        for (int i = 0; i < 10; i++) {
            append(megabyte);
        }
        assertEquals(10, results.size());

        append(Collections.nCopies(40, megabyte).toArray(ByteBuffer[]::new));
        assertEquals(14, results.size());
        broker.unblockDisk();
        assertEquals(Collections.nCopies(50, ErrorCode.INVALID_RECORD), results);
    }

    private void append(ByteBuffer... batches) {
        for (ByteBuffer batch : batches) {
            broker.appendOnly(TOPIC, 0, batch, result -> results.add(result.error()));
        }
        broker.run();
    }

    private static ByteBuffer batch(int valueBytes) {
        return new BatchBuilder()
                .compression(Compression.GZIP)
                .add(1, null, ByteBuffer.allocate(valueBytes))
                .build();
    }

    private static ByteBuffer unfinished(int valueBytes) {
        ByteBuffer batch = batch(valueBytes);
        batch.limit(batch.limit() - 4).putInt(BatchFormat.LENGTH, batch.limit() - BatchFormat.PREFIX);
        new RecordBatchView().wrap(batch, 0).setMaxTimestamp(TimestampType.CREATE_TIME, 1); // Updates the checksum.
        return batch;
    }
}
