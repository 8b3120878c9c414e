package io.odradek.log.partition;

import io.odradek.common.id.KafkaUuid;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.WholeFile;
import io.odradek.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Reads and writes the file {@code partition.metadata}, which holds the id of the topic that a partition directory
 * belongs to. Stateless.
 */
public final class PartitionMetadata {

    static final String NAME = "partition.metadata";

    private PartitionMetadata() {}

    /** Returns empty if the file is missing or a crash left it incomplete; in that case nothing was ever appended. */
    public static Optional<UUID> read(Disk disk, Path partitionDirectory) throws IOException {
        Path path = partitionDirectory.resolve(NAME);
        ByteBuffer bytes = WholeFile.read(disk, path, 4096).orElse(null);
        if (bytes == null) {
            return Optional.empty();
        }
        String text = StandardCharsets.UTF_8.decode(bytes).toString();
        List<String> lines = text.lines().toList();
        if (lines.size() < 2 || !text.endsWith("\n")) {
            return Optional.empty();
        }
        for (String line : lines) {
            if (line.startsWith("topic_id:")) {
                return Optional.of(
                        parse(path, line.substring("topic_id:".length()).strip()));
            }
        }
        throw new LogException(LogException.Category.CORRUPT, path + " has no line 'topic_id: ...'", null);
    }

    /** Returns whether the directory has a segment file, even an empty one, of any topic. */
    public static boolean hasLog(Disk disk, Path partitionDirectory) throws IOException {
        return disk.list(partitionDirectory).stream()
                .anyMatch(file -> SegmentFiles.offset(file, SegmentFiles.LOG).isPresent());
    }

    private static UUID parse(Path path, String id) throws LogException {
        try {
            return KafkaUuid.parse(id);
        } catch (IllegalArgumentException e) {
            throw new LogException(LogException.Category.CORRUPT, path + ": '" + id + "' is not a topic id", e);
        }
    }

    /** The content is durable on return; the directory entry only after the directory is fsynced. */
    static void write(Disk disk, Path partitionDirectory, UUID topicId) throws IOException {
        String text = "version: 0\ntopic_id: " + KafkaUuid.print(topicId) + "\n";
        try (DiskFile file = disk.open(partitionDirectory.resolve(NAME), Disk.Mode.CREATE)) {
            file.truncate(0);
            file.write(StandardCharsets.UTF_8.encode(text), 0);
            file.sync();
        }
    }
}
