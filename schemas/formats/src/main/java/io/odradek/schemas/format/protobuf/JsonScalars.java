package io.odradek.schemas.format.protobuf;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.odradek.schemas.format.FieldException;
import io.odradek.schemas.format.protobuf.JsonValue.JsonLiteral;
import io.odradek.schemas.format.protobuf.JsonValue.JsonNumber;
import io.odradek.schemas.format.protobuf.JsonValue.JsonString;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Set;
import java.util.regex.Pattern;

/** Converts JSON values to the wire values of scalar fields. Numbers and booleans may be quoted, as map keys always are. */
record JsonScalars(int numberCharsMax) {
    private static final Pattern NUMBER = Pattern.compile("-?\\d++(\\.\\d++)?([eE][+-]?\\d++)?");
    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");
    private static final int INTEGER_DIGITS_MAX = 20;

    static String text(JsonValue value) throws FieldException {
        if (value instanceof JsonString(String text)) {
            return text;
        }
        throw new FieldException("expected a string");
    }

    static byte[] utf8(String text) throws FieldException {
        if (text.codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE)) {
            throw new FieldException("the string has an unpaired surrogate");
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static byte[] base64(JsonValue value) throws FieldException {
        try {
            return Base64.getDecoder().decode(text(value).replace('-', '+').replace('_', '/'));
        } catch (IllegalArgumentException e) {
            throw new FieldException("expected base64");
        }
    }

    /** The value of a field that is neither length-delimited nor a group, as it is on the wire. */
    long number(FieldLayout field, JsonValue value) throws FieldException {
        return switch (field.type) {
            case INT32, SFIXED32 -> integer(value, Integer.SIZE, true);
            case UINT32, FIXED32 -> integer(value, Integer.SIZE, false);
            case INT64, SFIXED64 -> integer(value, Long.SIZE, true);
            case UINT64, FIXED64 -> integer(value, Long.SIZE, false);
            case SINT32 -> CodedOutputStream.encodeZigZag64(integer(value, Integer.SIZE, true));
            case SINT64 -> CodedOutputStream.encodeZigZag64(integer(value, Long.SIZE, true));
            case FLOAT, DOUBLE -> floatingPoint(field.type, value);
            case BOOL -> bool(value);
            case ENUM -> enumNumber(field, value);
            case STRING, BYTES, MESSAGE, GROUP -> throw new IllegalArgumentException(field.type + " is not a number");
        };
    }

    private long integer(JsonValue value, int bits, boolean signed) throws FieldException {
        String text = numberText(value);
        try {
            BigDecimal decimal = new BigDecimal(text);
            // The exponent is checked first, because the conversion writes it out.
            if (decimal.scale() >= -INTEGER_DIGITS_MAX && decimal.scale() <= numberCharsMax) {
                BigInteger integer = decimal.toBigIntegerExact();
                if (signed ? integer.bitLength() < bits : integer.signum() >= 0 && integer.bitLength() <= bits) {
                    return integer.longValue();
                }
            }
        } catch (ArithmeticException | NumberFormatException e) {
            throw notAnInteger(bits, signed);
        }
        throw notAnInteger(bits, signed);
    }

    private static FieldException notAnInteger(int bits, boolean signed) {
        return new FieldException("expected " + (signed ? "a signed " : "an unsigned ") + bits + "-bit integer");
    }

    private long floatingPoint(FieldDescriptor.Type type, JsonValue value) throws FieldException {
        boolean named = value instanceof JsonString(String name) && NOT_FINITE.contains(name);
        String text = named ? text(value) : numberText(value);
        double number = type == FieldDescriptor.Type.FLOAT ? Float.parseFloat(text) : Double.parseDouble(text);
        if (Double.isInfinite(number) && !named) {
            throw new FieldException("the number is too large for a " + ProtoNames.keyword(type.toProto()));
        }
        return type == FieldDescriptor.Type.FLOAT
                ? Float.floatToIntBits((float) number)
                : Double.doubleToLongBits(number);
    }

    private static long bool(JsonValue value) throws FieldException {
        if (value == JsonLiteral.TRUE || value.equals(new JsonString("true"))) {
            return 1;
        }
        if (value == JsonLiteral.FALSE || value.equals(new JsonString("false"))) {
            return 0;
        }
        throw new FieldException("expected true or false");
    }

    private long enumNumber(FieldLayout field, JsonValue value) throws FieldException {
        EnumDescriptor type = field.descriptor.getEnumType();
        if (value == JsonLiteral.NULL && field.isNullValue()) {
            return 0;
        }
        if (value instanceof JsonString(String name) && !NUMBER.matcher(name).matches()) {
            EnumValueDescriptor constant = type.findValueByName(name);
            if (constant == null) {
                throw new FieldException("the value is not defined in enum " + type.getFullName());
            }
            return constant.getNumber();
        }
        return integer(value, Integer.SIZE, true);
    }

    private String numberText(JsonValue value) throws FieldException {
        String text = switch (value) {
            case JsonNumber(String number) -> number;
            case JsonString(String quoted) when NUMBER.matcher(quoted).matches() -> quoted;
            default -> throw new FieldException("expected a number");
        };
        if (text.length() > numberCharsMax) {
            throw new FieldException("the number is longer than the limit of " + numberCharsMax + " characters");
        }
        return text;
    }
}
