package io.odradek.broker.diagnostics;

import io.odradek.broker.replica.HostLimits;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * A property of a node's machine or configuration that does for a trial, but not for production. Pure.
 *
 * @param cause its code in a diagnosis
 * @param text what is wrong, in whole sentences
 */
public record ProductionConcern(String cause, String text, String remedy) {
    /** Half of them are for connections, and half for logs. */
    private static final long OPEN_FILES_MIN = 16_384;

    /** What a JVM needs beside its heap, even without direct buffers. */
    private static final long JVM_OVERHEAD_BYTES = 256 << 20;

    private static final List<Path> TEMPORARY = Stream.of(
                    "/tmp", "/var/tmp", "/dev/shm", "/run", "/private/tmp", "/var/folders")
            .map(Path::of)
            .toList();

    /** @param directories the node's log directories, and that of its metadata */
    public static List<ProductionConcern> of(Collection<Path> directories, HostLimits limits) {
        List<ProductionConcern> concerns = new ArrayList<>();
        List<String> temporary = directories.stream()
                .map(directory -> directory.toAbsolutePath().normalize())
                .filter(directory -> TEMPORARY.stream().anyMatch(directory::startsWith))
                .map(Path::toString)
                .distinct()
                .toList();
        if (!temporary.isEmpty()) {
            concerns.add(new ProductionConcern(
                    "temporary-directory",
                    "Data is stored in %s, where the system may delete it, unless that is a volume of its own."
                            .formatted(String.join(", ", temporary)),
                    "Stop the node, move the data, and change log.dirs or metadata.log.dir."));
        }
        if (limits.openFiles() < OPEN_FILES_MIN) {
            concerns.add(new ProductionConcern(
                    "open-files-low",
                    "The process may open only %d files and connections.".formatted(limits.openFiles()),
                    "Raise ulimit -n, or LimitNOFILE of a systemd unit, to 100000 or more, and restart the node."));
        }
        if (limits.heapBytes() + JVM_OVERHEAD_BYTES > limits.memoryBytes()) {
            concerns.add(new ProductionConcern(
                    "heap-above-memory",
                    ("The heap may grow to %d MiB, but the machine or container has only %d MiB for the whole process,"
                                    + " so the kernel may kill it.")
                            .formatted(limits.heapBytes() >> 20, limits.memoryBytes() >> 20),
                    "Give it twice the heap plus 256 MiB, or lower -Xmx in KAFKA_HEAP_OPTS."));
        }
        return concerns;
    }

    /** The first controller makes its {@code min.insync.replicas} the cluster-wide default, so editing the file later has no effect. */
    public static List<ProductionConcern> ofMinIsr(int inFile, int effective) {
        return inFile <= effective
                ? List.of()
                : List.of(new ProductionConcern(
                        "min-isr-overridden",
                        "Its configuration has min.insync.replicas=%d, but the cluster's dynamic default of %d applies."
                                .formatted(inFile, effective),
                        ("Once the topics have enough replicas, run kafka-configs.sh --alter --entity-type brokers"
                                        + " --entity-default --add-config min.insync.replicas=%d.")
                                .formatted(inFile)));
    }

    /** The line in the node's log. */
    public String warning() {
        return "Unfit for production: " + text + " " + remedy;
    }
}
