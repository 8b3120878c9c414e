package io.odradek.tools.perf;

import io.odradek.tools.cli.CommandException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** What stands in the keys, or in the values, of a run's records. */
@FunctionalInterface
interface Payloads {
    /** Of the alphabet. */
    int LETTERS = 26;

    /** Of the record with this number, counted from 0. Valid until the next call. */
    byte[] of(long number);

    /** Capital letters drawn by lot, for each record anew, so that no codec finds repetitions. */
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

    /** One of these, drawn by lot. */
    static Payloads anyOf(List<byte[]> values, RandomGenerator random) {
        return _ -> values.get(random.nextInt(values.size()));
    }

    /** The record's number in digits. */
    static Payloads numbers() {
        return Payloads::digits;
    }

    /** The numbers below {@code range} in digits, one after the other, again and again. */
    static Payloads cycle(long range) {
        return number -> digits(number % range);
    }

    /** Numbers below {@code range} in digits, drawn by lot. */
    static Payloads anyBelow(long range, RandomGenerator random) {
        return _ -> digits(random.nextLong(range));
    }

    private static byte[] digits(long number) {
        return Long.toString(number).getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * The parts of a text, without empty ones at its end.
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
