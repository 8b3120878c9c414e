package io.odradek.log.dir;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Detects a log directory that holds Apache Kafka's data, before anything in it is modified. Its partitions are unknown
 * to our metadata and would be renamed as strays.
 *
 * <p>The test is based on {@code partition.metadata}. Ours ends in a line feed and is durable before the partition has
 * a {@code leader-epoch-checkpoint}; Apache Kafka's never ends in one, in partitions or in its metadata log. A single
 * partition of ours overrides all other evidence, because an Odradek broker may have been started on such a directory
 * long ago. ZooKeeper-based brokers wrote no {@code partition.metadata} before 2.8, but they write {@code version=0}
 * into {@code meta.properties}, which we never do; a log without either file is also theirs. A directory that Apache
 * Kafka's {@code kafka-storage.sh} has formatted but that was never used has no data to lose, and is accepted.
 */
public final class ApacheDirectory {
    private static final String PARTITION_METADATA = "partition.metadata";
    private static final String EPOCHS = "leader-epoch-checkpoint";

    /** The file extension of Odradek's metadata log. */
    private static final String RAFT_LOG = ".raftlog";

    private static final Pattern ZOOKEEPER_ERA = Pattern.compile("(?m)^\\s*version\\s*=\\s*0\\s*$");
    private static final Pattern APACHE = Pattern.compile("version: [0-9]+\ntopic_id: [0-9A-Za-z_-]{22}");

    private static final Pattern SEGMENT = Pattern.compile("[0-9]{20}\\.log");

    private enum Writer {
        APACHE,
        ODRADEK,
        UNKNOWN
    }

    private ApacheDirectory() {}

    /**
     * Returns an error message with the remedy if {@code directory} holds Apache Kafka's data. Changes nothing, and
     * reads only one or two files if the directory is Odradek's.
     */
    public static Optional<String> refusal(Disk disk, Path directory) throws IOException {
        if (TransferFiles.isInterrupted(disk, directory)) {
            return Optional.of(("The directory %s was left by a kafka-storage.sh import or export that did not"
                            + " finish: run that command again.")
                    .formatted(directory));
        }
        Path file = MetaProperties.fileIn(directory);
        boolean formatted = disk.exists(file);
        if (formatted && ZOOKEEPER_ERA.matcher(SmallFile.read(disk, file)).find()) {
            return Optional.of(zooKeeperRefusal(directory));
        }
        boolean found = false;
        for (Path entry : disk.list(directory)) {
            if (ReplicaFolder.replica(String.valueOf(entry.getFileName())) == null) {
                continue;
            }
            switch (writer(disk, entry, formatted)) {
                case ODRADEK -> {
                    return Optional.empty();
                }
                case APACHE -> found = true;
                case UNKNOWN -> {}
            }
        }
        return found ? Optional.of(refusal(directory, "Apache Kafka")) : Optional.empty();
    }

    static String zooKeeperRefusal(Path directory) {
        return refusal(directory, "an Apache Kafka broker of the ZooKeeper era (version=0)");
    }

    private static String refusal(Path directory, String owner) {
        return ("The directory %s holds the data of %s, which Odradek cannot open directly; nothing in it"
                        + " was touched. Either start this node on a new, empty directory (log.dirs,"
                        + " metadata.log.dir) and copy the topics from the running Apache Kafka cluster, with a"
                        + " consumer and a producer or with MirrorMaker 2 (connect-mirror-maker.sh), or import the"
                        + " stopped cluster in place with kafka-storage.sh import.")
                .formatted(directory, owner);
    }

    /** An unreadable partition is no evidence either way; the code that opens it reports the error. */
    private static Writer writer(Disk disk, Path partitionDirectory, boolean formatted) {
        try {
            List<String> names = disk.list(partitionDirectory).stream()
                    .map(f -> String.valueOf(f.getFileName()))
                    .toList();
            if (names.stream().anyMatch(name -> name.endsWith(RAFT_LOG))) {
                return Writer.ODRADEK;
            }
            if (names.contains(PARTITION_METADATA)) {
                String text = SmallFile.read(disk, partitionDirectory.resolve(PARTITION_METADATA));
                if (text.endsWith("\n")) {
                    return Writer.ODRADEK;
                }
                return names.contains(EPOCHS) && APACHE.matcher(text).matches() ? Writer.APACHE : Writer.UNKNOWN;
            }
            return !formatted && hasRecords(disk, partitionDirectory, names) ? Writer.APACHE : Writer.UNKNOWN;
        } catch (IOException e) {
            return Writer.UNKNOWN;
        }
    }

    /** An Odradek crash can leave a log without {@code partition.metadata}, but only an empty one. */
    private static boolean hasRecords(Disk disk, Path partitionDirectory, List<String> names) throws IOException {
        for (String name : names) {
            if (SEGMENT.matcher(name).matches()) {
                try (DiskFile log = disk.open(partitionDirectory.resolve(name), Disk.Mode.READ)) {
                    if (log.size() > 0) {
                        return true;
                    }
                }
            }
        }
        return false;
    }
}
