package io.odradek.log.dir;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Tells a log directory that Apache Kafka filled from one of ours, before anything in it is
 * touched: what is in it means nothing to our metadata, and would be set aside as stray.
 *
 * <p>The rule looks at {@code partition.metadata}. Ours ends in a line feed and is on the disk
 * before the partition has a {@code leader-epoch-checkpoint}; Apache's never ends in one, neither
 * in partitions nor in its metadata log. One folder of ours outweighs everything else, for a broker
 * of ours may have been started on such a directory long ago. Brokers of the ZooKeeper era wrote no
 * {@code partition.metadata} before 2.8, but {@code version=0} into {@code meta.properties}, which
 * we never do; a log without either file is theirs, too. A directory that Apache's {@code
 * kafka-storage.sh} formatted and nobody has used yet holds nothing that could be lost, and is as
 * good as one of ours.
 */
public final class ApacheDirectory {
    private static final String PARTITION_METADATA = "partition.metadata";
    private static final String EPOCHS = "leader-epoch-checkpoint";

    /** What our own metadata log is made of. */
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
     * Why {@code directory} cannot be used and what to do, if Apache Kafka filled it. Reads a file
     * or two where the directory is ours, and changes nothing.
     */
    public static Optional<String> refusal(Disk disk, Path directory) throws IOException {
        if (TransferFiles.isInterrupted(disk, directory)) {
            return Optional.of(
                    "The directory %s was left by a kafka-storage.sh import or export that did not come to its end: run that command again."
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
        return ("The directory %s holds the data of %s, which cannot be opened here; nothing in it was touched."
                        + " Start this node on a new, empty directory (log.dirs, metadata.log.dir), and copy the topics from"
                        + " the old cluster while Apache Kafka still runs it: with a consumer and a producer, or with"
                        + " MirrorMaker 2, connect-mirror-maker.sh. Or take the stopped cluster over as it is:"
                        + " kafka-storage.sh import.")
                .formatted(directory, owner);
    }

    /** What cannot be read tells nothing; whoever needs it will say so. */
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

    /** A crash of ours may leave a log without {@code partition.metadata}, but an empty one. */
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
