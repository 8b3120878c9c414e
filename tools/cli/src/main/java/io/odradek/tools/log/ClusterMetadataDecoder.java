package io.odradek.tools.log;

import io.odradek.log.segment.SegmentFiles;
import io.odradek.tools.cli.CommandException;
import io.odradek.wire.offline.MetadataFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;

/**
 * {@code --cluster-metadata-decoder}. Needs the controller's jars, which the script adds to the class path only for this
 * option.
 */
final class ClusterMetadataDecoder {
    private final MetadataFiles files = ServiceLoader.load(MetadataFiles.class)
            .findFirst()
            .orElseThrow(
                    () -> new CommandException(
                            "--cluster-metadata-decoder needs the controller's jars on the class path; run bin/kafka-dump-log.sh"));
    private final MetadataSecrets secrets = new MetadataSecrets(files::isPublicBrokerConfig);

    /** For the records of Apache Kafka's metadata log, which are in ordinary segments. */
    PayloadText apachePayloads() {
        return new KraftRecordText(secrets);
    }

    /** Whether the file is a segment or snapshot in Odradek's format. */
    boolean accepts(Path file) {
        return files.accepts(file);
    }

    /** The snapshots of a metadata directory and then its segments, oldest first; empty for any other path. */
    List<String> filesIn(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(directory)) {
            return all.filter(file -> accepts(file) || isApaches(file.toString()))
                    .map(Path::toString)
                    .sorted(Comparator.comparing((String name) -> name.endsWith("log"))
                            .thenComparing(Comparator.naturalOrder()))
                    .toList();
        }
    }

    private static boolean isApaches(String name) {
        return name.endsWith(SegmentFiles.LOG) || name.endsWith(SegmentDump.CHECKPOINT);
    }

    void dump(Path file, SegmentDump.Detail detail, PrintWriter out, DumpProblems problems) throws IOException {
        files.read(file, detail.maxBytes(), new MetadataDump(file, out, problems, detail.bare(), secrets));
    }
}
