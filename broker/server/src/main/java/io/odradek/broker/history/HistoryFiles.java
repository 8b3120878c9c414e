package io.odradek.broker.history;

import io.odradek.broker.replica.disk.LogDirSpace;
import io.odradek.common.history.HistoryStream;
import io.odradek.log.dir.MetaProperties;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The append-only files of one stream, each named after its creation time. Retention deletes whole files. No file stays
 * open between calls. One thread writes; {@link #list} and {@link #read} may be called from any.
 */
final class HistoryFiles {
    /** A file takes this fraction (1/n) of the stream's retention, in bytes and in time. */
    private static final int FILES_PER_RETENTION = 8;

    private static final int ROLL_BYTES_MAX = 2 << 20;
    private static final long ROLL_MS_MIN = 1_000;

    /** Far above the size of any file that was written here. */
    private static final int READ_BYTES_MAX = 16 << 20;

    private static final String SUFFIX = ".events";
    private static final int DIGITS = 18;

    private final Disk disk;
    private final HistorySettings settings;
    private final String prefix;
    private final Pattern names;
    private final int retentionBytes;
    private final int rollBytes;
    private final long rollMs;

    /** Null if the next write must look for the newest file. */
    private @Nullable Path active;

    private boolean unsynced;

    /** The last file whose directory entry was made durable. */
    private @Nullable Path linked;

    HistoryFiles(Disk disk, HistorySettings settings, HistoryStream stream) {
        this.disk = disk;
        this.settings = settings;
        this.prefix = stream.name().toLowerCase(Locale.ROOT) + "-";
        this.names = Pattern.compile(prefix + "[0-9]{" + DIGITS + "}" + Pattern.quote(SUFFIX));
        this.retentionBytes = settings.retentionBytes(stream);
        this.rollBytes = Math.min(ROLL_BYTES_MAX, retentionBytes / FILES_PER_RETENTION);
        this.rollMs = settings.retentionMs() < 0
                ? Long.MAX_VALUE / 2
                : Math.max(ROLL_MS_MIN, settings.retentionMs() / FILES_PER_RETENTION);
    }

    /** Oldest first. */
    List<Path> list() throws IOException {
        return disk.list(settings.directory()).stream()
                .filter(file ->
                        names.matcher(String.valueOf(file.getFileName())).matches())
                .toList();
    }

    /** The valid frames of a file; none if it is unreadable or retention has just deleted it. */
    List<HistoryFrame> read(Path path) {
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            ByteBuffer content = ByteBuffer.allocate((int) Math.min(file.size(), READ_BYTES_MAX));
            int read = 0;
            while (content.hasRemaining() && read >= 0) {
                read = file.read(content, content.position());
            }
            return HistoryFrame.decodeAll(settings.clusterId(), content.array());
        } catch (IOException e) {
            return List.of(); // The missing spans show as a gap.
        }
    }

    /** Appends after whatever the newest file ends with, which may be a torn write. Does not fsync. */
    void append(HistoryFrame frame, long nowMs) throws IOException {
        requireFreeSpace();
        try {
            Path path = fileFor(frame.events().length, nowMs);
            try (DiskFile file = disk.open(path, Disk.Mode.CREATE)) {
                int position = (int) file.size();
                file.write(frame.encode(settings.clusterId(), position), position);
            }
            active = path;
            unsynced = true;
        } catch (IOException e) {
            active = null;
            throw e;
        }
    }

    /** The lower half of the reserve is left to the node's metadata, indexes and checkpoints. */
    private void requireFreeSpace() throws IOException {
        Path volume = settings.metadataLogDir();
        if (disk.usableBytes(volume) < LogDirSpace.withheldBytes(disk.totalBytes(volume)) / 2) {
            throw new IOException("the disk is full");
        }
    }

    private Path fileFor(int bytes, long nowMs) throws IOException {
        Path newest = active != null && disk.exists(active) ? active : newest();
        if (newest != null && nowMs - createdMs(newest) < rollMs && size(newest) <= rollBytes - bytes) {
            return newest;
        }
        // A log directory that was unmounted or removed must not be created again.
        if (!disk.exists(MetaProperties.fileIn(settings.metadataLogDir()))) {
            throw new IOException("the log directory is offline");
        }
        sync();
        disk.createDirectories(settings.directory());
        enforceRetention(nowMs, Math.max(rollBytes, bytes));
        long createdMs = newest == null ? nowMs : Math.max(nowMs, createdMs(newest) + 1);
        return settings.directory()
                .resolve(prefix + String.format(Locale.ROOT, "%0" + DIGITS + "d", createdMs) + SUFFIX);
    }

    private @Nullable Path newest() throws IOException {
        List<Path> files = list();
        return files.isEmpty() ? null : files.getLast();
    }

    /** Deletes the files that are too old, and the oldest of those that exceed the size limit. */
    void enforceRetention(long nowMs) throws IOException {
        enforceRetention(nowMs, 0);
    }

    private void enforceRetention(long nowMs, long reservedBytes) throws IOException {
        long bytes = reservedBytes;
        for (Path file : list().reversed()) {
            bytes += size(file);
            if (bytes > retentionBytes || settings.isExpired(createdMs(file) + rollMs, nowMs)) {
                disk.delete(file);
            }
        }
    }

    /** Makes the writes so far durable. */
    void sync() throws IOException {
        Path path = active;
        boolean needed = unsynced;
        unsynced = false;
        if (needed && path != null && disk.exists(path)) {
            try (DiskFile file = disk.open(path, Disk.Mode.READ_WRITE)) {
                file.sync();
            }
            if (!path.equals(linked)) {
                disk.syncDirectory(settings.directory());
                disk.syncDirectory(settings.metadataLogDir());
                linked = path;
            }
        }
    }

    /** An unreadable file counts as full, so that it is not appended to and is deleted in its turn. */
    private long size(Path path) {
        try (DiskFile file = disk.open(path, Disk.Mode.READ_WRITE)) {
            return file.size();
        } catch (IOException e) {
            return rollBytes + 1L;
        }
    }

    private long createdMs(Path file) {
        return Long.parseLong(String.valueOf(file.getFileName()), prefix.length(), prefix.length() + DIGITS, 10);
    }
}
