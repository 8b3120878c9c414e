package io.odradek.schemas.format.protobuf;

import static com.google.protobuf.WireFormat.WIRETYPE_END_GROUP;
import static com.google.protobuf.WireFormat.WIRETYPE_START_GROUP;
import static com.google.protobuf.WireFormat.WIRETYPE_VARINT;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Value;
import io.odradek.schemas.format.FieldException;
import io.odradek.schemas.format.SchemaLimits;
import io.odradek.schemas.format.protobuf.JsonValue.JsonArray;
import io.odradek.schemas.format.protobuf.JsonValue.JsonLiteral;
import io.odradek.schemas.format.protobuf.JsonValue.JsonNumber;
import io.odradek.schemas.format.protobuf.JsonValue.JsonObject;
import io.odradek.schemas.format.protobuf.JsonValue.JsonString;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Encodes Protobuf's JSON mapping as a payload, with the fields in the order of their numbers. Confined to one call. */
final class JsonToPayload {
    private static final Pattern FIELD_NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]{0,63}");

    private final MessageIndex messages;
    private final JsonScalars scalars;
    private final int depthMax;
    private final WireWriter out = new WireWriter();

    private JsonToPayload(MessageIndex messages, SchemaLimits limits) {
        this.messages = messages;
        this.scalars = new JsonScalars(limits.numberCharsMax());
        this.depthMax = limits.payloadDepthMax();
    }

    static byte[] convert(MessageLayout type, JsonValue json, MessageIndex messages, SchemaLimits limits)
            throws FieldException {
        JsonToPayload converter = new JsonToPayload(messages, limits);
        converter.validMessage(type, json, 1);
        return converter.out.toByteArray();
    }

    /** The validator finds missing required fields and undefined proto2 enum values. */
    private void validMessage(MessageLayout type, JsonValue json, int depth) throws FieldException {
        int start = out.size();
        message(type, json, depth);
        ByteBuffer written = out.from(start);
        new PayloadValidator(written, depthMax).validate(type, 0, written.remaining(), depth);
    }

    private void message(MessageLayout type, JsonValue json, int depth) throws FieldException {
        if (depth > depthMax) {
            throw FieldException.tooDeep(depthMax);
        }
        switch (type.wellKnownType()) {
            case NONE -> fields(type, members(json), depth);
            case WRAPPER -> field(type.field(1), json, depth);
            case TIMESTAMP -> time(SecondsAndNanos.parseTimestamp(JsonScalars.text(json)));
            case DURATION -> time(SecondsAndNanos.parseDuration(JsonScalars.text(json)));
            case FIELD_MASK -> fieldMask(JsonScalars.text(json));
            case VALUE -> field(type.field(valueKind(json)), json, depth);
            case ANY -> any(members(json), depth);
        }
    }

    private void fields(MessageLayout type, Map<String, JsonValue> members, int depth) throws FieldException {
        Map<Integer, JsonValue> byNumber = new TreeMap<>();
        Set<OneofDescriptor> oneofs = new HashSet<>();
        for (Map.Entry<String, JsonValue> member : members.entrySet()) {
            FieldLayout field = type.find(member.getKey());
            if (field == null) {
                FieldException unknown = new FieldException(type.descriptor().getFullName() + " has no such field");
                // A key that does not look like a name may be record data.
                throw FIELD_NAME.matcher(member.getKey()).matches() ? unknown.inField(member.getKey()) : unknown;
            }
            if (member.getValue() == JsonLiteral.NULL && !takesNull(field)) {
                continue;
            }
            if (byNumber.put(field.number, member.getValue()) != null) {
                throw new FieldException("the field is given under both its names").inField(field.descriptor.getName());
            }
            OneofDescriptor oneof = field.descriptor.getContainingOneof();
            if (oneof != null && !oneofs.add(oneof)) {
                throw new FieldException("another member of the oneof " + oneof.getName() + " is set too")
                        .inField(field.descriptor.getName());
            }
        }
        for (Map.Entry<Integer, JsonValue> value : byNumber.entrySet()) {
            FieldLayout field = type.field(value.getKey());
            try {
                field(field, value.getValue(), depth);
            } catch (FieldException e) {
                throw e.inField(field.descriptor.getName());
            }
        }
    }

    /** For other fields, null means absent. */
    private static boolean takesNull(FieldLayout field) {
        return !field.descriptor.isRepeated()
                && (field.isNullValue()
                        || (field.isMessage() && field.message().wellKnownType() == WellKnownType.VALUE));
    }

    private void field(FieldLayout field, JsonValue json, int depth) throws FieldException {
        if (field.map) {
            map(field, members(json), depth);
        } else if (!field.descriptor.isRepeated()) {
            single(field, json, field.descriptor.hasPresence(), depth);
        } else if (json instanceof JsonArray(List<JsonValue> items)) {
            array(field, items, depth);
        } else {
            throw new FieldException("expected an array");
        }
    }

    private void array(FieldLayout field, List<JsonValue> items, int depth) throws FieldException {
        boolean packed = field.descriptor.isPacked() && !items.isEmpty();
        int start = packed ? out.open(field.number) : 0;
        for (int i = 0; i < items.size(); i++) {
            try {
                if (packed) {
                    out.number(field.wireType, scalars.number(field, items.get(i)));
                } else {
                    single(field, items.get(i), true, depth);
                }
            } catch (FieldException e) {
                throw e.inItem(i);
            }
        }
        if (packed) {
            out.close(start);
        }
    }

    private void map(FieldLayout field, Map<String, JsonValue> entries, int depth) throws FieldException {
        int index = 0;
        for (Map.Entry<String, JsonValue> entry : entries.entrySet()) {
            int start = out.open(field.number);
            try {
                single(field.message().field(1), new JsonString(entry.getKey()), true, depth + 1);
                single(field.message().field(2), entry.getValue(), true, depth + 1);
            } catch (FieldException e) {
                throw e.inItem(index);
            }
            out.close(start);
            index++;
        }
    }

    private void single(FieldLayout field, JsonValue json, boolean writeDefault, int depth) throws FieldException {
        switch (field.type) {
            case MESSAGE -> {
                int start = out.open(field.number);
                message(field.message(), json, depth + 1);
                out.close(start);
            }
            case GROUP -> {
                out.tag(field.number, WIRETYPE_START_GROUP);
                message(field.message(), json, depth + 1);
                out.tag(field.number, WIRETYPE_END_GROUP);
            }
            case STRING, BYTES -> {
                byte[] value = field.type == FieldDescriptor.Type.STRING
                        ? JsonScalars.utf8(JsonScalars.text(json))
                        : JsonScalars.base64(json);
                if (writeDefault || value.length > 0) {
                    out.delimited(field.number, value);
                }
            }
            default -> {
                long value = scalars.number(field, json);
                if (writeDefault || value != 0) {
                    out.tag(field.number, field.wireType);
                    out.number(field.wireType, value);
                }
            }
        }
    }

    private void time(SecondsAndNanos time) {
        if (time.seconds() != 0) {
            out.tag(1, WIRETYPE_VARINT);
            out.number(WIRETYPE_VARINT, time.seconds());
        }
        if (time.nanos() != 0) {
            out.tag(2, WIRETYPE_VARINT);
            out.number(WIRETYPE_VARINT, time.nanos());
        }
    }

    private void fieldMask(String paths) throws FieldException {
        StringBuilder path = new StringBuilder();
        for (int i = 0; i <= paths.length(); i++) {
            char c = i < paths.length() ? paths.charAt(i) : ',';
            if (c >= 'A' && c <= 'Z') {
                path.append('_').append(Character.toLowerCase(c));
            } else if (c != ',') {
                path.append(c);
            } else if (!path.isEmpty()) {
                out.delimited(1, JsonScalars.utf8(path.toString()));
                path.setLength(0);
            }
        }
    }

    private static int valueKind(JsonValue json) {
        return switch (json) {
            case JsonObject _ -> Value.STRUCT_VALUE_FIELD_NUMBER;
            case JsonArray _ -> Value.LIST_VALUE_FIELD_NUMBER;
            case JsonString _ -> Value.STRING_VALUE_FIELD_NUMBER;
            case JsonNumber _ -> Value.NUMBER_VALUE_FIELD_NUMBER;
            case JsonLiteral literal ->
                literal == JsonLiteral.NULL ? Value.NULL_VALUE_FIELD_NUMBER : Value.BOOL_VALUE_FIELD_NUMBER;
        };
    }

    private void any(Map<String, JsonValue> members, int depth) throws FieldException {
        if (members.isEmpty()) {
            return;
        }
        Map<String, JsonValue> content = new LinkedHashMap<>(members);
        if (!(content.remove("@type") instanceof JsonString(String url))) {
            throw new FieldException("a google.protobuf.Any needs the string \"@type\"");
        }
        out.delimited(1, JsonScalars.utf8(url));
        MessageLayout type = messages.named(url.substring(url.lastIndexOf('/') + 1));
        JsonValue value = content.size() == 1 ? content.get("value") : null;
        if (type == null) {
            if (value == null) {
                throw new FieldException(
                        "the schema does not define the \"@type\", so the content must be a base64 \"value\"");
            }
            out.delimited(2, JsonScalars.base64(value));
            return;
        }
        JsonValue json = type.wellKnownType() == WellKnownType.NONE ? new JsonObject(content) : value;
        if (json == null) {
            throw new FieldException("a google.protobuf.Any of a well-known type has only \"@type\" and \"value\"");
        }
        int start = out.open(2);
        validMessage(type, json, depth + 1);
        out.close(start);
    }

    private static Map<String, JsonValue> members(JsonValue json) throws FieldException {
        if (json instanceof JsonObject(Map<String, JsonValue> members)) {
            return members;
        }
        throw new FieldException("expected an object");
    }
}
