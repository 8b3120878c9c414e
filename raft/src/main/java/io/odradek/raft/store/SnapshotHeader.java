package io.odradek.raft.store;

import io.odradek.log.io.DiskFile;
import io.odradek.raft.quorum.VoterSet;
import io.odradek.raft.quorum.VoterSetFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The header of a snapshot file, big-endian:
 *
 * <pre>
 * int32  magic
 * int32  version      1 or 2
 * int64  index
 * int32  term
 * int64  length of the state
 * from version 2 on:
 *   int32  length of the voters, 0 if the log had none
 *   bytes  voters as of the index
 *   int32  crc32c       of the preceding bytes
 * </pre>
 *
 * <p>It has its own checksum, so that the voters can be read without reading the whole state.
 *
 * @param bytes the header's length
 */
record SnapshotHeader(SnapshotId id, long stateBytes, VoterSet voters, int bytes) {

    private static final int MAGIC = 0x4f52534e;
    private static final int FIXED_BYTES = 28;
    private static final int VOTERS_BYTES_MAX = 1 << 20;

    static ByteBuffer encode(SnapshotId id, long stateBytes, VoterSet voters) {
        byte[] encodedVoters = voters.isEmpty() ? new byte[0] : VoterSetFormat.encode(voters);
        ByteBuffer header = ByteBuffer.allocate(FIXED_BYTES + 8 + encodedVoters.length);
        header.putInt(MAGIC).putInt(2).putLong(id.index()).putInt(id.term()).putLong(stateBytes);
        header.putInt(encodedVoters.length).put(encodedVoters);
        CRC32C crc = new CRC32C();
        crc.update(header.slice(0, header.position()));
        return header.putInt((int) crc.getValue()).flip();
    }

    /** Reads the header of {@code file}; null if it is corrupt or has an unknown version. */
    static @Nullable SnapshotHeader read(DiskFile file) throws IOException {
        ByteBuffer fixed = ByteBuffer.allocate(FIXED_BYTES + 4);
        StoreFiles.read(file, fixed, 0);
        if (fixed.limit() < FIXED_BYTES || fixed.getInt() != MAGIC) {
            return null;
        }
        int version = fixed.getInt();
        SnapshotId id = new SnapshotId(fixed.getLong(), fixed.getInt());
        long stateBytes = fixed.getLong();
        if (version == 1) {
            return new SnapshotHeader(id, stateBytes, VoterSet.NONE, FIXED_BYTES);
        }
        if (version != 2 || fixed.remaining() < 4) {
            return null;
        }
        int votersBytes = fixed.getInt();
        if (votersBytes < 0 || votersBytes > VOTERS_BYTES_MAX) {
            return null;
        }
        ByteBuffer whole = ByteBuffer.allocate(FIXED_BYTES + 8 + votersBytes);
        StoreFiles.read(file, whole, 0);
        if (whole.limit() < whole.capacity()) {
            return null;
        }
        CRC32C crc = new CRC32C();
        crc.update(whole.slice(0, whole.limit() - 4));
        if (whole.getInt(whole.limit() - 4) != (int) crc.getValue()) {
            return null;
        }
        byte[] voters = new byte[votersBytes];
        whole.get(FIXED_BYTES + 4, voters);
        try {
            return new SnapshotHeader(
                    id, stateBytes, votersBytes == 0 ? VoterSet.NONE : VoterSetFormat.decode(voters), whole.limit());
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
