package io.odradek.tools.cli;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.core.util.Separators.Spacing;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.BeanSerializer;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.impl.UnsupportedTypeSerializer;
import com.fasterxml.jackson.databind.ser.std.ToEmptyObjectSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of commands and of the console. A record becomes an object, and any other value of no JSON type its
 * {@code toString()}. Pure.
 */
public final class Json {
    /** Beyond RFC 8259, it accepts a byte order mark, raw control characters in strings and leading zeros in numbers. */
    private static final JsonMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .enable(
                            JsonReadFeature.ALLOW_LEADING_ZEROS_FOR_NUMBERS,
                            JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
                    .disable(JsonWriteFeature.WRITE_NAN_AS_STRINGS)
                    .streamReadConstraints(
                            StreamReadConstraints.builder().maxNestingDepth(64).build())
                    .build())
            .enable(
                    DeserializationFeature.USE_LONG_FOR_INTS,
                    DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                    DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .defaultSetterInfo(JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
            .enable(SerializationFeature.WRITE_ENUMS_USING_TO_STRING)
            .addModule(new SimpleModule().setSerializerModifier(new BeanSerializerModifier() {
                @Override
                public JsonSerializer<?> modifySerializer(
                        SerializationConfig config, BeanDescription type, JsonSerializer<?> found) {
                    boolean isForeign = found instanceof BeanSerializer
                            || found instanceof ToEmptyObjectSerializer
                            || found instanceof UnsupportedTypeSerializer;
                    return isForeign && !type.isRecordType() ? ToStringSerializer.instance : found;
                }
            }))
            .build();

    private Json() {}

    /** For a small object, or one whose names vary: alternating names and values, in that order. */
    public static Map<String, @Nullable Object> object(@Nullable Object... namesAndValues) {
        Map<String, @Nullable Object> object = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            object.put(String.valueOf(namesAndValues[i]), namesAndValues[i + 1]);
        }
        return object;
    }

    /** One object with the fields of all parts that are not null. */
    public static ObjectNode merge(@Nullable Object... parts) {
        ObjectNode merged = MAPPER.createObjectNode();
        Stream.of(parts).filter(Objects::nonNull).forEach(part -> merged.setAll(MAPPER.<ObjectNode>valueToTree(part)));
        return merged;
    }

    /** Without white space. */
    public static String write(@Nullable Object value) {
        return write(MAPPER.writer(), value);
    }

    /** With a space after each colon and comma. */
    public static String writeSpaced(@Nullable Object value) {
        Separators spaces = Separators.createDefaultInstance()
                .withObjectFieldValueSpacing(Spacing.AFTER)
                .withObjectEntrySpacing(Spacing.AFTER)
                .withArrayValueSpacing(Spacing.AFTER)
                .withObjectEmptySeparator("")
                .withArrayEmptySeparator("");
        return write(
                MAPPER.writer(new DefaultPrettyPrinter(spaces)
                        .withObjectIndenter(null)
                        .withArrayIndenter(null)),
                value);
    }

    private static String write(ObjectWriter writer, @Nullable Object value) {
        try {
            return writer.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** For a user's file, whose mistakes get Apache's messages: maps, lists, strings, Booleans, Longs and Doubles. */
    public static @Nullable Object parse(String text) {
        return read(text, Object.class);
    }

    /**
     * A record's components must all be there, and not null. Other fields are ignored.
     *
     * @throws CommandException with the reason, line and column
     */
    public static <T> @Nullable T read(String text, Class<T> type) {
        try {
            return MAPPER.readValue(text.startsWith("\uFEFF") ? text.substring(1) : text, type);
        } catch (JsonProcessingException e) {
            // Jackson adds advice for programmers, which a user cannot act on.
            String reason = e.getOriginalMessage()
                    .replaceFirst(
                            "(?s)( \\(start marker| \\(for \\w+ starting|: enable `| \\(bound as|: maybe a).*|, from `[^`]*`",
                            "");
            JsonLocation at = e.getLocation();
            throw new CommandException(
                    at == null ? reason : "%s at line %d column %d".formatted(reason, at.getLineNr(), at.getColumnNr()),
                    e);
        }
    }
}
