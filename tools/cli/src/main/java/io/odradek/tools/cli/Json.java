package io.odradek.tools.cli;

import com.google.gson.FormattingStyle;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import com.google.gson.stream.MalformedJsonException;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts between JSON and plain Java values with Gson's streaming API. Objects are insertion-ordered maps, arrays are
 * lists, and numbers are read as Long or Double. Pure.
 */
public final class Json {

    private static final int DEPTH_MAX = 64;

    /** Also matches an escaped backslash, so that a "u" after it is not mistaken for an escape. */
    private static final Pattern UNICODE_ESCAPE = Pattern.compile("\\\\(?:\\\\|u(\\p{XDigit}{4}))");

    /** Also matches strings, so that their digits are skipped. */
    private static final Pattern LEADING_ZEROS =
            Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"?|(?<![\\w.+-])(-?)(0+)(?=\\d)", Pattern.DOTALL);

    private Json() {}

    /** Builds an object from alternating names and values, in that order. */
    public static Map<String, @Nullable Object> object(@Nullable Object... namesAndValues) {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            object.put(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
        }
        return object;
    }

    /** Serializes the value without white space. A value of no JSON type becomes its {@code toString()}. */
    public static String write(@Nullable Object value) {
        return write(value, FormattingStyle.COMPACT);
    }

    /** Like {@link #write(Object)}, with a space after each colon and comma. */
    public static String writeSpaced(@Nullable Object value) {
        return write(value, FormattingStyle.COMPACT.withSpaceAfterSeparators(true));
    }

    private static String write(@Nullable Object value, FormattingStyle style) {
        var text = new StringWriter();
        try (var out = new JsonWriter(text)) {
            out.setFormattingStyle(style);
            out.setStrictness(Strictness.LENIENT); // Prints NaN and infinities instead of failing the command.
            writeValue(out, value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return UNICODE_ESCAPE.matcher(text.getBuffer()).replaceAll(Json::escapeAsKafkaDoes);
    }

    private static void writeValue(JsonWriter out, @Nullable Object value) throws IOException {
        switch (value) {
            case null -> out.nullValue();
            case Map<?, ?> map -> {
                out.beginObject();
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    writeValue(out.name(String.valueOf(entry.getKey())), entry.getValue());
                }
                out.endObject();
            }
            case List<?> list -> {
                out.beginArray();
                for (Object element : list) {
                    writeValue(out, element);
                }
                out.endArray();
            }
            case Number number -> out.value(number);
            case Boolean flag -> out.value(flag);
            default -> out.value(value.toString());
        }
    }

    /** Unlike Gson, Apache Kafka's commands use upper-case hex digits and do not escape U+2028 and U+2029. */
    private static String escapeAsKafkaDoes(MatchResult escape) {
        String hex = escape.group(1);
        if (hex == null) {
            return "$0";
        }
        int code = Integer.parseInt(hex, 16);
        return Matcher.quoteReplacement(code < ' ' ? "\\u" + hex.toUpperCase(Locale.ROOT) : Character.toString(code));
    }

    /**
     * Beyond RFC 8259, accepts raw control characters in strings and leading zeros in numbers.
     *
     * @throws CommandException with the reason, line and column, also for more than 64 levels of nesting
     */
    public static @Nullable Object parse(String text) {
        String normalized = LEADING_ZEROS.matcher(text).replaceAll(Json::blankLeadingZeros);
        try (var in = new JsonReader(new StringReader(normalized))) {
            in.setStrictness(Strictness.LEGACY_STRICT);
            in.setNestingLimit(DEPTH_MAX);
            Object value = readValue(in);
            if (in.peek() != JsonToken.END_DOCUMENT) {
                throw new MalformedJsonException("Unexpected text after the JSON value");
            }
            return value;
        } catch (IOException e) {
            // Gson adds advice for programmers, which a user cannot act on.
            String reason = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            throw new CommandException(reason.replaceFirst("^Use JsonReader.*? malformed JSON", "Syntax error"), e);
        }
    }

    /** Replaces the zeros with spaces, so that error positions stay right. */
    private static String blankLeadingZeros(MatchResult token) {
        String zeros = token.group(2);
        return zeros == null ? "$0" : " ".repeat(zeros.length()) + token.group(1);
    }

    private static @Nullable Object readValue(JsonReader in) throws IOException {
        return switch (in.peek()) {
            case BEGIN_OBJECT -> readObject(in);
            case BEGIN_ARRAY -> readArray(in);
            case NUMBER -> readNumber(in);
            case BOOLEAN -> in.nextBoolean();
            case NULL -> {
                in.nextNull();
                yield null;
            }
            default -> in.nextString();
        };
    }

    private static Map<String, @Nullable Object> readObject(JsonReader in) throws IOException {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        in.beginObject();
        while (in.hasNext()) {
            object.put(in.nextName(), readValue(in));
        }
        in.endObject();
        return object;
    }

    private static List<@Nullable Object> readArray(JsonReader in) throws IOException {
        List<@Nullable Object> array = new ArrayList<>();
        in.beginArray();
        while (in.hasNext()) {
            array.add(readValue(in));
        }
        in.endArray();
        return array;
    }

    private static Object readNumber(JsonReader in) throws IOException {
        String number = in.nextString();
        try {
            return number.matches("-?\\d+") ? (Object) Long.valueOf(number) : (Object) Double.valueOf(number);
        } catch (NumberFormatException e) {
            throw new MalformedJsonException(
                    "The integer %s at path %s does not fit into 64 bits".formatted(number, in.getPreviousPath()), e);
        }
    }
}
