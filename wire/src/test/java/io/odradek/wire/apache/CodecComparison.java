package io.odradek.wire.apache;

import io.odradek.wire.ReflectiveCodec;
import io.odradek.wire.TestSeeds;
import io.odradek.wire.codec.Message;
import io.odradek.wire.codec.UnsupportedVersionException;
import io.odradek.wire.codec.WireReader;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Compares our codec with Apache's on a random message of one type and version. */
final class CodecComparison {
    private final Oracle oracle;
    private final FieldComparison fields;
    private final long seed;

    CodecComparison(Oracle oracle, long seed) {
        this.oracle = oracle;
        this.fields = new FieldComparison(oracle);
        this.seed = seed;
    }

    /** What both codecs decoded from the same random bytes. */
    record Pair(Message ours, Object theirs) {}

    /** Decodes and encodes with both codecs, and compares the bytes and each field. */
    Pair roundTrip(String message, short version, int round) {
        byte[] random = oracle.random(message, version, TestSeeds.random(seed, message, version, round));
        Object theirs = oracle.read(message, version, random);
        byte[] expected = Objects.requireNonNull(oracle.write(theirs, version));
        String what = message + " version " + version + " round " + round;

        Message ours = read(message, version, random);
        fields.check(what, ours, theirs);
        same(what + " written", expected, ReflectiveCodec.write(ours, version));

        Message again = read(message, version, expected);
        if (!again.equals(ours)) {
            throw new AssertionError(what + " reads back as " + again + ", was " + ours);
        }
        if (!ReflectiveCodec.rebuilt(ours).equals(ours)) {
            throw new AssertionError(what + " does not survive its builder: " + ours);
        }
        return new Pair(ours, theirs);
    }

    /**
     * In another version both must write the same bytes, or both refuse because a non-ignorable field would be lost.
     *
     * @return whether they wrote it
     */
    boolean otherVersion(String message, Pair pair, short version) {
        byte[] expected = oracle.write(pair.theirs(), version);
        byte[] actual = writeOrRefuse(pair.ours(), version);
        String what = message + " written as version " + version + ", " + pair.ours();
        if ((expected == null) != (actual == null)) {
            throw new AssertionError(what + (expected == null ? " should be refused" : " should not be refused"));
        }
        if (expected == null || actual == null) {
            return false;
        }
        same(what, expected, actual);
        return true;
    }

    /** Checks that both codecs have the same default values. */
    Pair defaults(String message) {
        Pair pair = new Pair(ReflectiveCodec.defaults(message), oracle.defaults(message));
        fields.check(message + " at its defaults", pair.ours(), pair.theirs());
        return pair;
    }

    private static Message read(String message, short version, byte[] bytes) {
        WireReader in = new WireReader(ByteBuffer.wrap(bytes));
        Message ours = ReflectiveCodec.read(message, in, version);
        in.expectEnd(message);
        return ours;
    }

    private static byte @Nullable [] writeOrRefuse(Message ours, short version) {
        try {
            return ReflectiveCodec.write(ours, version);
        } catch (UnsupportedVersionException e) {
            return null;
        }
    }

    private static void same(String what, byte[] expected, byte[] actual) {
        int at = Arrays.mismatch(expected, actual);
        if (at >= 0) {
            throw new AssertionError(what
                    + ": differs at byte "
                    + at
                    + "\n  theirs "
                    + HexFormat.of().formatHex(expected)
                    + "\n  ours   "
                    + HexFormat.of().formatHex(actual));
        }
    }
}
