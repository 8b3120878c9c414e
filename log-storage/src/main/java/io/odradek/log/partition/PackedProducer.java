package io.odradek.log.partition;

/**
 * A {@link ProducerEntry} as bytes, without loss: about 25 with one batch, and 70 with five. The form exists only in memory.
 * An instance is a cursor that decodes just what a scan needs, until it is asked for the {@link #entry}. Not thread-safe.
 *
 * <p>A record is its length in one byte, the producer id, flags, the time last seen, the last offset, and then the rest, with
 * the batches newest first. Numbers are zig-zag varints, most of them differences from a neighbour.
 */
final class PackedProducer {
    /** More than any record takes. */
    static final int BYTES_MAX = 256;

    private static final int BATCH_COUNT = 0b111;
    private static final int IN_TRANSACTION = 1 << 3;
    private static final int HAS_MARKER = 1 << 4;
    private static final int ONLY_MARKERS = 1 << 5;

    private final byte[] bytes;
    private int position;
    private long producerId;
    private int flags;
    private long lastSeenMs;
    private long lastOffset;
    private int body;

    PackedProducer(byte[] bytes) {
        this.bytes = bytes;
    }

    static int lengthAt(byte[] bytes, int at) {
        return Byte.toUnsignedInt(bytes[at]);
    }

    /** Returns an array that begins with the entry's record. */
    static byte[] pack(ProducerEntry entry) {
        var out = new PackedProducer(new byte[BYTES_MAX]);
        out.write(entry);
        return out.bytes;
    }

    long producerIdAt(int at) {
        position = at + 1;
        return read();
    }

    PackedProducer moveTo(int at) {
        producerId = producerIdAt(at);
        flags = bytes[position++];
        lastSeenMs = read();
        lastOffset = read();
        body = position;
        return this;
    }

    long producerId() {
        return producerId;
    }

    long lastSeenMs() {
        return lastSeenMs;
    }

    /** Like {@link #lastSeenMs}, but {@code Long.MIN_VALUE} if the log has only markers of the producer. */
    long lastWriteMs() {
        return (flags & ONLY_MARKERS) == 0 ? lastSeenMs : Long.MIN_VALUE;
    }

    /** -1 if it has written nothing in its epoch. */
    long lastOffset() {
        return lastOffset;
    }

    int batchCount() {
        return flags & BATCH_COUNT;
    }

    boolean isInTransaction() {
        return (flags & IN_TRANSACTION) != 0;
    }

    /** See {@link PartitionLog#forEachSettledProducer}. */
    boolean isSettled(long highWatermark) {
        return !isInTransaction() && lastOffset < highWatermark;
    }

    private void write(ProducerEntry entry) {
        boolean hasMarker = entry.coordinatorEpoch() != -1 || entry.lastMarker() != -1;
        long offset = entry.lastOffset();
        position = 1;
        write(entry.producerId());
        bytes[position++] = (byte) (entry.batchCount()
                | (entry.transactionStart() >= 0 ? IN_TRANSACTION : 0)
                | (hasMarker ? HAS_MARKER : 0)
                | (entry.hasOnlyMarkers() ? ONLY_MARKERS : 0));
        write(entry.lastSeenMs());
        write(offset);
        write(entry.epoch());
        write(offset - entry.knownSince());
        if (entry.transactionStart() >= 0) {
            write(offset - entry.transactionStart());
        }
        if (hasMarker) {
            write(entry.coordinatorEpoch());
            write(offset - entry.lastMarker());
        }
        write(entry.runStart());
        int sequence = 0;
        long timestamp = entry.lastSeenMs();
        for (int i = entry.batchCount() - 1; i >= 0; i--) {
            ProducerEntry.Batch batch = entry.batch(i);
            write(sequence - batch.lastSequence());
            write(offset - batch.lastOffset());
            write(batch.offsetDelta());
            write(timestamp - batch.timestamp());
            for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE) {
                bytes[position++] = (byte) (batch.fingerprint() >>> shift);
            }
            sequence = batch.firstSequence();
            offset = batch.firstOffset();
            timestamp = batch.timestamp();
        }
        bytes[0] = (byte) position;
    }

    /** Decodes a copy. */
    ProducerEntry entry() {
        position = body;
        long offset = lastOffset;
        var entry = new ProducerEntry(producerId, (short) read(), offset - read());
        entry.noteActivity(lastSeenMs);
        entry.hasOnlyMarkers((flags & ONLY_MARKERS) != 0);
        if (isInTransaction()) {
            entry.transactionStart(offset - read());
        }
        if ((flags & HAS_MARKER) != 0) {
            entry.coordinatorEpoch((int) read());
            entry.lastMarker(offset - read());
        }
        entry.runStart((int) read());
        int sequence = 0;
        long timestamp = lastSeenMs;
        for (int i = batchCount() - 1; i >= 0; i--) {
            var batch = new ProducerEntry.Batch(
                    sequence - (int) read(), offset - read(), (int) read(), timestamp - read(), readFixed());
            entry.batch(i, batch);
            sequence = batch.firstSequence();
            offset = batch.firstOffset();
            timestamp = batch.timestamp();
        }
        return entry;
    }

    private void write(long value) {
        long rest = (value << 1) ^ (value >> 63);
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            bytes[position++] = (byte) (rest | 0x80);
        }
        bytes[position++] = (byte) rest;
    }

    private long read() {
        long zigzag = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = bytes[position++];
            zigzag |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return (zigzag >>> 1) ^ -(zigzag & 1);
            }
        }
    }

    private int readFixed() {
        int value = 0;
        for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE) {
            value |= Byte.toUnsignedInt(bytes[position++]) << shift;
        }
        return value;
    }
}
