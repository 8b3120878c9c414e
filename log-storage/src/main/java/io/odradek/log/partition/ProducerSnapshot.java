package io.odradek.log.partition;

import io.odradek.log.batch.Sequences;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Encodes and decodes a {@link ProducerStateTable} in Apache Kafka's ProducerSnapshot format, version 1: a version, a
 * CRC-32C of the rest, a count, then a fixed-size entry per producer. Stateless.
 *
 * <p>That format keeps one batch per producer, but a producer may retry up to five when a leader loads the snapshot,
 * and all must be recognized as duplicates. The earlier batches therefore follow in an appendix that Apache Kafka's
 * readers ignore: a marker, a count, then each batch's producer id, last sequence, last offset, offset delta and
 * timestamp, oldest first. Files without the appendix are accepted.
 */
public final class ProducerSnapshot {

    private static final short VERSION = 1;
    private static final int HEADER = 2 + 4;
    private static final int ENTRY = 8 + 2 + 4 + 8 + 4 + 8 + 4 + 8;

    private static final int APPENDIX_MARK = 0x4f445246;
    private static final int APPENDIX_HEAD = 4 + 4;
    private static final int EARLIER = 8 + 4 + 8 + 4 + 8;

    /**
     * One producer's entry in the file.
     *
     * @param lastSequence -1 if none of its batches is known; its offsets are then meaningless
     * @param coordinatorEpoch that of the last transaction marker, or -1
     * @param transactionStart the first offset of the open transaction, or -1
     */
    public record Producer(
            long producerId,
            short epoch,
            int lastSequence,
            long lastOffset,
            int lastOffsetDelta,
            long timestamp,
            int coordinatorEpoch,
            long transactionStart) {

        /** The sequence number of the last batch's first record. */
        public int firstSequence() {
            return Sequences.minus(lastSequence, lastOffsetDelta);
        }
    }

    private ProducerSnapshot() {}

    /** Returns the producers in file order; empty if the file is corrupt. */
    public static Optional<List<Producer>> producers(ByteBuffer file) {
        if (!isIntact(file)) {
            return Optional.empty();
        }
        ByteBuffer in = file.duplicate().position(HEADER + 4);
        List<Producer> producers = new ArrayList<>();
        for (int i = file.getInt(HEADER); i > 0; i--) {
            producers.add(new Producer(
                    in.getLong(),
                    in.getShort(),
                    in.getInt(),
                    in.getLong(),
                    in.getInt(),
                    in.getLong(),
                    in.getInt(),
                    in.getLong()));
        }
        return Optional.of(producers);
    }

    private static boolean isIntact(ByteBuffer in) {
        return in.remaining() >= HEADER + 4
                && in.getShort(0) == VERSION
                && in.getInt(2) == crc(in)
                && in.getInt(HEADER) >= 0
                && in.remaining() >= HEADER + 4 + (long) in.getInt(HEADER) * ENTRY;
    }

    static ByteBuffer encode(ProducerStateTable table) {
        int[] earlier = {0};
        table.forEach(producer -> earlier[0] += Math.max(0, producer.batchCount() - 1));
        int appendixAt = HEADER + 4 + table.size() * ENTRY;
        ByteBuffer out = ByteBuffer.allocate(appendixAt + (earlier[0] == 0 ? 0 : APPENDIX_HEAD + earlier[0] * EARLIER));
        ByteBuffer appendix = out.duplicate().position(appendixAt);
        out.putShort(VERSION).putInt(0).putInt(table.size());
        if (earlier[0] > 0) {
            appendix.putInt(APPENDIX_MARK).putInt(earlier[0]);
        }
        table.forEach(producer -> {
            ProducerEntry entry = producer.entry();
            putLast(entry, out);
            putEarlier(entry, appendix);
        });
        out.rewind();
        return out.putInt(2, crc(out));
    }

    private static void putLast(ProducerEntry entry, ByteBuffer out) {
        out.putLong(entry.producerId());
        out.putShort(entry.epoch());
        out.putInt(entry.lastSequence());
        out.putLong(entry.lastOffset());
        out.putInt(entry.lastOffsetDelta());
        out.putLong(entry.lastSeenMs());
        out.putInt(entry.coordinatorEpoch());
        out.putLong(entry.transactionStart());
    }

    private static void putEarlier(ProducerEntry entry, ByteBuffer out) {
        for (int i = 0; i < entry.batchCount() - 1; i++) {
            ProducerEntry.Batch batch = entry.batch(i);
            out.putLong(entry.producerId());
            out.putInt(batch.lastSequence());
            out.putLong(batch.lastOffset());
            out.putInt(batch.offsetDelta());
            out.putLong(batch.timestamp());
        }
    }

    /** Fills {@code table}. Returns false and leaves it unchanged if the data is corrupt. */
    static boolean decode(ByteBuffer in, ProducerStateTable table) {
        if (!isIntact(in)) {
            return false;
        }
        int count = in.getInt(HEADER);
        Map<Long, List<ProducerEntry.Batch>> earlier = new HashMap<>();
        if (!readAppendix(in, HEADER + 4 + count * ENTRY, earlier)) {
            return false;
        }
        in.position(HEADER + 4);
        for (int i = 0; i < count; i++) {
            ProducerEntry entry = new ProducerEntry(in.getLong(), in.getShort());
            int lastSequence = in.getInt();
            long lastOffset = in.getLong();
            int offsetDelta = in.getInt();
            long timestamp = in.getLong();
            if (lastSequence >= 0) {
                earlier.getOrDefault(entry.producerId(), List.of()).forEach(entry::add);
                entry.add(new ProducerEntry.Batch(lastSequence, lastOffset, offsetDelta, timestamp));
            }
            entry.noteActivity(timestamp);
            entry.coordinatorEpoch(in.getInt());
            entry.transactionStart(in.getLong());
            table.restore(entry);
        }
        return true;
    }

    private static boolean readAppendix(ByteBuffer in, int at, Map<Long, List<ProducerEntry.Batch>> earlier) {
        int bytes = in.limit() - at;
        if (bytes == 0) {
            return true;
        }
        if (bytes < APPENDIX_HEAD
                || in.getInt(at) != APPENDIX_MARK
                || bytes != APPENDIX_HEAD + (long) in.getInt(at + 4) * EARLIER) {
            return false;
        }
        for (int from = at + APPENDIX_HEAD; from < in.limit(); from += EARLIER) {
            earlier.computeIfAbsent(in.getLong(from), _ -> new ArrayList<>())
                    .add(new ProducerEntry.Batch(
                            in.getInt(from + 8), in.getLong(from + 12), in.getInt(from + 20), in.getLong(from + 24)));
        }
        return true;
    }

    private static int crc(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.slice(HEADER, bytes.limit() - HEADER));
        return (int) crc.getValue();
    }
}
