package io.odradek.schemas.format.protobuf;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.odradek.schemas.format.FieldException;
import io.odradek.schemas.format.SchemaLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A JSON value whose numbers keep their text, because only the field's type tells how to convert them without loss. */
sealed interface JsonValue {
    /** Jackson's limits are lifted in favour of the {@link SchemaLimits}, and its table of names is not shared. */
    JsonFactory FACTORY = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .build())
            .build();

    record JsonObject(Map<String, JsonValue> members) implements JsonValue {}

    record JsonArray(List<JsonValue> items) implements JsonValue {}

    record JsonString(String text) implements JsonValue {}

    record JsonNumber(String text) implements JsonValue {}

    enum JsonLiteral implements JsonValue {
        TRUE,
        FALSE,
        NULL
    }

    static JsonValue parse(String json, SchemaLimits limits) throws FieldException {
        if (json.length() > limits.jsonCharsMax()) {
            throw new FieldException("the JSON is longer than the limit of " + limits.jsonCharsMax() + " characters");
        }
        try (JsonParser parser = FACTORY.createParser(json.startsWith("\uFEFF") ? json.substring(1) : json)) {
            if (parser.nextToken() == null) {
                throw new FieldException("the JSON is empty");
            }
            JsonValue value = read(parser, 1, limits.payloadDepthMax());
            if (parser.nextToken() != null) {
                throw new FieldException("more text follows the JSON value");
            }
            return value;
        } catch (JsonProcessingException e) {
            // Jackson's message quotes the input.
            JsonLocation at = e.getLocation();
            throw new FieldException("the text is not valid JSON"
                    + (at == null ? "" : " in line " + at.getLineNr() + ", column " + at.getColumnNr()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JsonValue read(JsonParser parser, int depth, int messageDepthMax)
            throws IOException, FieldException {
        // A repeated message takes two levels of JSON.
        if (parser.currentToken().isStructStart() && depth > 2L * messageDepthMax) {
            throw FieldException.tooDeep(messageDepthMax);
        }
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                Map<String, JsonValue> members = new LinkedHashMap<>();
                while (parser.nextToken() != JsonToken.END_OBJECT) {
                    String name = parser.currentName();
                    parser.nextToken();
                    if (members.put(name, read(parser, depth + 1, messageDepthMax)) != null) {
                        throw new FieldException("a JSON object has the same key twice");
                    }
                }
                yield new JsonObject(members);
            }
            case START_ARRAY -> {
                List<JsonValue> items = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    items.add(read(parser, depth + 1, messageDepthMax));
                }
                yield new JsonArray(items);
            }
            case VALUE_STRING -> new JsonString(parser.getText());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> new JsonNumber(parser.getText());
            case VALUE_TRUE -> JsonLiteral.TRUE;
            case VALUE_FALSE -> JsonLiteral.FALSE;
            default -> JsonLiteral.NULL;
        };
    }
}
