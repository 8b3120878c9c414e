package io.odradek.tools.transfer.kraft;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.MalformedRecordException;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordIterator;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.transfer.logs.PartitionDirectory;
import io.odradek.tools.transfer.logs.SegmentEntryCursor;
import io.odradek.wire.codec.MalformedMessageException;
import io.odradek.wire.codec.UnsupportedVersionException;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.control.inventory.StoredMetadata;
import io.odradek.wire.message.VotersRecord;
import io.odradek.wire.offline.OfflineController;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads one node's copy of Apache Kafka's KRaft metadata: the newest snapshot, and the log from there to its end.
 * Uncommitted records are included, as they would be if this node were elected. Confined to one thread.
 */
public final class KraftLogReader {

    /** The control record type of a VotersRecord. */
    static final short VOTERS = 6;

    private static final Pattern SNAPSHOT = Pattern.compile("(\\d{20})-(\\d{10})\\.checkpoint");
    private static final int MAX_DECOMPRESSED_BYTES = 64 << 20;

    private final Disk disk;
    private final KraftReplay replay;
    private final StoredMetadata.Builder stored = StoredMetadata.newBuilder();

    private KraftLogReader(Disk disk, KraftReplay replay) {
        this.disk = disk;
        this.replay = replay;
    }

    public static StoredMetadata read(Disk disk, Path directory, OfflineController controller) throws IOException {
        try {
            return new KraftLogReader(disk, new KraftReplay(controller.replay())).read(directory);
        } catch (MalformedMessageException
                | MalformedRecordException
                | UnsupportedVersionException
                | IllegalStateException e) {
            throw new CommandException(
                    ("Failed to read the metadata in %s: %s. If Apache Kafka 4.4 or earlier wrote it,"
                                    + " replace this directory with another controller's copy.")
                            .formatted(directory, e.getMessage()),
                    e);
        }
    }

    private StoredMetadata read(Path directory) throws IOException {
        for (Path file : disk.list(directory).reversed()) {
            Matcher name = SNAPSHOT.matcher(String.valueOf(file.getFileName()));
            if (name.matches()) {
                long end = Long.parseLong(name.group(1));
                // The bootstrap snapshot at offset 0 is repeated in the log, except for the voters.
                forEachBatch(file, false, batch -> {
                    if (end > 0 || batch.isControl()) {
                        apply(batch, 0);
                    }
                });
                stored.setEndOffset(end).setEpoch(Integer.parseInt(name.group(2)));
                break;
            }
        }
        PartitionDirectory log = PartitionDirectory.read(disk, directory);
        for (long base : log.baseOffsets()
                .tailSet(Objects.requireNonNullElse(log.baseOffsets().floor(stored.getEndOffset()), 0L))) {
            forEachBatch(
                    log.file(base, SegmentFiles.LOG), base == log.baseOffsets().last(), this::applyLogBatch);
        }
        return stored.addAllRecords(replay.snapshot()).build();
    }

    private void forEachBatch(Path path, boolean mayBeTorn, Consumer<RecordBatchView> reader) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            SegmentEntryCursor segmentEntryCursor = new SegmentEntryCursor(file, 0);
            while (segmentEntryCursor.next() && segmentEntryCursor.isCrcValid()) {
                reader.accept(new RecordBatchView().wrap(segmentEntryCursor.bytes(), 0));
            }
            long position = segmentEntryCursor.position();
            if (!segmentEntryCursor.isAtEnd() && (!mayBeTorn || hasBatchAfter(file, position))) {
                throw new IllegalStateException("%s is corrupt at position %d".formatted(path.getFileName(), position));
            }
        }
    }

    /**
     * A valid batch after the position means corruption rather than a torn write. Searches as far as a metadata batch
     * can extend.
     */
    private static boolean hasBatchAfter(DiskFile file, long position) throws IOException {
        ByteBuffer rest = ByteBuffer.allocate((int) Math.min(16 << 20, file.size() - position));
        int read = file.read(rest, position);
        RecordBatchView batch = new RecordBatchView();
        for (int at = 1; at + BatchFormat.RECORDS <= read; at++) {
            if (batch.wrap(rest, at).magic() == BatchFormat.CURRENT_MAGIC
                    && batch.baseOffset() >= 0
                    && batch.sizeInBytes() >= BatchFormat.RECORDS
                    && batch.sizeInBytes() <= read - at
                    && batch.isCrcValid()) {
                return true;
            }
        }
        return false;
    }

    private void applyLogBatch(RecordBatchView batch) {
        long expectedOffset = stored.getEndOffset();
        if (batch.baseOffset() > expectedOffset) {
            throw new IllegalStateException(
                    "offsets %d to %d are in no snapshot or segment".formatted(expectedOffset, batch.baseOffset() - 1));
        }
        if (batch.nextOffset() > expectedOffset && batch.leaderEpoch() >= stored.getEpoch()) {
            apply(batch, expectedOffset);
            stored.setEndOffset(batch.nextOffset()).setEpoch(batch.leaderEpoch());
        }
    }

    private void apply(RecordBatchView batch, long from) {
        new RecordIterator(batch, MAX_DECOMPRESSED_BYTES).forEachRemaining(record -> {
            ByteBuffer key = record.key();
            ByteBuffer value = record.value();
            if (value == null || record.offset() < from) {
                return;
            }
            if (!batch.isControl()) {
                replay.accept(new WireReader(value));
            } else if (key != null && key.getShort(key.position() + Short.BYTES) == VOTERS) {
                stored.clearVoters();
                VotersRecord.read(new WireReader(value), (short) 0)
                        .voters()
                        .forEach(voter -> stored.addVoters(voter.voterId()));
            }
        });
    }
}
