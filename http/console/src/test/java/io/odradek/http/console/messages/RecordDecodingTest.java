package io.odradek.http.console.messages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.http.console.http.RequestParams;
import io.odradek.http.server.HttpError;
import io.odradek.log.batch.LogRecord;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.apache.kafka.common.serialization.DoubleSerializer;
import org.apache.kafka.common.serialization.FloatSerializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.ShortSerializer;
import org.apache.kafka.common.serialization.UUIDSerializer;
import org.junit.jupiter.api.Test;

/** Tests the formats of keys, values and headers, and the search filter that uses them. */
final class RecordDecodingTest {
    private static final UUID ID = UUID.fromString("f23e4567-e89b-12d3-a456-426614174000");

    private static <T> void assertAgrees(PayloadFormat format, Serializer<T> serializer, List<T> values) {
        for (T value : values) {
            byte[] bytes = serializer.serialize("t", value);
            assertArrayEquals(bytes, format.encode("value", "\uFEFF " + value + "\r\n"), format + " " + value);
            assertEquals(Decoded.of(value.toString()), format.decode(ByteBuffer.wrap(bytes)));
            assertNotNull(
                    format.decode(ByteBuffer.wrap(bytes, 1, bytes.length - 1)).problem());
        }
    }

    @Test
    void formatsAgreeWithKafkasSerializers() {
        assertAgrees(PayloadFormat.SHORT, new ShortSerializer(), List.of(Short.MIN_VALUE, Short.MAX_VALUE));
        assertAgrees(PayloadFormat.INTEGER, new IntegerSerializer(), List.of(Integer.MIN_VALUE, -1, 0, 258));
        assertAgrees(PayloadFormat.LONG, new LongSerializer(), List.of(Long.MIN_VALUE, (1L << 53) + 1, Long.MAX_VALUE));
        assertAgrees(PayloadFormat.FLOAT, new FloatSerializer(), List.of(0.1f, -0f, Float.MAX_VALUE, Float.NaN));
        assertAgrees(
                PayloadFormat.DOUBLE, new DoubleSerializer(), List.of(0.1, Double.MIN_VALUE, Double.NEGATIVE_INFINITY));
        assertAgrees(PayloadFormat.UUID, new UUIDSerializer(), List.of(ID));
        assertAgrees(
                PayloadFormat.UUID_BYTES,
                (_, id) -> ByteBuffer.allocate(16)
                        .putLong(id.getMostSignificantBits())
                        .putLong(id.getLeastSignificantBits())
                        .array(),
                List.of(ID));
        assertArrayEquals(new byte[] {3, (byte) 232}, PayloadFormat.SHORT.encode("key", "+1,000"));
        assertNotNull(PayloadFormat.UUID.decode(UTF_8.encode("x".repeat(36))).problem());
    }

    @Test
    void inputThatDoesNotFitIsRefusedInsteadOfRounded() {
        Map.of(
                        PayloadFormat.SHORT, List.of("32768", "-32769", ""),
                        PayloadFormat.INTEGER, List.of("2147483648", "1.0", "1,5"),
                        PayloadFormat.LONG, List.of("9223372036854775808", "0x10"),
                        PayloadFormat.FLOAT, List.of("1e39", "1f", "1,5"),
                        PayloadFormat.DOUBLE, List.of("1e309", "."),
                        PayloadFormat.UUID, List.of("1-1-1-1-1"))
                .forEach((format, inputs) -> inputs.forEach(input -> assertEquals(
                        400,
                        assertThrows(HttpError.class, () -> format.encode("key", input), input)
                                .status())));
    }

    @Test
    void arbitraryBytesInAnInternalTopicAreDecodedOrExplained() {
        var random = new Random(1);
        int decoded = 0;
        for (String topic : List.of("__consumer_offsets", "__transaction_state", "__share_group_state")) {
            var decoder = RecordDecoder.of(topic, new RequestParams(""));
            for (int i = 0; i < 20_000; i++) {
                var record = new LogRecord(0, 0, smallBytes(random), smallBytes(random), List.of());
                for (Decoded part : List.of(decoder.key(record), decoder.value(record))) {
                    assertTrue((part.text() == null) != (part.problem() == null));
                    decoded += part.text() == null ? 0 : 1;
                }
            }
        }
        assertTrue(decoded > 1000, "only " + decoded + " inputs were well-formed");
    }

    /** Mostly zeros, so that types, versions and lengths are often valid. */
    private static ByteBuffer smallBytes(Random random) {
        byte[] bytes = new byte[random.nextInt(60)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (random.nextInt(4) == 0 ? random.nextInt(-1, 24) : 0);
        }
        return ByteBuffer.wrap(bytes);
    }

    @Test
    void filtersCombineAndHeaderNameAndValueMustMatchTheSameHeader() {
        var record = new LogRecord(
                0,
                0,
                ByteBuffer.allocate(4).putInt(0, 7),
                ByteBuffer.allocate(8).putLong(0, '4'),
                List.of(
                        new LogRecord.Header("trace", UTF_8.encode("abc-Ž")),
                        new LogRecord.Header("try", ByteBuffer.allocate(4).putInt(0, 3)),
                        new LogRecord.Header("empty", null)));
        Map<Boolean, List<String>> queries = Map.of(
                true,
                List.of(
                        "header=+empty+",
                        "headerValue=c-Ž",
                        "header=trace&headerValue=abc",
                        "header=try&headerValue=3&headerAs=integer",
                        "headerValue=0003&headerAs=hex",
                        "key=7&keyAs=integer&header=try&contains=52&valueAs=long",
                        "contains=4"),
                false,
                List.of(
                        "header=tr",
                        "header=try&headerValue=abc",
                        "header=empty&headerValue=a",
                        "headerValue=3&headerAs=short",
                        "key=8&keyAs=integer&header=try",
                        "header=try&contains=4&valueAs=long"));
        queries.forEach((matches, list) -> list.forEach(query -> {
            var params = new RequestParams(query);
            assertEquals(
                    matches,
                    RecordSearchFilter.of(params, RecordDecoder.of("t", params)).test(record),
                    query);
        }));
    }
}
