package io.odradek.tools.transfer.logs;

import io.odradek.common.id.KafkaUuid;
import io.odradek.log.batch.BatchBuilder;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.LinkedDisk;
import io.odradek.log.io.PosixFiles;
import io.odradek.log.partition.AppendOutcome;
import io.odradek.log.partition.LogConfig;
import io.odradek.log.partition.OpenInfo;
import io.odradek.log.partition.PartitionLog;
import io.odradek.log.partition.ReplicaState;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.overlay.OverlayDisk;
import io.odradek.wire.control.inventory.StoredReplica;
import io.odradek.wire.coordinator.CoordinatorRecord;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/**
 * Transfers one replica's log to a new directory that looks cleanly shut down. The new log ends in an empty segment, so
 * that neither side appends to a hard-linked file. The constructor only reads, as a dry run does; {@link #run} writes.
 */
public final class LogTransfer {
    /** Odradek's own files, which Apache Kafka would neither update nor delete. */
    private static final List<String> ODRADEK_FILES = List.of(ReplicaState.FILE, SegmentFiles.CHECKSUMS);

    private static final int COPY_BYTES = 1 << 20;

    /** How a segment is transferred. */
    public enum Method {
        LINKED,
        COPIED,
        CONVERTED
    }

    /**
     * @param replica the replica as recorded in the inventory
     * @param end records from this offset on are not transferred
     * @param copyFrom segments that extend beyond this offset are copied, not linked, because either cluster may
     *     truncate them
     * @param forApache whether the target is Apache Kafka, which supports neither pinned lengths nor
     *     copy-on-write
     */
    public record Spec(Path from, StoredReplica replica, UUID topicId, long end, long copyFrom, boolean forApache) {}

    /**
     * @param open whether the source file is longer, or would grow if its broker ran again
     * @param trusted whether its indexes match its contents
     */
    private record SegmentPlan(long base, long bytes, Method method, boolean open, boolean trusted) {}

    private final LinkedDisk disk;
    private final OverlayDisk original;
    private final Spec spec;
    private final PartitionDirectory from;
    private final List<SegmentPlan> segments = new ArrayList<>();
    private long end;
    private List<CoordinatorRecord> appended = List.of();
    private int appendEpoch;

    public LogTransfer(LinkedDisk disk, Spec spec) throws IOException {
        this(disk, new OverlayDisk(disk), spec);
    }

    /**
     * @param original the overlay through which the log is read; files that recovery has changed in it are copied
     */
    public LogTransfer(LinkedDisk disk, OverlayDisk original, Spec spec) throws IOException {
        this.original = original;
        this.disk = disk;
        this.spec = spec;
        this.from = PartitionDirectory.read(original, spec.from);
        this.end = spec.end;
        for (long base : from.baseOffsets().headSet(end)) {
            long next = Objects.requireNonNullElse(from.baseOffsets().higher(base), spec.replica.getEndOffset());
            if (Math.min(next, end) > spec.replica.getStartOffset()) {
                planSegment(base, next);
            }
        }
    }

    private void planSegment(long base, long next) throws IOException {
        boolean trusted = next <= end
                && (spec.replica.getClean()
                        || base < LogEndScanner.firstUnflushed(from, spec.replica.getRecoveryPoint()));
        try (DiskFile file = from.open(original, base)) {
            long bytes = trusted || next < end ? file.size() : bytesBelowEnd(file, base);
            if (bytes == 0 && (!segments.isEmpty() || base == end)) {
                return;
            }
            boolean open = next >= end || disk.isPinned(from.file(base, SegmentFiles.LOG));
            boolean copied = Math.min(next, end) > spec.copyFrom
                    || (open && spec.forApache)
                    || original.isChanged(from.file(base, SegmentFiles.LOG));
            boolean legacy = bytes > 0 && !spec.forApache && LegacySegmentConverter.isLegacy(disk, from, base);
            segments.add(new SegmentPlan(
                    base, bytes, legacy ? Method.CONVERTED : copied ? Method.COPIED : Method.LINKED, open, trusted));
        }
    }

