package io.odradek.raft.store;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.raft.quorum.VoterSet;
import io.odradek.raft.quorum.VoterSetFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Manages the files {@code snapshot-<index>-<term>}: a header, the state machine's bytes, and a checksum over both.
 * Each is written to a temporary file, fsynced and renamed; the newest two are kept. A follower receives the file
 * unchanged, so the checksum is end to end.
 *
 * <p>The directory ids of a static quorum's voters are in a separate file, {@code snapshot-<index>-<term>.voters},
 * because versions that identify voters by node id only would not open a snapshot that contains voters.
 */
final class SnapshotFiles {

    private static final Pattern NAME = Pattern.compile("snapshot-(\\d{20})-(\\d{10})");
    private static final int CRC_BYTES = 4;
    static final String STATIC_VOTERS_SUFFIX = ".voters";
    private static final int STATIC_VOTERS_BYTES_MAX = 1 << 20;

    private final Disk disk;
    private final Path directory;
    private SnapshotId newest = SnapshotId.NONE;
    private SnapshotId previous = SnapshotId.NONE;
    private @Nullable DiskFile receiving;

    SnapshotFiles(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    /** Finds the newest snapshots, and removes older and unfinished ones. */
    void recover() throws IOException {
        for (Path path : disk.list(directory)) {
            Matcher name = NAME.matcher(String.valueOf(path.getFileName()));
            if (name.matches()) {
                // Listed by name, and so by index.
                previous = newest;
                newest = new SnapshotId(Long.parseLong(name.group(1)), Integer.parseInt(name.group(2)));
            }
        }
        if (newest.index() > 0) {
            // Its directory entry may be only in the page cache.
            disk.syncDirectory(directory);
        }
        removeOthers();
    }

    SnapshotId newest() {
        return newest;
    }

    SnapshotId previous() {
        return previous;
    }

    /**
     * @param voters a dynamic quorum's voters; empty in a static quorum
     * @param staticVoters a static quorum's voters; empty if their directory ids are unknown
     */
    void write(SnapshotId id, VoterSet voters, VoterSet staticVoters, byte[] state) throws IOException {
        writeStaticVoters(id, staticVoters);
        ByteBuffer header = SnapshotHeader.encode(id, state.length, voters);
        CRC32C crc = new CRC32C();
        crc.update(header.duplicate());
        crc.update(state);
        ByteBuffer footer =
                ByteBuffer.allocate(CRC_BYTES).putInt((int) crc.getValue()).flip();
        Path temporary = temporaryPath();
        try (DiskFile file = disk.open(temporary, Disk.Mode.CREATE)) {
            file.truncate(0);
            file.write(new ByteBuffer[] {header, ByteBuffer.wrap(state), footer}, 0);
            file.sync();
        }
        publish(temporary, id);
    }

    /** The state in the newest snapshot. */
    byte[] read() throws IOException {
        Path path = directory.resolve(newest.fileName());
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            byte[] state = readState(file, newest);
            if (state == null) {
                throw new CorruptStoreException(path, 0, "its checksum does not match");
            }
            return state;
        }
    }

