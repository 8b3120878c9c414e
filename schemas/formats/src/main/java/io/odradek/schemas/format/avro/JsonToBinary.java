package io.odradek.schemas.format.avro;

import static io.odradek.schemas.format.avro.JsonScalars.expect;

import com.fasterxml.jackson.databind.JsonNode;
import io.odradek.schemas.format.FieldException;
import io.odradek.schemas.format.InvalidPayloadException;
import io.odradek.schemas.format.SchemaLimits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;

/** Encodes one value from Avro's JSON encoding (see {@link BinaryToJson}). A missing field takes its default. */
final class JsonToBinary {
    /** Where a JSON value comes from. A default differs in that it does not name the branches of unions. */
    private enum Source {
        INPUT,
        DEFAULT
    }

    private final SchemaLimits limits;
    private final DefaultValueCheck defaults;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final BinaryEncoder out = EncoderFactory.get().directBinaryEncoder(bytes, null);
    /** The limit on values plus bytes. Only defaults can reach it: a character of input yields less than 16. */
    private final long workMax;

    private long values;

    private JsonToBinary(int jsonChars, SchemaLimits limits) {
        this.limits = limits;
        this.defaults = new DefaultValueCheck(limits);
        this.workMax = Math.min(limits.textCharsMax() + 16L * jsonChars, Integer.MAX_VALUE / 2);
    }