    private long bytesBelowEnd(DiskFile file, long base) throws IOException {
        SegmentEntryCursor segmentEntryCursor = new SegmentEntryCursor(file, 0);
        long reached = base;
        while (segmentEntryCursor.next()
                && segmentEntryCursor.lastOffset() >= reached
                && segmentEntryCursor.lastOffset() < end) {
            reached = segmentEntryCursor.lastOffset() + 1;
        }
        if (end < spec.replica.getEndOffset()) {
            end = reached; // A high watermark may lie inside a batch.
        }
        return segmentEntryCursor.position();
    }

    /** The size of the source segments that are transferred by this method. */
    public long bytes(Method method) {
        return segments.stream()
                .filter(piece -> piece.method == method)
                .mapToLong(SegmentPlan::bytes)
                .sum();
    }

    public long startOffset() {
        return Math.min(end, spec.replica.getStartOffset());
    }

    public long endOffset() {
        return end + appended.size();
    }

    /** Makes {@link #run} append these records to the new log, each as a batch that is identical on every replica. */
    public void append(List<CoordinatorRecord> records, int leaderEpoch) {
        appended = records;
        appendEpoch = leaderEpoch;
    }

    /** Everything is fsynced on return. */
    public void run(Path to) throws IOException {
        disk.createDirectories(to);
        LegacySegmentConverter converter = new LegacySegmentConverter(disk, from, to);
        long trustedTo = end;
        for (SegmentPlan segment : segments) {
            if (!transferSegment(segment, to, converter)) {
                trustedTo = Math.min(trustedTo, segment.base);
            }
        }
        Long snapshot = from.snapshots().floor(trustedTo);
        if (snapshot != null) {
            transferFile(snapshot, SegmentFiles.PRODUCER_SNAPSHOT, to, false);
        }
        Map<Long, Integer> epochs = from.epochs().headMap(end);
        StringBuilder lines = new StringBuilder("0\n" + epochs.size() + "\n");
        epochs.forEach((offset, epoch) ->
                lines.append(epoch).append(' ').append(offset).append('\n'));
        write(to.resolve(PartitionDirectory.EPOCH_CHECKPOINT), lines.toString());
        // The trailing line feed distinguishes an Odradek partition directory from one of Apache Kafka.
        write(
                to.resolve(PartitionDirectory.PARTITION_METADATA),
                "version: 0\ntopic_id: " + KafkaUuid.print(spec.topicId) + (spec.forApache ? "" : "\n"));
        for (String empty : List.of(SegmentFiles.LOG, SegmentFiles.OFFSET_INDEX, SegmentFiles.TIME_INDEX)) {
            disk.open(SegmentFiles.of(to, end, empty), Disk.Mode.CREATE).close();
        }
        ReplicaState.writeImported(disk, to, end);
        recover(to, trustedTo);
        if (spec.forApache) {
            for (Path file : disk.list(to)) {
                if (ODRADEK_FILES.stream().anyMatch(file.toString()::endsWith)) {
                    disk.delete(file);
                }
            }
        }
        disk.syncDirectory(to);
    }

    /** Returns false if log recovery has to read the segment. */
    private boolean transferSegment(SegmentPlan segment, Path to, LegacySegmentConverter converter) throws IOException {
        Path source = from.file(segment.base, SegmentFiles.LOG);
        Path target = SegmentFiles.of(to, segment.base, SegmentFiles.LOG);
        boolean aborted = original.exists(from.file(segment.base, SegmentFiles.TRANSACTION_INDEX));
        boolean trusted = segment.trusted;
        switch (segment.method) {
            case CONVERTED -> trusted &= converter.convert(segment.base, segment.bytes) == 1 || !aborted;
            case COPIED -> copy(source, target, segment.bytes);
            case LINKED -> {
                link(source, target);
                if (segment.open) {
                    disk.pin(target, segment.bytes);
                }
            }
        }
        if (trusted && aborted) {
            transferFile(segment.base, SegmentFiles.TRANSACTION_INDEX, to, false);
        }
        if (trusted && segment.method != Method.CONVERTED && from.hasIndexes(original, segment.base)) {
            boolean shared = segment.method == Method.LINKED && !segment.open;
            transferFile(segment.base, SegmentFiles.OFFSET_INDEX, to, shared);
            transferFile(segment.base, SegmentFiles.TIME_INDEX, to, shared);
        }
        return trusted;
    }