    /** The voters in the newest snapshot; empty if it has none. */
    VoterSet voters() throws IOException {
        if (newest.index() == 0) {
            return VoterSet.NONE;
        }
        Path path = directory.resolve(newest.fileName());
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            SnapshotHeader header = SnapshotHeader.read(file);
            if (header == null || !header.id().equals(newest)) {
                throw new CorruptStoreException(path, 0, "its header is unreadable");
            }
            return header.voters();
        }
    }

    private void writeStaticVoters(SnapshotId id, VoterSet staticVoters) throws IOException {
        if (!staticVoters.isEmpty()) {
            byte[] encodedVoters = VoterSetFormat.encode(staticVoters);
            ByteBuffer bytes = ByteBuffer.allocate(encodedVoters.length + CRC_BYTES);
            bytes.put(encodedVoters).putInt((int) StoreFiles.crc(encodedVoters));
            StoreFiles.replace(disk, staticVotersPath(id), bytes.array());
        }
    }

    /** A static quorum's voters as of the newest snapshot; empty if unknown. */
    VoterSet staticVoters() throws IOException {
        Path path = staticVotersPath(newest);
        if (newest.index() == 0 || !disk.exists(path)) {
            return VoterSet.NONE;
        }
        byte[] bytes = StoreFiles.readSmall(disk, path, STATIC_VOTERS_BYTES_MAX);
        byte[] encodedVoters = Arrays.copyOf(bytes, Math.max(0, bytes.length - CRC_BYTES));
        boolean valid = bytes.length > CRC_BYTES
                && ByteBuffer.wrap(bytes).getInt(encodedVoters.length) == (int) StoreFiles.crc(encodedVoters);
        if (!valid) {
            throw new CorruptStoreException(path, 0, "its checksum does not match");
        }
        try {
            return VoterSetFormat.decode(encodedVoters);
        } catch (IllegalArgumentException e) {
            throw new CorruptStoreException(path, 0, "it has no valid voter set (" + e.getMessage() + ")");
        }
    }

    private Path staticVotersPath(SnapshotId id) {
        return directory.resolve(id.fileName() + STATIC_VOTERS_SUFFIX);
    }

    /** Reads a chunk of a snapshot file; null if the snapshot was deleted. */
    @Nullable
    Chunk readChunk(SnapshotId id, long offset, int bytesMax) throws IOException {
        if (!id.equals(newest) && !id.equals(previous)) {
            return null;
        }
        Path path = directory.resolve(id.fileName());
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            if (offset == 0 && readState(file, id) == null) {
                // A follower would detect the corruption and request the snapshot forever.
                throw new CorruptStoreException(path, 0, "its checksum does not match");
            }
            long total = file.size();
            ByteBuffer chunk = ByteBuffer.allocate(Math.clamp(total - offset, 0, bytesMax));
            StoreFiles.read(file, chunk, offset);
            byte[] data = new byte[chunk.remaining()];
            chunk.get(data);
            return new Chunk(total, data);
        }
    }

    /** A chunk of a snapshot file of {@code total} bytes. */
    @SuppressWarnings("ArrayRecordComponent") // Opaque bytes in transit, never compared.
    record Chunk(long total, byte[] data) {}

    /** Starts receiving a snapshot, discarding any partial one. */
    void beginReceiving() throws IOException {
        abandonReceiving();
        DiskFile file = disk.open(incoming(), Disk.Mode.CREATE);
        file.truncate(0);
        receiving = file;
    }

    void receive(long offset, byte[] data) throws IOException {
        if (receiving == null) {
            throw new IllegalStateException("Received a snapshot chunk before the transfer was started.");
        }
        receiving.write(ByteBuffer.wrap(data), offset);
    }

    /**
     * Verifies the received file and makes it the newest snapshot. Returns its voters; if it is corrupt, discards it
     * and returns null.
     *
     * @param staticVoters see {@link #write}
     */
    @Nullable
    VoterSet finishReceiving(SnapshotId id, VoterSet staticVoters) throws IOException {
        DiskFile file = receiving;
        SnapshotHeader header = file == null ? null : SnapshotHeader.read(file);
        if (file == null || header == null || readState(file, id) == null) {
            abandonReceiving();
            return null;
        }
        file.sync();
        file.close();
        receiving = null;
        if (id.index() <= newest.index()) {
            disk.delete(incoming());
            return header.voters();
        }
        writeStaticVoters(id, staticVoters);
        publish(incoming(), id);
        return header.voters();
    }

    private void abandonReceiving() throws IOException {
        DiskFile file = receiving;
        receiving = null;
        if (file != null) {
            file.close();
        }
    }

    private void publish(Path temporary, SnapshotId id) throws IOException {
        disk.rename(temporary, directory.resolve(id.fileName()));
        disk.syncDirectory(directory);
        previous = newest;
        newest = id;
        removeOthers();
    }

    private void removeOthers() throws IOException {
        List<Path> others =
                disk.list(directory).stream().filter(path -> isOther(path)).toList();
        for (Path path : others) {
            disk.delete(path);
        }
    }

    private boolean isOther(Path path) {
        String name = String.valueOf(path.getFileName());
        boolean beingReceived = receiving != null && path.equals(incoming());
        return name.startsWith("snapshot-") && !isOf(newest, name) && !isOf(previous, name) && !beingReceived;
    }

    private static boolean isOf(SnapshotId id, String name) {
        return name.equals(id.fileName()) || name.equals(id.fileName() + STATIC_VOTERS_SUFFIX);
    }

    private static byte @Nullable [] readState(DiskFile file, SnapshotId id) throws IOException {
        SnapshotHeader header = SnapshotHeader.read(file);
        boolean fits = header != null
                && header.id().equals(id)
                && header.stateBytes() == file.size() - header.bytes() - CRC_BYTES
                && header.stateBytes() >= 0
                && header.stateBytes() <= Integer.MAX_VALUE - 64;
        if (header == null || !fits) {
            return null;
        }
        ByteBuffer before = ByteBuffer.allocate(header.bytes());
        StoreFiles.read(file, before, 0);
        ByteBuffer rest = ByteBuffer.allocate((int) header.stateBytes());
        StoreFiles.read(file, rest, header.bytes());
        ByteBuffer footer = ByteBuffer.allocate(CRC_BYTES);
        StoreFiles.read(file, footer, header.bytes() + header.stateBytes());
        CRC32C crc = new CRC32C();
        crc.update(before);
        crc.update(rest.duplicate());
        boolean valid = rest.remaining() == header.stateBytes() && footer.remaining() == CRC_BYTES;
        return valid && footer.getInt() == (int) crc.getValue() ? rest.array() : null;
    }

    private Path temporaryPath() {
        return directory.resolve("snapshot-draft.tmp");
    }

    private Path incoming() {
        return directory.resolve("snapshot-incoming.tmp");
    }

    void close() throws IOException {
        abandonReceiving();
    }
}
