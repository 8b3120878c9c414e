package io.odradek.tools.perf;

import io.odradek.tools.cli.CommandException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** Generates the keys or values of a performance test's records. */
@FunctionalInterface
interface Payloads {
    /** The size of the alphabet. */
    int LETTERS = 26;

    /** The payload of the record with this zero-based number. Valid until the next call. */
    byte[] of(long number);

    /** Random capital letters, regenerated for each record so that compression finds no repetition. */
    static Payloads random(int size, RandomGenerator random) {
        byte[] value = new byte[size];
        return _ -> {
            long bits = 0;
            for (int i = 0; i < size; i++) {
                if (i % Long.BYTES == 0) {
                    bits = random.nextLong();
                }
                value[i] = (byte) ('A' + (((bits & 0xFF) * LETTERS) >> Byte.SIZE));
                bits >>>= Byte.SIZE;
            }
            return value;
        };
    }

    /** A random choice of these values. */
    static Payloads anyOf(List<byte[]> values, RandomGenerator random) {
        return _ -> values.get(random.nextInt(values.size()));
    }

    /** The record's number in digits. */
    static Payloads numbers() {
        return Payloads::digits;
    }

    /** The numbers below {@code range} in digits, cyclically. */
    static Payloads cycle(long range) {
        return number -> digits(number % range);
    }

    /** Random numbers below {@code range}, in digits. */
    static Payloads anyBelow(long range, RandomGenerator random) {
        return _ -> digits(random.nextLong(range));
    }

    private static byte[] digits(long number) {
        return Long.toString(number).getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * Splits a text, dropping trailing empty parts.
     *
     * @param delimiter a regular expression
     */
    static List<byte[]> split(String text, String delimiter) {
        try {
            return Stream.of(Pattern.compile(delimiter).split(text))
                    .map(part -> part.getBytes(StandardCharsets.UTF_8))
                    .toList();
        } catch (PatternSyntaxException e) {
            throw new CommandException(
                    "--payload-delimiter %s is an invalid regex: %s".formatted(delimiter, e.getDescription()), e);
        }
    }
}
