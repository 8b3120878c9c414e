package io.odradek.benchmarks.load;

import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the block devices under a cluster's log directories have written, including the file system's own writes. */
public record DeviceWrites(long bytes, long writes) {
    private static final int WRITES_FIELD = 4;
    private static final int SECTORS_FIELD = 6;
    private static final int SECTOR_BYTES = 512;

    /** Writes the page cache back first. Empty if a log directory is not on a block device of its own file system. */
    public static Optional<DeviceWrites> of(ProcessCluster cluster) {
        writeBack(cluster);
        List<Path> counters = directories(cluster)
                .map(directory -> Command.of("stat", "--format=%Hd:%Ld", directory)
                        .run()
                        .ok()
                        .strip())
                .distinct()
                .map(device -> Path.of("/sys/dev/block", device, "stat"))
                .toList();
        return counters.stream().allMatch(Files::exists)
                ? counters.stream().map(DeviceWrites::read).reduce(DeviceWrites::plus)
                : Optional.empty();
    }

    /** Flushes the page cache of the file systems that hold the cluster's log directories. */
    public static void writeBack(ProcessCluster cluster) {
        directories(cluster)
                .parallel()
                .forEach(directory -> Command.of("sync", "-f", directory)
                        .within(Duration.ofMinutes(5))
                        .run()
                        .ok());
    }

    private static Stream<String> directories(ProcessCluster cluster) {
        return cluster.nodes().stream()
                .map(NodeProcess::config)
                .map(config -> config.dataDir().toString());
    }

    private static DeviceWrites read(Path counters) {
        try {
            String[] fields = Files.readString(counters).strip().split(" +", -1);
            return new DeviceWrites(
                    Long.parseLong(fields[SECTORS_FIELD]) * SECTOR_BYTES, Long.parseLong(fields[WRITES_FIELD]));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private DeviceWrites plus(DeviceWrites other) {
        return new DeviceWrites(bytes + other.bytes, writes + other.writes);
    }

    public DeviceWrites since(DeviceWrites before) {
        return new DeviceWrites(bytes - before.bytes, writes - before.writes);
    }
}
