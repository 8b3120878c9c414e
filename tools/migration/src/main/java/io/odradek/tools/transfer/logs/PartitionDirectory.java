package io.odradek.tools.transfer.logs;

import io.odradek.common.id.KafkaUuid;
import io.odradek.log.batch.BatchFormat;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.WholeFile;
import io.odradek.log.segment.SegmentFiles;
import io.odradek.tools.cli.CommandException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * A partition's directory in an import or export, as described by its file names and checkpoint files.
 *
 * @param baseOffsets the base offsets of its segments
 * @param snapshots the offsets of its producer snapshots
 * @param epochs leader epochs by start offset
 */
public record PartitionDirectory(
        Path path, NavigableSet<Long> baseOffsets, NavigableSet<Long> snapshots, NavigableMap<Long, Integer> epochs) {

    static final String EPOCH_CHECKPOINT = "leader-epoch-checkpoint";
    static final String PARTITION_METADATA = "partition.metadata";

    private static final Pattern EPOCH = Pattern.compile("(?m)^(\\d{1,9}) (\\d{1,18})$");
    private static final Pattern TOPIC_ID = Pattern.compile("topic_id: *([\\w-]{22})");
    private static final int MAX_TEXT_BYTES = 64 << 20;
    private static final int OFFSET_ENTRY_BYTES = 8;
    private static final int TIME_ENTRY_BYTES = 12;

    public static PartitionDirectory read(Disk disk, Path path) throws IOException {
        PartitionDirectory folder = new PartitionDirectory(path, new TreeSet<>(), new TreeSet<>(), new TreeMap<>());
        for (Path file : disk.list(path)) {
            if (file.toString().endsWith(".swap")) {
                throw new CommandException(("%s is left over from an interrupted compaction: start the old node once to"
                                + " complete it, and shut it down cleanly.")
                        .formatted(file));
            }
            SegmentFiles.offset(file, SegmentFiles.LOG).ifPresent(folder.baseOffsets::add);
            SegmentFiles.offset(file, SegmentFiles.PRODUCER_SNAPSHOT).ifPresent(folder.snapshots::add);
        }
        EPOCH.matcher(text(disk, path.resolve(EPOCH_CHECKPOINT)))
                .results()
                .forEach(line -> folder.epochs.put(Long.parseLong(line.group(2)), Integer.parseInt(line.group(1))));
        return folder;
    }

    private static String text(Disk disk, Path file) throws IOException {
        return WholeFile.read(disk, file, MAX_TEXT_BYTES)
                .map(bytes -> StandardCharsets.UTF_8.decode(bytes).toString())
                .orElse("");
    }

    /** Empty for logs written before Apache Kafka 2.8. */
    public Optional<UUID> topicId(Disk disk) throws IOException {
        return TOPIC_ID.matcher(text(disk, path.resolve(PARTITION_METADATA)))
                .results()
                .map(id -> KafkaUuid.parse(id.group(1)))
                .filter(id -> !KafkaUuid.isReserved(id))
                .findFirst();
    }

    public Path file(long base, String suffix) {
        return SegmentFiles.of(path, base, suffix);
    }

    DiskFile open(Disk disk, long base) throws IOException {
        return disk.open(file(base, SegmentFiles.LOG), Disk.Mode.READ);
    }

    int epochAt(long offset) {
        Map.Entry<Long, Integer> entry = epochs.floorEntry(offset);
        return entry == null ? BatchFormat.NO_LEADER_EPOCH : entry.getValue();
    }

    /** The file position of the last batch in the segment's offset index. */
    int lastIndexed(Disk disk, long base) throws IOException {
        return lastEntry(disk, file(base, SegmentFiles.OFFSET_INDEX), OFFSET_ENTRY_BYTES)
                .map(entry -> Math.max(0, entry.getInt(Integer.BYTES)))
                .orElse(0);
    }

    /**
     * Whether both indexes exist and were closed; an open Apache Kafka index is preallocated and ends in megabytes of
     * zeros.
     */
    boolean hasIndexes(Disk disk, long base) throws IOException {
        Path offsets = file(base, SegmentFiles.OFFSET_INDEX);
        return disk.exists(offsets)
                && lastEntry(disk, offsets, OFFSET_ENTRY_BYTES)
                        .filter(entry -> entry.getLong(0) == 0)
                        .isEmpty()
                && lastEntry(disk, file(base, SegmentFiles.TIME_INDEX), TIME_ENTRY_BYTES)
                        .filter(entry -> entry.getLong(0) > 0)
                        .isPresent();
    }

    private static Optional<ByteBuffer> lastEntry(Disk disk, Path index, int bytes) throws IOException {
        if (!disk.exists(index)) {
            return Optional.empty();
        }
        try (DiskFile file = disk.open(index, Disk.Mode.READ)) {
            ByteBuffer entry = ByteBuffer.allocate(bytes);
            long entries = file.size() / bytes;
            return entries > 0 && file.read(entry, (entries - 1) * bytes) == bytes
                    ? Optional.of(entry)
                    : Optional.empty();
        }
    }
}
