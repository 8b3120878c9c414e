package io.odradek.broker.replica.store;

import io.odradek.controller.image.MetadataHistory;
import io.odradek.log.io.Disk;
import io.odradek.log.io.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file {@code .metadata-history} of a log directory: the {@link MetadataHistory} that its partitions belong to. Blocks. */
final class HistoryFile {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryFile.class);
    private static final String NAME = ".metadata-history";
    private static final int BYTES_MAX = 100;

    private HistoryFile() {}

    /** The histories of the directories that held partitions at startup. */
    static List<String> ofPartitionsIn(Disk disk, List<LogDirectory> directories) {
        return directories.stream()
                .filter(directory -> directory.partitionDir().values().stream()
                        .anyMatch(found -> found.topicId().isPresent()))
                .map(directory -> read(disk, directory.path()))
                .distinct()
                .toList();
    }

    /** Durable on return. */
    static void update(Disk disk, Path directory, String id) throws IOException {
        if (!id.equals(read(disk, directory))) {
            WholeFile.replace(disk, directory.resolve(NAME), StandardCharsets.UTF_8.encode(id + "\n"));
        }
    }

    private static String read(Disk disk, Path directory) {
        try {
            return WholeFile.read(disk, directory.resolve(NAME), BYTES_MAX)
                    .map(bytes ->
                            StandardCharsets.UTF_8.decode(bytes).toString().strip())
                    .orElse(MetadataHistory.LEGACY);
        } catch (IOException e) {
            LOG.warn("Failed to read {} in {}: {}", NAME, directory, e.getMessage());
            return MetadataHistory.LEGACY;
        }
    }
}
