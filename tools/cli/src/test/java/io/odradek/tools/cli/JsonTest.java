package io.odradek.tools.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

final class JsonTest {

    @Test
    void parsingAndWritingRoundTrips() {
        String text = "{\"a\":[1,-2,1.5,true,false,null],\"b\":{},\"c\":[],\"d\":\"q\\\"\\\\\\n\\u0001ü\"}";
        assertEquals(text, Json.write(Json.parse("\uFEFF  " + text + "\n")));
    }

    @Test
    void objectsKeepTheOrderOfTheirFields() {
        assertEquals(
                "{\"z\":1,\"a\":null,\"m\":[\"x\"]}", Json.write(Json.object("z", 1, "a", null, "m", List.of("x"))));
    }

    @Test
    void escapesAreDecoded() {
        assertEquals("/\t\u00e9\"", Json.parse("\"\\/\\t\\u00e9\\\"\""));
    }

    @Test
    void invalidJsonIsRejectedWithItsPosition() {
        for (String text : List.of(
                "", "{", "[1,]", "{\"a\" 1}", "nul", "[NaN]", "[1}", "// c", "\"open", "1 2", "\"\\x\"", "{a:1}")) {
            CommandException failure = assertThrows(CommandException.class, () -> Json.parse(text), text);
            assertTrue(String.valueOf(failure.getMessage()).matches(".* at line 1 column \\d+"), failure::getMessage);
            assertFalse(String.valueOf(failure.getMessage()).matches(".*(`|Source|Feature).*"), failure::getMessage);
        }
    }

    @Test
    void nestingIsLimitedTo64Levels() {
        String deepest = "[".repeat(64) + "]".repeat(64);
        assertEquals(deepest, Json.write(Json.parse(deepest)));
        var failure = assertThrows(CommandException.class, () -> Json.parse("[".repeat(100_000)));
        assertTrue(String.valueOf(failure.getMessage()).endsWith("maximum allowed (64)"), failure::getMessage);
    }

    @Test
    void onlyQuotesBackslashesAndControlCharactersAreEscaped() {
        String plain = "<&>='/$1" + (char) 0x7f + (char) 0x2028 + (char) 0x2029;
        assertEquals('"' + plain + '"', Json.write(plain));
        assertEquals("\"\\u001F\\b\\\\u001f\\\\\\u000B\"", Json.write((char) 0x1f + "\b\\u001f\\" + (char) 0x0b));
    }

    @Test
    void numbersArePrintedAsJavaPrintsThem() {
        assertEquals("[1,2.0,1.0E10,NaN]", Json.write(List.of((short) 1, 2.0, 1e10, Double.NaN)));
    }

    @Test
    void leadingZerosAndRawControlCharactersAreAccepted() {
        assertEquals(
                List.of(7L, -1L, 0L, 100L, 1.05, 1e-5, "007 \" 01\t$"),
                Json.parse("[007,-01,00,100,1.05,1e-05,\"007 \\\" 01\t$\"]"));
    }

    @Test
    void aLongStringWithManyEscapesIsRead() {
        String value = "a\"".repeat(200_000);
        assertEquals(value, Json.parse(Json.write(value)));
    }

    @Test
    void anIntegerBeyond64BitsIsRejectedWithItsPosition() {
        var failure = assertThrows(CommandException.class, () -> Json.parse("{\"offset\":9223372036854775808}"));
        assertTrue(
                String.valueOf(failure.getMessage()).matches(".*out of range.* at line 1 column 30"),
                failure::getMessage);
    }

    private record Row(long id, boolean isFuture, Object other, List<Integer> ids) {}

    @Test
    void aRecordIsAnObjectAndAForeignValueIsItsText() {
        var row = new Row(
                1,
                true,
                List.of(Uuid.ONE_UUID, Instant.EPOCH, new TopicPartition("a", 0), GroupState.EMPTY),
                List.of());
        assertEquals(
                "{\"id\": 1, \"isFuture\": true, \"other\": [\"AAAAAAAAAAAAAAAAAAAAAQ\", \"1970-01-01T00:00:00Z\", \"a-0\", \"Empty\"], \"ids\": [], \"more\": 2}",
                Json.writeSpaced(Json.merge(row, null, Json.object("more", 2))));
    }

    @Test
    void aRecordIsReadOnlyIfItIsComplete() {
        String text = "{\"id\":1,\"isFuture\":true,\"other\":\"x\",\"ids\":[2],\"later\":0}";
        assertEquals(new Row(1, true, "x", List.of(2)), Json.read(text, Row.class));
        for (String damaged :
                List.of(text.replace("\"id\":1,", ""), text.replace("[2]", "null"), text.replace("[2]", "[null]"))) {
            assertThrows(CommandException.class, () -> Json.read(damaged, Row.class), damaged);
        }
    }
}
