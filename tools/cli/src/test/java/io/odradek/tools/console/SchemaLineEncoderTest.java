package io.odradek.tools.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.PropertyArguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SchemaLineEncoderTest {
    private static ProducerRecord<byte[], byte[]> encode(SchemaFormatName format, String arguments, String line) {
        Properties properties = PropertyArguments.parse(List.of(arguments.split("\\|")));
        return new SchemaLineEncoder(new FakeSchemaClient(), format, "t", Utils.propsToStringMap(properties))
                .encode(new LineParser("t", properties).parse(line), 7);
    }

    private static ProducerRecord<byte[], byte[]> encode(String arguments, String line) {
        return encode(SchemaFormatName.AVRO, arguments, line);
    }

    @Test
    void thePropertiesSelectTheSchemaAndItsSubject(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("saved on Windows.avsc"), "\uFEFFS\r\n", UTF_8);
        String strategy = "|value.subject.name.strategy=io.confluent.kafka.serializers.subject.";
        Map.of(
                        "value.schema=S",
                        "register t-value S[]",
                        "value.schema.file=" + file,
                        "register t-value S[]",
                        "value.schema.id= 4",
                        "id 4",
                        "use.latest.version=true",
                        "version t-value -1",
                        "value.schema=S|auto.register=false|use.latest.version=true",
                        "version t-value -1",
                        "value.schema=S|auto.register.schemas=false|normalize.schemas=true",
                        "look up t-value true",
                        "value.schema=S|value.refs=[{\"name\":\"n\",\"subject\":\"r\",\"version\":1}]",
                        "register t-value S[r]",
                        "value.schema=S" + strategy + "RecordNameStrategy",
                        "register a.First S[]",
                        "value.schema=S|value.schema.full.name=a.Second" + strategy + "TopicRecordNameStrategy",
                        "register t-a.Second S[]")
                .forEach((arguments, request) -> assertEquals(
                        request + "#{}", new String(encode(arguments, "{}").value(), UTF_8), arguments));
    }

    @Test
    void keysHeadersAndTombstones() {
        String keyed = "value.schema.id=1|parse.key=true|null.marker=-|";
        assertEquals(
                "id 2#k", new String(encode(keyed + "key.schema.id=2", "k\tv").key(), UTF_8));
        assertEquals(
                "k",
                new String(
                        encode(keyed + "key.serializer=x.StringSerializer", "k\tv")
                                .key(),
                        UTF_8));
        assertArrayEquals(
                new byte[] {0, 0, 1, 0},
                encode(keyed + "key.serializer=IntegerSerializer", "256\tv").key());

        String inHeader = "value.schema.id=1|null.marker=-|value.schema.id.serializer=HeaderSchemaIdSerializer";
        var record = encode(inHeader, "v");
        assertEquals("v", new String(record.value(), UTF_8));
        assertEquals(
                "guid",
                new String(record.headers().lastHeader("__value_schema_id").value(), UTF_8));
        var tombstone = encode(inHeader, "-");
        assertNull(tombstone.value());
        assertEquals(0, tombstone.headers().toArray().length);
    }

    @Test
    void mistakesNameTheProperty() {
        Map.of(
                        "a=b", "set the property value.schema,",
                        "value.schema=S|value.schema.id=1", "only one of value.schema and value.schema.id",
                        "value.schema.id=one", "value.schema.id must be a number",
                        "value.schema.file=missing.avsc", "missing.avsc cannot be read: it does not exist",
                        "value.schema=S|value.refs=[{}]", "value.refs must be like",
                        "value.schema=S|auto.register=no", "auto.register must be true or false",
                        "value.schema=S|parse.key=true", "key.serializer=StringSerializer",
                        "value.schema=S|parse.key=true|key.serializer=LongSerializer", "line 7 is not a whole number")
                .forEach((arguments, expected) -> {
                    var failure = assertThrows(CommandException.class, () -> encode(arguments, "k\tv"), arguments);
                    assertTrue(String.valueOf(failure.getMessage()).contains(expected), failure::getMessage);
                });
        var failure =
                assertThrows(CommandException.class, () -> encode(SchemaFormatName.JSON, "value.schema.id=1", "v"));
        assertEquals("The value schema, id 1, has the type AVRO, but this command writes JSON", failure.getMessage());
    }
}