    /** Runs the broker's log recovery to build the missing indexes and producer state. */
    private void recover(Path to, long trustedTo) throws IOException {
        PartitionLog log = PartitionLog.open(
                disk, to, LogConfig.DEFAULT, new OpenInfo(false, trustedTo, startOffset()), System.currentTimeMillis());
        long found = log.logEndOffset();
        // The replicas were already compared through their inventories.
        log.integrity().confirm();
        try {
            appendTo(log);
        } finally {
            log.close(true);
        }
        if (found != end) {
            throw new CommandException(("%s is corrupt at offset %d, but should extend to %d. Replace it with another"
                            + " replica's directory, or move it away, and run --survey again.")
                    .formatted(spec.from, found, end));
        }
    }

    private void appendTo(PartitionLog log) throws IOException {
        for (CoordinatorRecord record : appended) {
            ByteBuffer batch = new BatchBuilder()
                    .baseOffset(log.logEndOffset())
                    .leaderEpoch(appendEpoch)
                    .add(0, record.keyBytes(), record.valueBytes())
                    .build();
            if (log.appendAsFollower(batch, 0) instanceof AppendOutcome.Rejected rejected) {
                throw new CommandException(
                        "Failed to append the share groups to %s: %s".formatted(log.directory(), rejected.message()));
            }
        }
    }

    private void transferFile(long offset, String suffix, Path to, boolean shared) throws IOException {
        Path source = from.file(offset, suffix);
        if (shared && !original.isChanged(source)) {
            link(source, SegmentFiles.of(to, offset, suffix));
        } else {
            try (DiskFile file = original.open(source, Disk.Mode.READ)) {
                copy(source, SegmentFiles.of(to, offset, suffix), file.size());
            }
        }
    }

    private static void link(Path source, Path target) throws IOException {
        try {
            Files.createLink(target, source.toRealPath());
        } catch (FileSystemException e) {
            throw new CommandException(
                    ("Failed to create a hard link (%s). Run this as the owner of the files, with both"
                                    + " directories on one mount, or add --copy.")
                            .formatted(e.getMessage()),
                    e);
        }
    }

    private void copyRecovered(Path source, Path target, long bytes) throws IOException {
        try (DiskFile in = original.open(source, Disk.Mode.READ);
                DiskFile out = disk.open(target, Disk.Mode.CREATE)) {
            ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(COPY_BYTES, bytes));
            for (long at = 0; at < bytes; at += chunk.limit()) {
                if (in.read(chunk.clear().limit((int) Math.min(COPY_BYTES, bytes - at)), at) < 0) {
                    throw new EOFException(source + " shrank while it was copied");
                }
                out.write(chunk.flip(), at);
            }
            out.sync();
        }
    }

    private void copy(Path source, Path target, long bytes) throws IOException {
        if (original.isChanged(source)) {
            copyRecovered(source, target, bytes);
            return;
        }
        try (FileChannel in = FileChannel.open(source);
                FileChannel out = FileChannel.open(
                        target,
                        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                        PosixFiles.Access.OWNER.ofFile(target))) {
            while (out.position() < bytes) {
                if (in.transferTo(out.position(), bytes - out.position(), out) == 0) {
                    throw new EOFException(source + " shrank while it was copied: stop the node that uses it");
                }
            }
            Files.setLastModifiedTime(target, Files.getLastModifiedTime(source));
            out.force(true);
        }
    }

    private void write(Path path, String text) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.CREATE)) {
            file.write(StandardCharsets.UTF_8.encode(text), 0);
            file.sync();
        }
    }
}
