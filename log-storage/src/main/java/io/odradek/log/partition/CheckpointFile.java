package io.odradek.log.partition;

import io.odradek.log.io.Disk;
import io.odradek.log.io.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * A checkpoint file of a log directory, with one offset per partition: version 0, a count, then
 * {@code topic partition offset} lines. Holds no state except its path. Writes replace the whole file and are durable.
 */
public final class CheckpointFile {

    public static final String RECOVERY_POINTS = "recovery-point-offset-checkpoint";
    public static final String HIGH_WATERMARKS = "replication-offset-checkpoint";
    public static final String CLEANED_OFFSETS = "cleaner-offset-checkpoint";
    public static final String LOG_START_OFFSETS = "log-start-offset-checkpoint";

    private static final int MAX_BYTES = 256 << 20;
    private static final String CHECKSUM = "#crc32c";

    /** A topic name and partition number. */
    public record Partition(String topic, int partition) {}

    private final Disk disk;
    private final Path path;

    public CheckpointFile(Disk disk, Path logDirectory, String name) {
        this.disk = disk;
        this.path = logDirectory.resolve(name);
    }

    /** Returns an empty map if the file does not exist. Throws {@link LogException} (corrupt) if it is malformed. */
    public Map<Partition, Long> read() throws IOException {
        ByteBuffer bytes = WholeFile.read(disk, path, MAX_BYTES).orElse(null);
        Map<Partition, Long> offsets = new LinkedHashMap<>();
        if (bytes == null) {
            return offsets;
        }
        String text = StandardCharsets.UTF_8.decode(bytes).toString();
        long checksum = 0;
        Map<String, String> topics = new HashMap<>(); // The partitions of a topic share one string.
        for (String[] fields : CheckpointLines.parse(path, text.lines().toList(), 3)) {
            int partition = CheckpointLines.number(path, fields[1]);
            long offset = CheckpointLines.offset(path, fields[2]);
            if (fields[0].equals(CHECKSUM)) {
                checksum = Math.max(checksum, offset);
            } else {
                offsets.put(new Partition(topics.computeIfAbsent(fields[0], topic -> topic), partition), offset);
            }
        }
        if (checksum != 0 && checksum != checksum(lines(offsets))) {
            throw new LogException(LogException.Category.CORRUPT, path + " does not match its checksum", null);
        }
        return offsets;
    }

    /** Whether the file has entries and was not written by {@link #writeWithChecksum}. Throws like {@link #read}. */
    public boolean lacksChecksum() throws IOException {
        return WholeFile.read(disk, path, MAX_BYTES)
                        .filter(bytes -> StandardCharsets.UTF_8
                                        .decode(bytes)
                                        .toString()
                                        .lines()
                                        .filter(line -> line.startsWith(CHECKSUM))
                                        .count()
                                < 2)
                        .isPresent()
                && !read().isEmpty();
    }

    public void write(Map<Partition, Long> offsets) throws IOException {
        replace(offsets.size(), lines(offsets));
    }

    /**
     * Adds a CRC-32C as two entries of a partition that cannot exist, so the format stays Apache Kafka's. The second is 0, for
     * "no checksum": releases 1 and 2 keep only that one when they rewrite the file.
     */
    public void writeWithChecksum(Map<Partition, Long> offsets) throws IOException {
        String lines = lines(offsets);
        replace(offsets.size() + 2, lines + CHECKSUM + " 0 " + checksum(lines) + "\n" + CHECKSUM + " 0 0\n");
    }

    private static long checksum(String lines) {
        var crc = new CRC32C();
        crc.update(lines.getBytes(StandardCharsets.UTF_8));
        return crc.getValue();
    }

    private static String lines(Map<Partition, Long> offsets) {
        StringBuilder text = new StringBuilder();
        offsets.forEach((at, offset) -> text.append(at.topic)
                .append(' ')
                .append(at.partition)
                .append(' ')
                .append(offset)
                .append('\n'));
        return text.toString();
    }

    private void replace(int count, String lines) throws IOException {
        WholeFile.replace(disk, path, StandardCharsets.UTF_8.encode("0\n" + count + "\n" + lines));
    }
}
