package io.odradek.schemas.format.avro;

import io.odradek.schemas.format.FieldException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;

/**
 * Checks the logical types that allow fewer values than their underlying type: times of day, UUID strings and decimals.
 * The parser has already dropped logical types that are unknown or invalid, as the specification demands.
 */
final class LogicalValueCheck {
    private static final long MILLIS_PER_DAY = 86_400_000;
    private static final int UUID_CHARS = 36;
    private static final int CONNECT_PRECISION = 64;
    private static final double DIGITS_PER_BYTE = Math.log10(256);
    /** Counting digits takes more than linear time, so longer decimals are judged by their bytes alone. */
    private static final int COUNTED_BYTES_MAX = 512;

    private LogicalValueCheck() {}

    static void checkNumber(LogicalType type, long value) throws FieldException {
        if ((type instanceof LogicalTypes.TimeMillis && (value < 0 || value >= MILLIS_PER_DAY))
                || (type instanceof LogicalTypes.TimeMicros && (value < 0 || value >= MILLIS_PER_DAY * 1000))) {
            throw new FieldException("the " + type.getName() + " value is not a time of day");
        }
    }

    static void checkString(LogicalType type, ByteBuffer bytes, int start, int length) throws FieldException {
        if (type.getName().equals("uuid") && !isUuid(bytes, start, length)) {
            throw new FieldException("the string is not a UUID");
        }
    }

    static void checkBytes(Schema type, ByteBuffer bytes, int start, int length) throws FieldException {
        if (type.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
            if (length == 0) {
                throw new FieldException("the decimal has no bytes");
            }
            if (!fitsPrecision(bytes, start, start + length, decimal.getPrecision())
                    && !hasPlaceholderPrecision(type, decimal)) {
                throw new FieldException("the decimal has more than " + decimal.getPrecision() + " digits");
            }
        }
    }

    /** Kafka Connect's decimals need no precision. Its Avro converter then declares 64, and writes longer values too. */
    private static boolean hasPlaceholderPrecision(Schema type, LogicalTypes.Decimal decimal) {
        return decimal.getPrecision() == CONNECT_PRECISION
                && "org.apache.kafka.connect.data.Decimal".equals(type.getProp("connect.name"));
    }

    private static boolean isUuid(ByteBuffer bytes, int start, int length) {
        if (length != UUID_CHARS) {
            return false;
        }
        for (int i = 0; i < UUID_CHARS; i++) {
            byte c = bytes.get(start + i);
            if ((i == 8 || i == 13 || i == 18 || i == 23) ? c != '-' : !HexFormat.isHexDigit(c)) {
                return false;
            }
        }
        return true;
    }

    /** The bytes are a big-endian two's complement number, which may be padded with its sign. */
    private static boolean fitsPrecision(ByteBuffer bytes, int start, int end, int precision) {
        int first = start;
        while (first < end - 1 && bytes.get(first) == bytes.get(first + 1) >> 7) {
            first++;
        }
        int length = end - first;
        if (length * DIGITS_PER_BYTE <= precision) {
            return true;
        }
        if (length > COUNTED_BYTES_MAX) {
            return (length - 2) * DIGITS_PER_BYTE < precision;
        }
        byte[] unscaled = new byte[length];
        bytes.get(first, unscaled);
        return new BigDecimal(new BigInteger(unscaled)).precision() <= precision;
    }
}
