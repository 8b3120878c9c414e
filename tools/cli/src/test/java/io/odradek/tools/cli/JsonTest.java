package io.odradek.tools.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

final class JsonTest {

    @Test
    void parsingAndWritingRoundTrips() {
        String text = "{\"a\":[1,-2,1.5,true,false,null],\"b\":{},\"c\":[],\"d\":\"q\\\"\\\\\\n\\u0001ü\"}";
        assertEquals(text, Json.write(Json.parse("  " + text + "\n")));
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
        for (String text : List.of("", "{", "[1,]", "{\"a\" 1}", "nul", "\"open", "1 2", "\"\\x\"", "{a:1}")) {
            CommandException failure = assertThrows(CommandException.class, () -> Json.parse(text), text);
            assertTrue(
                    String.valueOf(failure.getMessage()).matches(".* at line 1 column \\d+ .*"), failure::getMessage);
            assertFalse(String.valueOf(failure.getMessage()).contains("JsonReader"), failure::getMessage);
        }
    }

    @Test
    void nestingIsLimitedTo64Levels() {
        String deepest = "[".repeat(64) + "]".repeat(64);
        assertEquals(deepest, Json.write(Json.parse(deepest)));
        var failure = assertThrows(CommandException.class, () -> Json.parse("[".repeat(100_000)));
        assertTrue(String.valueOf(failure.getMessage()).startsWith("Nesting limit 64"), failure::getMessage);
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
    void anIntegerBeyond64BitsIsRejectedWithItsPath() {
        var failure = assertThrows(CommandException.class, () -> Json.parse("{\"offset\":9223372036854775808}"));
        assertTrue(String.valueOf(failure.getMessage()).contains("$.offset"), failure::getMessage);
    }
}
