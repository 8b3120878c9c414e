package io.odradek.tools.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.schemas.client.SchemaClientException;
import io.odradek.tools.cli.CommandException;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class SchemaFormatterTest {
    private static final TopicPartition PARTITION = new TopicPartition("t", 0);

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream output = new PrintStream(printed, true, UTF_8);

    private static SchemaFormatter formatter(boolean requiresSchema, Map<String, String> properties) {
        return new SchemaFormatter(new RecordPrinter(), requiresSchema, properties, _ -> new FakeSchemaClient());
    }

    private static ConsumerRecord<byte[], byte[]> record(long offset, String key, @Nullable String value) {
        return new ConsumerRecord<>("t", 0, offset, key.getBytes(UTF_8), value == null ? null : value.getBytes(UTF_8));
    }

    @Test
    void idsFollowTheKeyAndTheValue() {
        var formatter =
                formatter(false, Map.of("print.key", "true", "print.schema.ids", " TRUE", "schema.id.separator", ":"));
        var withHeaders = record(2, "k", "v");
        withHeaders
                .headers()
                .add("__value_schema_id", "8".getBytes(UTF_8))
                .add("__value_schema_id", "9".getBytes(UTF_8));
        for (var record : List.of(record(0, "1#k", "2#v"), record(1, "plain", null), withHeaders)) {
            formatter.writeTo(record, output);
        }
        assertEquals("k:1\tv:2\nplain:null\tnull:null\nk:null\tv:9\n", printed.toString(UTF_8));
    }

    @Test
    void aKeyThatIsNotPrintedOrHasADeserializerIsNotDecoded() {
        formatter(true, Map.of()).writeTo(record(0, "INVALID#k", "2#v"), output);
        String strings = "org.apache.kafka.common.serialization.StringDeserializer";
        formatter(true, Map.of("print.key", "true", "key.deserializer", strings))
                .writeTo(record(0, "1#k", "2#v"), output);
        assertEquals("v\n1#k\tv\n", printed.toString(UTF_8));
    }

    @Test
    void onlyTheRecordsOwnFailuresAreSkipped() {
        var consumer = consumerOf("plain", "NOT_FOUND#v", "1#good", "UNAVAILABLE#v", "1#later");
        var errors = new StringWriter();
        var loop = new ConsoleConsumerLoop(
                consumer,
                formatter(true, Map.of("print.offset", "true")),
                output,
                new PrintWriter(errors),
                5,
                -1,
                true);
        var failure = assertThrows(SchemaClientException.class, () -> loop.run(() -> {}));
        assertEquals("Failed to decode the value at t-0 offset 3: failed", failure.getMessage());
        assertEquals("Offset:2\tgood\n", printed.toString(UTF_8));
        assertTrue(errors.toString().contains("offset 0: unknown magic byte"), errors::toString);
        assertEquals(3, consumer.position(PARTITION));
    }

    @Test
    void recordsThatWerePolledButNotReachedAreNotCommitted() {
        var errors = new PrintWriter(new StringWriter());
        var limited = consumerOf("1#a", "1#b", "1#c", "1#d");
        new ConsoleConsumerLoop(limited, new RecordPrinter(), output, errors, 2, -1, false).run(() -> {});
        assertEquals(2, limited.position(PARTITION));

        var failing = consumerOf("1#a", "INVALID#b", "1#c", "1#d");
        var loop = new ConsoleConsumerLoop(failing, formatter(true, Map.of()), output, errors, 4, -1, false);
        assertThrows(SchemaClientException.class, () -> loop.run(() -> {}));
        assertEquals(2, failing.position(PARTITION));

        var unlinked = consumerOf("1#a", "1#b");
        var broken = new ConsoleConsumerLoop(
                unlinked,
                (_, _) -> {
                    throw new NoClassDefFoundError();
                },
                output,
                errors,
                2,
                -1,
                true);
        assertThrows(NoClassDefFoundError.class, () -> broken.run(() -> {}));
        assertEquals(0, unlinked.position(PARTITION));
    }

    private static MockConsumer<byte[], byte[]> consumerOf(String... values) {
        var consumer = new MockConsumer<byte[], byte[]>("earliest");
        consumer.assign(List.of(PARTITION));
        consumer.updateBeginningOffsets(Map.of(PARTITION, 0L));
        for (int offset = 0; offset < values.length; offset++) {
            consumer.addRecord(record(offset, "k", values[offset]));
        }
        return consumer;
    }

    @Test
    void confluentsDeserializerNeedsTheUrl() {
        var properties = Map.of("value.deserializer", "io.confluent.kafka.serializers.KafkaAvroDeserializer");
        var failure =
                assertThrows(CommandException.class, () -> Formatters.named("DefaultMessageFormatter", properties));
        assertTrue(String.valueOf(failure.getMessage()).endsWith("schema.registry.url"), failure::getMessage);
    }
}
