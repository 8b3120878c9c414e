package io.odradek.log.dir;

import io.odradek.common.id.KafkaUuid;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The replicas of deleted topics in a log directory: {@code .deleted/TOPIC_ID/TOPIC-PARTITION/} is a closed log, and
 * {@code PARTITION.offsets} beside it replaces its entries in the checkpoint files. Earlier releases ignore both.
 * Stateless; every method blocks.
 */
public final class RetainedReplicaFiles {
    public static final String DIRECTORY = ".deleted";

    private static final String STATE_SUFFIX = ".offsets";
    private static final String VERSION = "0";
    private static final int FIELDS = 8;
    private static final Pattern TOPIC_ID = Pattern.compile("[0-9A-Za-z_-]{22}");

    private RetainedReplicaFiles() {}

    /** A retained log. */
    public record Found(UUID topicId, int partition, Path path) {}

    /**
     * What is needed to reopen a retained log, and to decide on one that the metadata does not know.
     *
     * @param clean whether the log was closed cleanly
     * @param expiresMs when the topic expires, in epoch milliseconds
     * @param history the id of the metadata history in which it was deleted
     */
    public record State(
            boolean clean,
            long highWatermark,
            long recoveryPoint,
            long logStartOffset,
            long cleanedTo,
            long expiresMs,
            String history) {}

    public static Path logPath(Path logDirectory, UUID topicId, String topic, int partition) {
        return logDirectory.resolve(DIRECTORY).resolve(KafkaUuid.print(topicId)).resolve(topic + "-" + partition);
    }

    /** Whether the log directory holds anything of a deleted topic. */
    public static boolean hasAny(Disk disk, Path logDirectory) throws IOException {
        Path root = logDirectory.resolve(DIRECTORY);
        return disk.isDirectory(root) && !disk.list(root).isEmpty();
    }

    /** The retained logs of a log directory. Entries that no broker created are ignored. */
    public static List<Found> list(Disk disk, Path logDirectory) throws IOException {
        List<Found> found = new ArrayList<>();
        Path root = logDirectory.resolve(DIRECTORY);
        for (Path topic : disk.isDirectory(root) ? disk.list(root) : List.<Path>of()) {
            String id = String.valueOf(topic.getFileName());
            if (!TOPIC_ID.matcher(id).matches() || !disk.isDirectory(topic)) {
                continue;
            }
            for (Path log : disk.list(topic)) {
                ReplicaFolder.@Nullable Replica replica = ReplicaFolder.replica(String.valueOf(log.getFileName()));
                if (replica != null && disk.isDirectory(log)) {
                    found.add(new Found(KafkaUuid.parse(id), replica.partition(), log));
                }
            }
        }
        return found;
    }

    /** The file beside {@code log} that holds its state. */
    public static Path statePath(Path log, int partition) {
        return log.resolveSibling(partition + STATE_SUFFIX);
    }

    /** Writes and fsyncs a state file. The caller fsyncs its directory. */
    public static void write(Disk disk, Path file, State state) throws IOException {
        String line = String.join(
                " ",
                VERSION,
                Boolean.toString(state.clean()),
                Long.toString(state.highWatermark()),
                Long.toString(state.recoveryPoint()),
                Long.toString(state.logStartOffset()),
                Long.toString(state.cleanedTo()),
                Long.toString(state.expiresMs()),
                state.history());
        try (DiskFile out = disk.open(file, Disk.Mode.CREATE)) {
            out.truncate(0);
            out.write(ByteBuffer.wrap((line + "\n" + checksum(line) + "\n").getBytes(StandardCharsets.UTF_8)), 0);
            out.sync();
        }
    }

    /** Empty if the file is missing, unreadable or corrupt; the log can then still be opened, by a full recovery. */
    public static Optional<State> read(Disk disk, Path file) {
        try {
            List<String> lines = SmallFile.read(disk, file).lines().toList();
            if (lines.size() != 2 || !lines.getLast().equals(checksum(lines.getFirst()))) {
                return Optional.empty();
            }
            String[] fields = lines.getFirst().split(" ", FIELDS);
            return fields.length == FIELDS && fields[0].equals(VERSION)
                    ? Optional.of(new State(
                            Boolean.parseBoolean(fields[1]),
                            Long.parseLong(fields[2]),
                            Long.parseLong(fields[3]),
                            Long.parseLong(fields[4]),
                            Long.parseLong(fields[5]),
                            Long.parseLong(fields[6]),
                            fields[7]))
                    : Optional.empty();
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static String checksum(String line) {
        CRC32C crc = new CRC32C();
        crc.update(line.getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(crc.getValue());
    }
}
