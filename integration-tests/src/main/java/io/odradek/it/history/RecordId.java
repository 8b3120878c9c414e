package io.odradek.it.history;

/**
 * The unique identity of a written record: its writer's id and sequence number, packed into a long because histories
 * hold millions of them.
 */
public final class RecordId {
    /** A record whose bytes no writer can have sent. */
    public static final long CORRUPT = -1;

    private RecordId() {}

    public static long of(int writer, int sequence) {
        return ((long) writer << 32) | sequence;
    }

    public static int writer(long value) {
        return (int) (value >>> 32);
    }

    public static int sequence(long value) {
        return (int) value;
    }
}
