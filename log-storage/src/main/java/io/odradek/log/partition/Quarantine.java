package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.journal.Journal;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code .quarantine/TIME_MS/TOPIC-PARTITION/} in a log directory: records that a replica had to drop although they may have been
 * acknowledged. An operator can read them with kafka-dump-log.sh until they are purged. Every method blocks.
 */
public final class Quarantine {
    private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);
    private static final String NAME = ".quarantine";
    private static final int CHUNK_BYTES = 1 << 20;

    private Quarantine() {}

    /** A new directory for records of {@code log}. It names their topic, so that a purge finds them. */
    public static Path createFor(Disk disk, Path log, long nowMs) throws IOException {
        Path target = unusedPath(disk, log, nowMs);
        disk.createDirectories(target);
        disk.syncDirectory(parent(target));
        Optional<UUID> topicId = SetAsideCopies.topicOf(disk, log);
        if (topicId.isPresent()) {
            OptionalWrites.unlessFull(() -> PartitionMetadata.write(disk, target, topicId.get()));
        }
        return target;
    }

    /** The directories with quarantined records. */
    static List<Path> list(Disk disk, Path logDirectory) throws IOException {
        List<Path> all = new ArrayList<>();
        for (Path time : disk.list(logDirectory.resolve(NAME))) {
            if (disk.isDirectory(time)) {
                all.addAll(disk.list(time));
            }
        }
        return all;
    }

    /** Copies a slice into a directory of {@link #createFor}, as a segment file. */
    public static void save(Disk disk, Path target, LogSlice slice) throws IOException {
        copy(
                disk,
                slice.file(),
                slice.position(),
                slice.position() + slice.sizeInBytes(),
                SegmentFiles.of(target, slice.firstOffset(), SegmentFiles.LOG));
    }

    /** Copies the end of a segment that is about to be truncated, if the disk has space. */
    static void saveTail(Disk disk, Path segment, DiskFile file, long position, long nowMs) throws IOException {
        OptionalWrites.unlessFull(() -> {
            Path copy = createFor(disk, parent(segment), nowMs).resolve(segment.getFileName());
            copy(disk, file, position, file.size(), copy);
            LOG.warn("Quarantined {} from position {} on as {}", segment, position, copy);
        });
    }

    /**
     * Moves a segment file into quarantine, if the disk has space for a directory. The caller fsyncs the log's
     * directory.
     */
    static void moveSegment(Disk disk, Path segment, long nowMs) throws IOException {
        OptionalWrites.unlessFull(() -> {
            Path target = createFor(disk, parent(segment), nowMs);
            disk.rename(segment, target.resolve(segment.getFileName()));
            disk.syncDirectory(target);
            LOG.warn("Quarantined {} in {}", segment, target);
        });
    }

    /** Deletes what is older than {@code cutoffMs}, and then the oldest while the disk has less than {@code freeBytesMin}. */
    public static void purge(Disk disk, Path logDirectory, long cutoffMs, long freeBytesMin) throws IOException {
        var byTime = new TreeMap<Long, Path>();
        for (Path entry : disk.list(logDirectory.resolve(NAME))) {
            String name = String.valueOf(entry.getFileName());
            if (name.matches("\\d{1,18}")) {
                byTime.put(Long.parseLong(name), entry);
            }
        }
        for (var entry : byTime.entrySet()) {
            boolean expired = entry.getKey() < cutoffMs;
            if (!expired && disk.usableBytes(logDirectory) >= freeBytesMin) {
                return;
            }
            if (!expired && disk.exists(entry.getValue().resolve(Journal.VISIBLE_NAME))) {
                continue; // It is small, and a full disk is the usual reason for moving its partition.
            }
            delete(disk, entry.getValue(), 2);
            LOG.info(
                    "Purged {}: {}",
                    entry.getValue(),
                    expired ? "log.quarantine.retention.ms has passed" : "the disk is nearly full");
        }
    }

    /** Deletes a directory of {@link #createFor}. */
    static void delete(Disk disk, Path target) throws IOException {
        delete(disk, target, 1);
        if (disk.list(parent(target)).isEmpty()) {
            disk.delete(parent(target));
        }
    }

    private static void delete(Disk disk, Path path, int depth) throws IOException {
        if (depth > 0 && disk.isDirectory(path)) {
            for (Path child : disk.list(path)) {
                delete(disk, child, depth - 1);
            }
        }
        disk.delete(path);
    }

    /** Where {@code log}, or records of it, can go. Creates the parent directory. */
    public static Path unusedPath(Disk disk, Path log, long nowMs) throws IOException {
        Path root = log.resolveSibling(NAME);
        for (long time = nowMs; ; time++) {
            Path target = root.resolve(Long.toString(time)).resolve(log.getFileName());
            if (!disk.exists(target)) {
                disk.createDirectories(parent(target));
                disk.syncDirectory(parent(root));
                disk.syncDirectory(root);
                return target;
            }
        }
    }

    private static void copy(Disk disk, DiskFile source, long from, long to, Path target) throws IOException {
        ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, to - from));
        try (DiskFile copy = disk.open(target, Disk.Mode.CREATE)) {
            long at = from;
            while (at < to && source.read(chunk.clear().limit((int) Math.min(chunk.capacity(), to - at)), at) > 0) {
                copy.write(chunk.flip(), at - from);
                at += chunk.limit();
            }
            copy.sync();
        }
        disk.syncDirectory(parent(target));
    }

    private static Path parent(Path path) {
        return Objects.requireNonNull(path.getParent());
    }
}
