package io.odradek.wire.offline;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;

/**
 * Reads single segments and snapshots of a metadata log for {@code kafka-dump-log.sh}. It never writes, so the node may be
 * running. Loaded by {@link java.util.ServiceLoader}, like {@link OfflineController}.
 */
public interface MetadataFiles {

    /**
     * One CRC-valid log entry, or a whole snapshot.
     *
     * @param offset the entry's offset, or the last one that the snapshot includes; -1 if unknown
     * @param epoch the leader epoch at that offset; -1 if unknown
     */
    record Frame(long offset, int epoch, long position, long bytes, long crc) {}

    record Voter(int id, UUID directoryId, String host, int port) {}

    /** Receives a file's content in order. */
    interface Visitor {
        void segment(long baseOffset);

        /** @param endOffset the first offset that the snapshot does not include */
        void snapshot(long endOffset, int epoch);

        /** @param batch a serialized MetadataBatch */
        void batch(Frame frame, ByteBuffer batch);

        /** The entry with which a leader begins its epoch. */
        void leaderChange(Frame frame);

        void voters(Frame frame, List<Voter> voters);

        /** The file ends with bytes that are no entry; {@link #problem} follows. */
        void trailingBytes(long bytes);

        /** Part of the file is unreadable; reading continues after it if possible. */
        void problem(String problem);
    }

    /** Whether a file of this name is a segment or a snapshot. */
    boolean accepts(Path file);

    /** @param bytesMax the entries of a segment that end after this position are not read */
    void read(Path file, long bytesMax, Visitor visitor) throws IOException;

    /** Whether {@code key} is a known broker config whose value is no secret. */
    boolean isPublicBrokerConfig(String key);
}
