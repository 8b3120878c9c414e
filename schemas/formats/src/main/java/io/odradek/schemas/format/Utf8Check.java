package io.odradek.schemas.format;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Checks UTF-8 in place, by table 3-7 of the Unicode Standard: no overlong forms, surrogates or values above U+10FFFF.
 *
 * <p>It runs for each string of each validated record. The JDK's decoder would copy the string, and Guava's check takes only arrays.
 *
 * <p>It is a state machine without branches. A state is a bit position, and a byte's entry in the table holds the next
 * state at that position, so a step is one lookup and one shift. A shift uses only the low 6 bits of the state.
 */
public final class Utf8Check {
    private static final long HIGH_BITS = 0x8080808080808080L;
    private static final int STATE_MASK = 63;

    // State 0 means malformed. It follows every byte that has no other transition, and is never left.
    private static final int COMPLETE = 6;
    private static final int NEEDS_1 = 12;
    private static final int NEEDS_2 = 18;
    private static final int NEEDS_3 = 24;
    private static final int AFTER_E0 = 30;
    private static final int AFTER_ED = 36;
    private static final int AFTER_F0 = 42;
    private static final int AFTER_F4 = 48;

    private static final long[] TRANSITIONS = new long[256];

    static {
        allow(COMPLETE, 0x00, 0x7f, COMPLETE);
        allow(COMPLETE, 0xc2, 0xdf, NEEDS_1);
        allow(COMPLETE, 0xe0, 0xe0, AFTER_E0);
        allow(COMPLETE, 0xe1, 0xec, NEEDS_2);
        allow(COMPLETE, 0xed, 0xed, AFTER_ED);
        allow(COMPLETE, 0xee, 0xef, NEEDS_2);
        allow(COMPLETE, 0xf0, 0xf0, AFTER_F0);
        allow(COMPLETE, 0xf1, 0xf3, NEEDS_3);
        allow(COMPLETE, 0xf4, 0xf4, AFTER_F4);
        allow(NEEDS_1, 0x80, 0xbf, COMPLETE);
        allow(NEEDS_2, 0x80, 0xbf, NEEDS_1);
        allow(NEEDS_3, 0x80, 0xbf, NEEDS_2);
        allow(AFTER_E0, 0xa0, 0xbf, NEEDS_1);
        allow(AFTER_ED, 0x80, 0x9f, NEEDS_1);
        allow(AFTER_F0, 0x90, 0xbf, NEEDS_2);
        allow(AFTER_F4, 0x80, 0x8f, NEEDS_2);
    }

    private Utf8Check() {}

    /** Whether the bytes from index {@code start} up to, but excluding, {@code end} are UTF-8. */
    public static boolean isValid(ByteBuffer bytes, int start, int end) {
        boolean bigEndian = bytes.order() == ByteOrder.BIG_ENDIAN;
        long state = COMPLETE;
        int at = start;
        for (; at <= end - Long.BYTES; at += Long.BYTES) {
            long word = bytes.getLong(at);
            if ((word & HIGH_BITS) != 0 || (state & STATE_MASK) != COMPLETE) {
                long inOrder = bigEndian ? Long.reverseBytes(word) : word;
                for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
                    state = TRANSITIONS[(int) (inOrder >>> shift) & 0xff] >>> state;
                }
            }
        }
        for (; at < end; at++) {
            state = TRANSITIONS[bytes.get(at) & 0xff] >>> state;
        }
        return (state & STATE_MASK) == COMPLETE;
    }

    private static void allow(int state, int firstByte, int lastByte, int nextState) {
        for (int value = firstByte; value <= lastByte; value++) {
            TRANSITIONS[value] |= (long) nextState << state;
        }
    }
}
