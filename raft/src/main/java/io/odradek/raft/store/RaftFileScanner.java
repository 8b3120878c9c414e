package io.odradek.raft.store;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.raft.quorum.VoterSetFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Reads single files of a Raft store for inspection. Unlike {@link RaftStore#open}, it writes nothing and continues after
 * corruption, so the node may be running. Stateless.
 */
public final class RaftFileScanner {
    private static final int CRC_BYTES = Integer.BYTES;
    private static final int VOTERS_BYTES_MAX = 1 << 20;

    private RaftFileScanner() {}

    /** Whether {@link #scan} reads a file of this name. */
    public static boolean accepts(Path path) {
        String name = String.valueOf(path.getFileName());
        return name.endsWith(SegmentedRaftLog.SUFFIX) || name.matches("snapshot-\\d+-\\d+(\\.voters)?");
    }

    /** @param bytesMax the entries of a segment that end after this position are not read */
    public static void scan(Disk disk, Path path, long bytesMax, RaftFileVisitor visitor) throws IOException {
        String name = String.valueOf(path.getFileName());
        if (name.endsWith(SnapshotFiles.STATIC_VOTERS_SUFFIX)) {
            staticVoters(StoreFiles.readSmall(disk, path, VOTERS_BYTES_MAX), visitor);
            return;
        }
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            if (name.endsWith(SegmentedRaftLog.SUFFIX)) {
                new RaftSegmentScan(disk, path, file, visitor).run(bytesMax);
            } else {
                snapshot(file, visitor);
            }
        }
    }

    private static void snapshot(DiskFile file, RaftFileVisitor visitor) throws IOException {
        SnapshotHeader header = SnapshotHeader.read(file);
        if (header == null) {
            visitor.problem("the snapshot's header at position 0 is corrupt, or has a newer format");
            return;
        }
        long size = file.size();
        if (header.stateBytes() < 0
                || header.stateBytes() != size - header.bytes() - CRC_BYTES
                || size > Integer.MAX_VALUE - 64) {
            visitor.problem("the snapshot is truncated or corrupt: it has %d bytes, but its header declares %d"
                    .formatted(size, header.bytes() + header.stateBytes() + CRC_BYTES));
            return;
        }
        ByteBuffer bytes = ByteBuffer.allocate((int) size);
        StoreFiles.read(file, bytes, 0);
        int end = (int) size - CRC_BYTES;
        CRC32C crc = new CRC32C();
        crc.update(bytes.array(), 0, end);
        if (bytes.limit() < size || bytes.getInt(end) != (int) crc.getValue()) {
            visitor.problem("the snapshot is corrupt: its CRC does not match");
            return;
        }
        visitor.snapshot(
                header.id().index(),
                header.id().term(),
                header.voters(),
                bytes.slice(header.bytes(), end - header.bytes()),
                new RaftFileVisitor.Extent(0, size, crc.getValue()));
    }

    private static void staticVoters(byte[] bytes, RaftFileVisitor visitor) {
        byte[] voters = Arrays.copyOf(bytes, Math.max(0, bytes.length - CRC_BYTES));
        long crc = StoreFiles.crc(voters);
        if (voters.length == 0 || ByteBuffer.wrap(bytes).getInt(voters.length) != (int) crc) {
            visitor.problem("the voter set is corrupt: its CRC does not match");
            return;
        }
        try {
            visitor.staticVoters(VoterSetFormat.decode(voters), new RaftFileVisitor.Extent(0, bytes.length, crc));
        } catch (IllegalArgumentException e) {
            visitor.problem("the voter set cannot be read: " + e.getMessage());
        }
    }
}
