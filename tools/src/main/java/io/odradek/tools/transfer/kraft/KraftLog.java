package io.odradek.tools.transfer.kraft;

import io.odradek.log.batch.BatchFormat;
import io.odradek.log.batch.MalformedRecordException;
import io.odradek.log.batch.RecordBatchView;
import io.odradek.log.batch.RecordIterator;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.tools.cli.Failure;
import io.odradek.tools.transfer.logs.Entries;
import io.odradek.tools.transfer.logs.LogFolder;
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
 * Reads a node's copy of Apache Kafka's metadata: the newest snapshot, and the log from there to its end. What is not committed
 * there counts, as it would once this node were elected. Confined.
 */
public final class KraftLog {

    /** The type of a control record. */
    static final short VOTERS = 6;

    private static final Pattern SNAPSHOT = Pattern.compile("(\\d{20})-(\\d{10})\\.checkpoint");
    private static final int UNPACKED_BYTES_MAX = 64 << 20;

    private final Disk disk;
    private final KraftReplay replay;
    private final StoredMetadata.Builder stored = StoredMetadata.newBuilder();

    private KraftLog(Disk disk, KraftReplay replay) {
        this.disk = disk;
        this.replay = replay;
    }

    public static StoredMetadata read(Disk disk, Path folder, OfflineController controller) throws IOException {
        try {
            return new KraftLog(disk, new KraftReplay(controller.replay())).read(folder);
        } catch (MalformedMessageException
                | MalformedRecordException
                | UnsupportedVersionException
                | IllegalStateException e) {
            throw new Failure(
                    "The metadata in %s cannot be read: %s. If Apache Kafka up to 4.4 wrote it, put another controller's copy of this folder in its place."
                            .formatted(folder, e.getMessage()),
                    e);
        }
    }

    private StoredMetadata read(Path folder) throws IOException {
        for (Path file : disk.list(folder).reversed()) {
            Matcher name = SNAPSHOT.matcher(String.valueOf(file.getFileName()));
            if (name.matches()) {
                long end = Long.parseLong(name.group(1));
                // What formatting left at offset 0 is in the log again, but for the voters.
                each(file, false, batch -> {
                    if (end > 0 || batch.isControl()) {
                        take(batch, 0);
                    }
                });
                stored.setEndOffset(end).setEpoch(Integer.parseInt(name.group(2)));
                break;
            }
        }
        LogFolder log = LogFolder.read(disk, folder);
        for (long base :
                log.bases().tailSet(Objects.requireNonNullElse(log.bases().floor(stored.getEndOffset()), 0L))) {
            each(log.file(base, SegmentFiles.LOG), base == log.bases().last(), this::follow);
        }
        return stored.addAllRecords(replay.snapshot()).build();
    }

    private void each(Path path, boolean mayBeTorn, Consumer<RecordBatchView> reader) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            Entries entries = new Entries(file, 0);
            while (entries.next() && entries.isSound()) {
                reader.accept(new RecordBatchView().wrap(entries.bytes(), 0));
            }
            long position = entries.position();
            if (!entries.isAtEnd() && (!mayBeTorn || hasBatchBehind(file, position))) {
                throw new IllegalStateException("%s is damaged at position %d".formatted(path.getFileName(), position));
            }
        }
    }

    /** Then the log was not torn there. Looks as far as a batch of metadata may reach. */
    private static boolean hasBatchBehind(DiskFile file, long position) throws IOException {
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

    private void follow(RecordBatchView batch) {
        long due = stored.getEndOffset();
        if (batch.baseOffset() > due) {
            throw new IllegalStateException(
                    "offsets %d to %d are in no snapshot or segment".formatted(due, batch.baseOffset() - 1));
        }
        if (batch.nextOffset() > due && batch.leaderEpoch() >= stored.getEpoch()) {
            take(batch, due);
            stored.setEndOffset(batch.nextOffset()).setEpoch(batch.leaderEpoch());
        }
    }

    private void take(RecordBatchView batch, long from) {
        new RecordIterator(batch, UNPACKED_BYTES_MAX).forEachRemaining(record -> {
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
