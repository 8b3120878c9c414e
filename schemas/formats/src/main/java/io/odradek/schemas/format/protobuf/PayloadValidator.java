package io.odradek.schemas.format.protobuf;

import static com.google.protobuf.WireFormat.WIRETYPE_END_GROUP;
import static com.google.protobuf.WireFormat.WIRETYPE_FIXED32;
import static com.google.protobuf.WireFormat.WIRETYPE_FIXED64;
import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;
import static com.google.protobuf.WireFormat.WIRETYPE_START_GROUP;
import static com.google.protobuf.WireFormat.WIRETYPE_VARINT;

import io.odradek.schemas.format.FieldException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks a payload against its message type in one pass, without building the message. Confined to one call.
 *
 * <p>A field with an undeclared number is valid if it is well-formed, because Protobuf libraries pass such fields on when
 * an application forwards a message. A declared field must be what the schema says. That is stricter than protobuf-java,
 * which hides a wrong wire type or an undefined proto2 enum value among the unknown fields.
 */
final class PayloadValidator {
    /** No tag has this value, so a message with it ends only with its bytes. */
    private static final int NO_END_TAG = 0;

    private final WireReader in;

    PayloadValidator(ByteBuffer payload, int depthMax) {
        this.in = new WireReader(payload, depthMax);
    }

    /** @param depth the message's depth, which is 1 for the payload as a whole */
    void validate(MessageLayout type, int start, int end, int depth) throws FieldException {
        in.seek(start);
        message(type, end, NO_END_TAG, depth);
    }

    private void message(MessageLayout type, int end, int endTag, int depth) throws FieldException {
        in.checkDepth(depth);
        int start = in.position();
        int requiredCount = type.required().size();
        long seen = 0;
        BitSet seenBeyond64 = requiredCount > Long.SIZE ? new BitSet() : null;
        FieldLayout omitted = type.entryMessage();
        while (in.position() < end || endTag != NO_END_TAG) {
            int tagStart = in.position();
            int tag = in.tag(end);
            if (tag == endTag) {
                break;
            }
            FieldLayout field = type.find(tag >>> 3);
            if (field == null || (tag & 7) == WIRETYPE_END_GROUP) {
                in.skip(tag, end, depth);
                continue;
            }
            try {
                value(field, tag & 7, end, depth);
            } catch (FieldException e) {
                throw locate(e, field, start, tagStart, depth);
            }
            if (omitted != null && omitted.number == field.number) {
                omitted = null;
            }
            if (field.requiredIndex >= Long.SIZE && seenBeyond64 != null) {
                seenBeyond64.set(field.requiredIndex);
            } else if (field.requiredIndex >= 0) {
                seen |= 1L << field.requiredIndex;
            }
        }
        if (Long.bitCount(seen) < requiredCount) {
            checkRequired(type.required(), seen, seenBeyond64);
        }
        // A map entry without a value has the empty message as its value.
        if (omitted != null && !omitted.message().required().isEmpty()) {
            throw missing(omitted.message().required().getFirst()).inField(omitted.descriptor.getName());
        }
    }

    private void value(FieldLayout field, int wireType, int end, int depth) throws FieldException {
        if (wireType == field.wireType) {
            switch (field.type) {
                case MESSAGE -> message(field.message(), in.delimitedEnd(end), NO_END_TAG, depth + 1);
                case GROUP -> message(field.message(), end, field.number << 3 | WIRETYPE_END_GROUP, depth + 1);
                case BYTES -> in.seek(in.delimitedEnd(end));
                case STRING -> {
                    if (!in.skipUtf8(in.delimitedEnd(end))) {
                        throw new FieldException("the string is not valid UTF-8");
                    }
                }
                default -> number(field, end);
            }
        } else if (wireType == WIRETYPE_LENGTH_DELIMITED && field.packable) {
            int packedEnd = in.delimitedEnd(end);
            while (in.position() < packedEnd) {
                number(field, packedEnd);
            }
        } else {
            throw new FieldException("the wire type is " + wireTypeName(wireType) + ", but the schema's "
                    + ProtoNames.describeType(field.descriptor) + " needs " + wireTypeName(field.wireType));
        }
    }

    private void number(FieldLayout field, int end) throws FieldException {
        long value = in.number(field.wireType, end);
        if (field.closedEnum && field.descriptor.getEnumType().findValueByNumber((int) value) == null) {
            throw new FieldException("the value is not defined in " + ProtoNames.describeType(field.descriptor));
        }
    }

    private static void checkRequired(List<FieldLayout> required, long seen, @Nullable BitSet seenBeyond64)
            throws FieldException {
        for (int i = 0; i < required.size(); i++) {
            boolean present = i < Long.SIZE ? (seen >>> i & 1) != 0 : seenBeyond64 != null && seenBeyond64.get(i);
            if (!present) {
                throw missing(required.get(i));
            }
        }
    }

    private static FieldException missing(FieldLayout required) {
        return new FieldException("the required field is missing").inField(required.descriptor.getName());
    }

    /** Adds the field to the error's path. Earlier items are counted only now, by reading the message again. */
    private FieldException locate(FieldException error, FieldLayout field, int start, int tagStart, int depth)
            throws FieldException {
        if (field.descriptor.isRepeated() && !field.packable) {
            int index = 0;
            in.seek(start);
            while (in.position() < tagStart) {
                int tag = in.tag(tagStart);
                in.skip(tag, tagStart, depth);
                index += tag >>> 3 == field.number ? 1 : 0;
            }
            return error.inItem(index).inField(field.descriptor.getName());
        }
        return error.inField(field.descriptor.getName());
    }

    private static String wireTypeName(int wireType) {
        return switch (wireType) {
            case WIRETYPE_VARINT -> "VARINT";
            case WIRETYPE_FIXED64 -> "I64";
            case WIRETYPE_LENGTH_DELIMITED -> "LEN";
            case WIRETYPE_START_GROUP -> "SGROUP";
            case WIRETYPE_FIXED32 -> "I32";
            default -> "undefined";
        };
    }
}
