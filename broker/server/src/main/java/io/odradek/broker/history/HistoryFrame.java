package io.odradek.broker.history;

import io.odradek.common.history.HistoryEvent;
import io.odradek.common.history.HistoryFormat;
import io.odradek.common.history.HistorySpan;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.zip.CRC32C;

/**
 * One write to a history file: a magic number, the body's length, a CRC-32C, and the body. The CRC also covers the
 * frame's position, so that a reader that searches for the next frame after corrupt bytes is not misled by event text,
 * and the cluster id, so that a directory that was formatted for another cluster does not show the former one's events.
 *
 * @param span the range of the stream that the events are from
 * @param firstMs the earliest time of an event
 * @param lastMs the latest time of an event; less than {@code firstMs} if there is none
 * @param closed whether a clean shutdown wrote the frame
 * @param events a block of {@link HistoryFormat}; empty if there are no events
 */
@SuppressWarnings("ArrayRecordComponent") // Frames are never compared.
record HistoryFrame(HistorySpan span, long firstMs, long lastMs, boolean closed, byte[] events) {
    /** "OEH1". Another format needs another number; this version then skips its frames. */
    private static final int MAGIC = 0x4f454831;

    private static final int HEADER_BYTES = 12;

    static HistoryFrame of(HistorySpan span, List<HistoryEvent> events, boolean closed) {
        LongSummaryStatistics times =
                events.stream().mapToLong(HistoryEvent::timeMs).summaryStatistics();
        byte[] block = events.isEmpty() ? new byte[0] : HistoryFormat.encodeEvents(events);
        return new HistoryFrame(span, times.getMin(), times.getMax(), closed, block);
    }

    /** The bytes to write at {@code position} of a file. */
    ByteBuffer encode(String clusterId, int position) {
        byte[] body = HistoryFormat.bytesOf(out -> {
            HistoryFormat.writeSpan(out, span);
            out.writeLong(firstMs);
            out.writeLong(lastMs);
            out.writeBoolean(closed);
            out.write(events);
        });
        return ByteBuffer.allocate(HEADER_BYTES + body.length)
                .putInt(MAGIC)
                .putInt(body.length)
                .putInt(crc(clusterId, position, body, 0, body.length))
                .put(body)
                .flip();
    }

    /** The valid frames of a file, oldest first. Torn writes and corrupt ranges are skipped. */
    static List<HistoryFrame> decodeAll(String clusterId, byte[] file) {
        List<HistoryFrame> frames = new ArrayList<>();
        ByteBuffer buffer = ByteBuffer.wrap(file);
        int position = 0;
        while (position + HEADER_BYTES < file.length) {
            int body = position + HEADER_BYTES;
            int length = buffer.getInt(position + 4);
            if (buffer.getInt(position) != MAGIC
                    || length < 0
                    || length > file.length - body
                    || buffer.getInt(position + 8) != crc(clusterId, position, file, body, length)) {
                position++;
                continue;
            }
            position = body + length;
            try {
                DataInputStream in = HistoryFormat.reader(Arrays.copyOfRange(file, body, position));
                frames.add(new HistoryFrame(
                        HistoryFormat.readSpan(in), in.readLong(), in.readLong(), in.readBoolean(), in.readAllBytes()));
            } catch (IOException e) {
                // Written by a later version. The missing span shows as a gap.
            }
        }
        return frames;
    }

    private static int crc(String clusterId, int position, byte[] bytes, int from, int length) {
        CRC32C crc = new CRC32C();
        crc.update(clusterId.getBytes(StandardCharsets.UTF_8));
        crc.update(ByteBuffer.allocate(Integer.BYTES).putInt(position).flip());
        crc.update(bytes, from, length);
        return (int) crc.getValue();
    }
}
