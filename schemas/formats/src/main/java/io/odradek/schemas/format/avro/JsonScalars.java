package io.odradek.schemas.format.avro;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.odradek.schemas.format.FieldException;
import java.util.Locale;

/** Converts JSON values to Avro's primitive values. A value that does not fit is refused, never truncated or replaced. */
final class JsonScalars {
    private JsonScalars() {}

    static void expect(boolean matches, String expected, JsonNode found) throws FieldException {
        if (!matches) {
            throw new FieldException("expected " + expected + ", but found a JSON "
                    + found.getNodeType().name().toLowerCase(Locale.ROOT));
        }
    }

    static long toInteger(JsonNode value, int bits) throws FieldException {
        expect(value.isNumber(), "an integer", value);
        // Above 2^53, a number with a decimal point or an exponent has been rounded.
        if (!value.isIntegralNumber()
                && (!value.canConvertToExactIntegral() || Math.abs(value.doubleValue()) >= 0x1p53)) {
            throw new FieldException("expected an integer, but the number has a fraction or is not exact");
        }
        if (bits == Integer.SIZE ? !value.canConvertToInt() : !value.canConvertToLong()) {
            throw new FieldException("the number does not fit into " + bits + " bits");
        }
        return value.longValue();
    }

    static double toFloatingPoint(JsonNode value, int bits) throws FieldException {
        if (value.isTextual()) {
            return switch (value.asText()) {
                case "NaN" -> Double.NaN;
                case "Infinity", "INF" -> Double.POSITIVE_INFINITY;
                case "-Infinity", "-INF" -> Double.NEGATIVE_INFINITY;
                default -> throw new FieldException("expected a number, but found a JSON string");
            };
        }
        expect(value.isNumber(), "a number", value);
        double number = value.doubleValue();
        if (Double.isInfinite(bits == Float.SIZE ? (float) number : number)) {
            throw new FieldException("the number does not fit into " + bits + " bits");
        }
        return number;
    }

    static byte[] toUtf8(String text) throws FieldException {
        if (text.codePoints().anyMatch(c -> c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE)) {
            throw new FieldException("the string has an unpaired surrogate");
        }
        return text.getBytes(UTF_8);
    }

    static byte[] toBytes(JsonNode value) throws FieldException {
        expect(value.isTextual(), "bytes as a string", value);
        if (value.asText().chars().anyMatch(c -> c > 0xff)) {
            throw new FieldException("a string for bytes may only have the characters U+0000 to U+00FF");
        }
        return value.asText().getBytes(ISO_8859_1);
    }
}