    static byte[] convert(Schema type, String json, SchemaLimits limits)
            throws InvalidPayloadException, FieldException {
        JsonToBinary converter = new JsonToBinary(json.length(), limits);
        try {
            converter.value(type, JsonTrees.readValue(json, limits), Source.INPUT, 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return converter.bytes.toByteArray();
    }

    private void value(Schema type, JsonNode json, Source source, int depth) throws FieldException, IOException {
        if (++values + bytes.size() > workMax) {
            throw new FieldException("the defaults of the missing fields are too large for the size of the JSON");
        }
        if (depth > limits.payloadDepthMax()) {
            throw new FieldException("the value nests more than " + limits.payloadDepthMax() + " levels");
        }
        switch (type.getType()) {
            case NULL -> expect(json.isNull(), "null", json);
            case BOOLEAN -> {
                expect(json.isBoolean(), "a boolean", json);
                out.writeBoolean(json.booleanValue());
            }
            case INT -> out.writeLong(JsonScalars.toInteger(json, Integer.SIZE));
            case LONG -> out.writeLong(JsonScalars.toInteger(json, Long.SIZE));
            case FLOAT -> out.writeFloat((float) floatingPoint(json, Float.SIZE, source));
            case DOUBLE -> out.writeDouble(floatingPoint(json, Double.SIZE, source));
            case STRING -> {
                expect(json.isTextual(), "a string", json);
                out.writeBytes(JsonScalars.toUtf8(json.asText()));
            }
            case BYTES -> out.writeBytes(JsonScalars.toBytes(json));
            case FIXED -> fixed(type, JsonScalars.toBytes(json));
            case ENUM -> symbol(type, json);
            case RECORD -> record(type, json, source, depth + 1);
            case ARRAY -> array(type.getElementType(), json, source, depth + 1);
            case MAP -> map(type.getValueType(), json, source, depth + 1);
            case UNION -> union(type, json, source, depth);
        }
    }

    /** The library turns a default of "Infinity" into a number, which in the input would mean an overflow. */
    private static double floatingPoint(JsonNode json, int bits, Source source) throws FieldException {
        return source == Source.DEFAULT && json.isNumber()
                ? json.doubleValue()
                : JsonScalars.toFloatingPoint(json, bits);
    }

    private void fixed(Schema type, byte[] value) throws FieldException, IOException {
        if (value.length != type.getFixedSize()) {
            throw new FieldException("expected exactly " + type.getFixedSize() + " bytes");
        }
        out.writeFixed(value);
    }

    private void symbol(Schema type, JsonNode json) throws FieldException, IOException {
        expect(json.isTextual(), "an enum symbol", json);
        if (!type.hasEnumSymbol(json.asText())) {
            throw new FieldException("expected one of the symbols " + TypeNames.list(type.getEnumSymbols()));
        }
        out.writeEnum(type.getEnumOrdinal(json.asText()));
    }

    private void record(Schema type, JsonNode json, Source source, int depth) throws FieldException, IOException {
        expect(json.isObject(), "an object", json);
        if (source == Source.INPUT && !type.getFields().stream().allMatch(field -> json.has(field.name()))) {
            refuseUnknownMembers(type, json);
        }
        for (Schema.Field field : type.getFields()) {
            try {
                if (json.has(field.name())) {
                    value(field.schema(), json.get(field.name()), source, depth);
                } else {
                    value(field.schema(), defaultOf(field), Source.DEFAULT, depth);
                }
            } catch (FieldException e) {
                throw e.inField(field.name());
            }
        }
    }

    /** Beside a missing field, an unknown member is probably that field misspelled, and its default would hide that. */
    private static void refuseUnknownMembers(Schema record, JsonNode json) throws FieldException {
        int number = 0;
        for (Map.Entry<String, JsonNode> member : json.properties()) {
            number++;
            if (record.getField(member.getKey()) == null) {
                throw new FieldException(
                        "member " + number + " of the object is not a field of " + record.getFullName());
            }
        }
    }

    private static JsonNode defaultOf(Schema.Field field) throws FieldException {
        JsonNode value = DefaultValueCheck.defaultOf(field);
        if (value == null) {
            throw new FieldException("the field is missing and has no default");
        }
        return value;
    }

    private void array(Schema itemType, JsonNode json, Source source, int depth) throws FieldException, IOException {
        expect(json.isArray(), "an array", json);
        out.setItemCount(json.size());
        for (int i = 0; i < json.size(); i++) {
            try {
                value(itemType, json.get(i), source, depth);
            } catch (FieldException e) {
                throw e.inItem(i);
            }
        }
        out.writeArrayEnd();
    }

    private void map(Schema valueType, JsonNode json, Source source, int depth) throws FieldException, IOException {
        expect(json.isObject(), "an object", json);
        out.setItemCount(json.size());
        int index = 0;
        for (Map.Entry<String, JsonNode> entry : json.properties()) {
            try {
                out.writeBytes(JsonScalars.toUtf8(entry.getKey()));
                value(valueType, entry.getValue(), source, depth);
            } catch (FieldException e) {
                throw e.inItem(index);
            }
            index++;
        }
        out.writeMapEnd();
    }

    private void union(Schema union, JsonNode json, Source source, int depth) throws FieldException, IOException {
        int index = source == Source.DEFAULT ? firstMatchingBranch(union.getTypes(), json) : namedBranch(union, json);
        out.writeIndex(index);
        boolean wrapped = source == Source.INPUT && !json.isNull();
        value(union.getTypes().get(index), wrapped ? json.iterator().next() : json, source, depth);
    }

    private static int namedBranch(Schema union, JsonNode json) throws FieldException {
        Integer index = null;
        if (json.isNull()) {
            index = union.getIndexNamed("null");
        } else if (json.isObject() && json.size() == 1) {
            index = union.getIndexNamed(json.fieldNames().next());
        }
        if (index == null) {
            throw new FieldException("expected {\"BRANCH\": value} with a branch of " + TypeNames.of(union));
        }
        return index;
    }

    private int firstMatchingBranch(List<Schema> branches, JsonNode json) throws FieldException {
        try {
            for (int i = 0; i < branches.size(); i++) {
                // The usual default needs no check, so that a long list of records does not reach the check's limit.
                boolean usual = i == 0 && json.isNull() && branches.get(i).getType() == Schema.Type.NULL;
                if (usual || defaults.matches(branches.get(i), json)) {
                    return i;
                }
            }
        } catch (LimitExceededException e) {
            throw new FieldException("the field is missing, and its default " + e.getMessage());
        }
        throw new FieldException("the field is missing, and its default matches no branch of its union");
    }
}
