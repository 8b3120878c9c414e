package io.odradek.broker.validation;

import static io.odradek.broker.validation.ValidationHarness.MS;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.replica.request.PartitionAppendResult;
import io.odradek.broker.replica.request.ShardAppendRequest;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.replica.stats.ValidationCounts.Obstacle;
import io.odradek.broker.validation.SchemaValidation.ValidationLimits;
import io.odradek.common.schemas.validation.Violation;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.BatchRules;
import io.odradek.log.batch.Compression;
import io.odradek.log.batch.LogRecord;
import io.odradek.log.batch.Packing;
import io.odradek.log.batch.Repacking;
import io.odradek.log.batch.TimestampType;
import io.odradek.testing.Seeds;
import io.odradek.wire.api.ErrorCode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class ShardValidatorTest {
    private static final TopicValidation ENFORCE = requireNonNull(TopicValidation.of(
            Map.of("confluent.key.schema.validation", "true", "schema.validation.value.payload", "true")));
    private static final TopicValidation AUDIT = new TopicValidation(ENFORCE.key(), ENFORCE.value(), true);

    private final ValidationHarness harness = new ValidationHarness(new ValidationLimits(2, 1 << 20, 1 << 20));

    @ParameterizedTest
    @EnumSource
    void findsEachInvalidKeyValueAndHeader(Compression codec) {
        ByteBuffer batch = new BatchBuilder()
                .compression(codec)
                .add(0, text("key"), null)
                .add(0, text("bad key"), text("value"))
                .add(0, null, text("bad value"))
                .add(0, null, text("bad"), List.of(valueHeader("bad first"), valueHeader("last"), header("x", "bad")))
                .add(0, text("key"), text(""), List.of(header("__key_schema_id", "bad header")))
                .add(0, null, text("bad prefix"), List.of(valueHeader("first"), valueHeader(null)))
                .build();

        ValidationOutcome outcome = validate(ENFORCE, batch);

        PartitionAppendResult refusal = requireNonNull(outcome.refusal());
        assertEquals(ErrorCode.INVALID_RECORD, refusal.error());
        assertEquals(List.of(1, 2, 4, 5), refusal.invalidRecords());
        assertEquals(
                List.of(
                        "Record 1 has an invalid key: bad key.",
                        "Record 2 has an invalid value: bad value.",
                        "Record 4 has an invalid key: bad header.",
                        "Record 5 has an invalid value: bad prefix."),
                refusal.recordMessages());
        assertEquals(6, outcome.counts().checked());

        ValidationOutcome audited = validate(AUDIT, batch);
        assertNull(audited.refusal());
        assertEquals(4, audited.counts().invalid(Violation.Reason.INVALID_PAYLOAD));
    }

    @Test
    void checksEveryBatchOfARequest() {
        ByteBuffer first = batch(Compression.GZIP, "a", "b");
        ByteBuffer second = batch(Compression.NONE, "c", "bad");
        ByteBuffer both = ByteBuffer.allocate(first.remaining() + second.remaining());

        assertEquals(List.of(3), refusal(both.put(first).put(second).flip()).invalidRecords());
    }

    @Test
    void boundsTheRecordErrors() {
        assertEquals(
                RecordErrors.RECORDS_MAX,
                refusal(repeated(Compression.NONE, 5_000, "bad"))
                        .invalidRecords()
                        .size());
        List<String> messages =
                refusal(repeated(Compression.ZSTD, 100, "bad".repeat(1_000))).recordMessages();
        assertTrue(String.join("", messages).length() < 18_000);
        assertEquals(
                5_000,
                validate(AUDIT, repeated(Compression.NONE, 5_000, "bad"))
                        .counts()
                        .invalid(Violation.Reason.INVALID_PAYLOAD));
    }

    @ParameterizedTest
    @EnumSource
    void refusesRecordsThatTheHeaderHides(Compression codec) {
        ByteBuffer batch = batch(codec, "good", "bad");
        batch.putInt(BatchFormat.RECORD_COUNT, 1).putInt(BatchFormat.LAST_OFFSET_DELTA, 0);
        assertEquals(ErrorCode.CORRUPT_MESSAGE, refusal(batch).error());
        assertEquals(ErrorCode.INVALID_RECORD, refusal(withChecksum(batch)).error());
    }

    @Test
    void checksExactlyTheValuesThatAConsumerReads() {
        long seed = Seeds.first();
        SplittableRandom random = new SplittableRandom(seed);
        int accepted = 0;
        for (int run = 0; run < 5_000; run++) {
            ByteBuffer batch = new BatchBuilder()
                    .add(0, null, text("first"), List.of(header("h", "v")))
                    .add(300, null, text("x".repeat(70)))
                    .add(1, null, null)
                    .build();
            for (int i = random.nextInt(3); i >= 0; i--) {
                batch.put(random.nextInt(BatchFormat.RECORD_COUNT, batch.limit()), (byte) random.nextInt());
            }
            harness.checked.clear();
            ValidationOutcome outcome = validate(ENFORCE, withChecksum(batch));
            assertEquals(0, outcome.counts().unchecked(Obstacle.INTERNAL_ERROR), "seed " + seed);
            if (outcome.refusal() == null) {
                accepted++;
                List<String> consumed = new ArrayList<>();
                for (var record : MemoryRecords.readableRecords(batch).records()) {
                    if (record.hasKey()) {
                        consumed.add(StandardCharsets.UTF_8.decode(record.key()).toString());
                    }
                    if (record.hasValue()) {
                        consumed.add(
                                StandardCharsets.UTF_8.decode(record.value()).toString());
                    }
                }
                assertEquals(consumed, harness.checked, "seed " + seed);
            }
        }
        assertTrue(accepted > 1_000 && accepted < 4_500, accepted + " accepted");
    }

    @Test
    void aBatchBeyondTheDecompressionLimitIsTooLarge() {
        ByteBuffer bomb = repeated(Compression.GZIP, 3, "x".repeat(500_000));
        assertEquals(ErrorCode.MESSAGE_TOO_LARGE, refusal(bomb).error());

        ValidationOutcome audited = validate(AUDIT, bomb);
        assertNull(audited.refusal());
        assertEquals(3, audited.counts().unchecked(Obstacle.UNREADABLE_BATCH));
    }

    @ParameterizedTest
    @EnumSource
    void appliesTheTopicsCodecAndKeyRuleInTheSamePass(Compression codec) {
        harness.packing = new Packing(codec == Compression.LZ4 ? Compression.NONE : Compression.LZ4);
        ByteBuffer batch = batch(codec, "a", "b");
        ByteBuffer repacked = requireNonNull(validate(ENFORCE, batch).repacked());
        assertEquals(Repacking.of(batch, harness.rules, harness.packing, 0), new Repacking.Outcome.Packed(repacked));

        harness.rules = new BatchRules(1 << 20, TimestampType.CREATE_TIME, Long.MAX_VALUE, Long.MAX_VALUE, true);
        assertEquals(List.of(0, 1), refusal(batch).invalidRecords());
        assertEquals(0, harness.shared.retainedBytes());
    }

    @Test
    void aSchemaFromAnotherNodeIsAcceptedAtOnceAndDelaysNoOtherCheck() {
        validate(ENFORCE, batch(Compression.NONE, "a"));
        List<String> order = new ArrayList<>();
        // The round that is in flight began before the registration, so the second batch must not rely on it.
        var early = harness.submit("t", ENFORCE, batch(Compression.NONE, "id0"));
        harness.run(RegistryCatchUp.INTERVAL_NANOS + MS / 2);
        assertEquals(2, harness.catchUps);
        harness.registered.add("id1");
        var waiting = harness.submit("t", ENFORCE, batch(Compression.GZIP, "a", "id1"));
        var known = harness.submit("t", ENFORCE, batch(Compression.NONE, "a"));
        var _ = waiting.thenRun(() -> order.add("waiting"));
        var _ = known.thenRun(() -> order.add("known"));
        var _ = harness.submit("other", ENFORCE, batch(Compression.NONE, "a")).thenRun(() -> order.add("other"));

        assertNotNull(harness.await(early).refusal());
        assertNull(harness.await(waiting).refusal());
        assertEquals(List.of("known", "other", "waiting"), order);
        assertEquals(0, harness.shared.retainedBytes());
    }

    @Test
    void aFloodOfUnknownIdsSharesPacedRounds() {
        List<CompletableFuture<ValidationOutcome>> outcomes = new ArrayList<>();
        for (int i = 0; i < 2_000; i++) {
            outcomes.add(harness.submit("t" + i % 7, ENFORCE, batch(Compression.NONE, "id" + i, "id-" + i)));
            harness.run(MS / 2);
        }
        for (CompletableFuture<ValidationOutcome> outcome : outcomes) {
            assertEquals(2, harness.await(outcome).counts().invalid(Violation.Reason.UNKNOWN_SCHEMA));
        }
        assertTrue(harness.catchUps <= 51, harness.catchUps + " rounds in 1 s");
    }

    @Test
    void anUnreadableRegistryIsRetriableAndDoesNotStopKnownSchemas() {
        harness.registered.add("id1");
        validate(ENFORCE, batch(Compression.NONE, "id1"));
        harness.registered.add("id2");
        harness.registryHangs = true;
        harness.timeoutNanos = 3_000 * MS;

        assertEquals(
                ErrorCode.NOT_ENOUGH_REPLICAS,
                refusal(batch(Compression.NONE, "id2")).error());
        assertEquals(3, harness.nanoTime() / (1_000 * MS));
        harness.run(RegistryCatchUp.TIMEOUT_NANOS);
        long failingSince = harness.nanoTime();
        assertEquals(
                ErrorCode.NOT_ENOUGH_REPLICAS,
                refusal(batch(Compression.NONE, "id2")).error());
        assertNull(validate(ENFORCE, batch(Compression.NONE, "id1")).refusal());
        ValidationOutcome audited = validate(AUDIT, batch(Compression.NONE, "id1", "id2", "id1"));
        assertNull(audited.refusal());
        assertEquals(1, audited.counts().checked());
        assertEquals(2, audited.counts().unchecked(Obstacle.REGISTRY_UNAVAILABLE));
        assertEquals(failingSince, harness.nanoTime());

        harness.registryHangs = false;
        harness.run(RegistryCatchUp.TIMEOUT_NANOS + RegistryCatchUp.RETRY_NANOS);
        assertNull(validate(ENFORCE, batch(Compression.NONE, "id2")).refusal());
    }

    @Test
    void anErrorInTheValidatorFailsOnlyItsBatch() {
        var crashing = harness.submit("t", ENFORCE, batch(Compression.LZ4, "a", "crash"));
        var audited = harness.submit("t", AUDIT, batch(Compression.NONE, "crash"));
        var next = harness.submit("t", ENFORCE, batch(Compression.NONE, "a"));

        assertNull(harness.await(next).refusal());
        assertEquals(
                ErrorCode.UNKNOWN_SERVER_ERROR,
                requireNonNull(crashing.join().refusal()).error());
        assertNull(audited.join().refusal());
        assertEquals(1, audited.join().counts().unchecked(Obstacle.INTERNAL_ERROR));
    }

    @Test
    void aBusyRegistryGivesARetriableError() {
        var outcome = validate(ENFORCE, batch(Compression.LZ4, "a", "busy"));

        assertEquals(
                ErrorCode.NOT_ENOUGH_REPLICAS, requireNonNull(outcome.refusal()).error());
        assertEquals(1, outcome.counts().unchecked(Obstacle.REGISTRY_UNAVAILABLE));
    }

    @Test
    void expensiveTopicsDelayAnotherByOneSliceEach() {
        validate(ENFORCE, batch(Compression.NONE, "a"));
        harness.checked.clear();
        harness.timeoutNanos = 1_000 * MS;
        List<CompletableFuture<ValidationOutcome>> expensive = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            expensive.add(harness.submit("t" + i % 3, ENFORCE, repeated(Compression.NONE, 10_000, "slow")));
        }
        validate(ENFORCE, batch(Compression.NONE, "cheap"));

        assertEquals(3 * FairScheduler.SLICE_NANOS / MS, harness.checked.indexOf("cheap"));
        for (CompletableFuture<ValidationOutcome> outcome : expensive) {
            assertEquals(
                    ErrorCode.NOT_ENOUGH_REPLICAS,
                    requireNonNull(harness.await(outcome).refusal()).error());
            assertTrue(outcome.join().counts().unchecked(Obstacle.TIMEOUT) > 9_000);
        }
    }

    @Test
    void pausedBatchesStayWithinTheMemoryBudget() {
        List<String> values = new ArrayList<>(Collections.nCopies(10, "slow"));
        values.addAll(List.of("x".repeat(200_000), "bad"));
        List<CompletableFuture<ValidationOutcome>> outcomes = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            outcomes.add(harness.submit("t", ENFORCE, batch(Compression.ZSTD, values.toArray(String[]::new))));
        }
        for (CompletableFuture<ValidationOutcome> outcome : outcomes) {
            assertEquals(
                    List.of(11),
                    requireNonNull(harness.await(outcome).refusal()).invalidRecords());
        }
        assertEquals(20 * 12, harness.checked.size());
        assertTrue(harness.retainedBytesPeak > 200_000 && harness.retainedBytesPeak <= 1 << 20);
        assertEquals(0, harness.shared.retainedBytes());
    }

    @Test
    void aResponseListsOnlyItsFirstRecordErrorsButRefusesEveryBatch() {
        var request = new ShardAppendRequest((_, _) -> {}, (short) 1, 1);
        var item = new ShardAppendRequest.Item(0, new PartitionKey(new UUID(1, 1), 0), ByteBuffer.allocate(0), null);
        var invalid = PartitionAppendResult.invalidRecords(
                "invalid", IntStream.range(0, 100).boxed().toList(), List.of());
        for (int batch = 0; batch < 100; batch++) {
            PartitionAppendResult refusal =
                    requireNonNull(request.refuse(item, invalid).refusal());
            assertEquals(ErrorCode.INVALID_RECORD, refusal.error());
            assertEquals(batch < 10 ? 100 : 0, refusal.invalidRecords().size());
        }
    }

    private ValidationOutcome validate(TopicValidation validation, ByteBuffer records) {
        return harness.await(harness.submit("t", validation, records));
    }

    private PartitionAppendResult refusal(ByteBuffer records) {
        return requireNonNull(validate(ENFORCE, records).refusal());
    }

    private static ByteBuffer batch(Compression codec, String... values) {
        BatchBuilder batch = new BatchBuilder().compression(codec);
        for (String value : values) {
            batch.add(0, null, text(value));
        }
        return batch.build();
    }

    private static ByteBuffer repeated(Compression codec, int count, String value) {
        return batch(codec, Collections.nCopies(count, value).toArray(String[]::new));
    }

    private static ByteBuffer withChecksum(ByteBuffer batch) {
        CRC32C crc = new CRC32C();
        crc.update(batch.duplicate().position(BatchFormat.ATTRIBUTES));
        return batch.putInt(BatchFormat.CRC, (int) crc.getValue());
    }

    private static LogRecord.Header valueHeader(@Nullable String value) {
        return header("__value_schema_id", value);
    }

    private static LogRecord.Header header(String name, @Nullable String value) {
        return new LogRecord.Header(name, value == null ? null : text(value));
    }

    private static ByteBuffer text(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }
}
