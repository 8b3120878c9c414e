package io.odradek.benchmarks.delay;

import io.odradek.benchmarks.load.NativeBuild;
import io.odradek.it.cluster.Site;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Gives each node a volume of its own, with limited bandwidth and IOPS, as in a cloud ({@code limited-volume.c}). */
public final class LimitedVolumes implements Site.Plan, AutoCloseable {
    private static final Path MOUNTS = Path.of("benchmarks/target/volumes").toAbsolutePath();
    private static final int LATENCY_MICROS = 1_000;

    /** The page cache holds this many seconds of a volume's bandwidth, as 2 GB of dirty pages do at 125 MB/s. */
    private static final int CACHED_SECONDS = 16;

    private final List<Process> servers = new ArrayList<>();

    public record Limits(int megabytes, int megabytesPerSecond, int iops) {}

    private LimitedVolumes() {}

    /** The node ids are 1 to {@code nodes}. */
    public static LimitedVolumes create(int nodes, Limits limits) throws IOException {
        Path program = NativeBuild.compile("limited-volume", "-pthread");
        var volumes = new LimitedVolumes();
        try {
            for (int node = 1; node <= nodes; node++) {
                volumes.mount(program, Files.createDirectories(directory(node)), limits);
            }
            return volumes;
        } catch (IOException e) {
            volumes.close();
            throw e;
        }
    }

    private void mount(Path program, Path directory, Limits limits) throws IOException {
        Process server = new ProcessBuilder(
                        program.toString(),
                        directory.toString(),
                        Integer.toString(limits.megabytes),
                        Integer.toString(limits.megabytesPerSecond),
                        Integer.toString(limits.iops),
                        Integer.toString(LATENCY_MICROS),
                        Integer.toString(CACHED_SECONDS * limits.megabytesPerSecond))
                .redirectError(Redirect.INHERIT)
                .start();
        servers.add(server);
        if (server.inputReader().readLine() == null) {
            throw new IOException("Failed to create a limited volume, which needs root, Linux 6.2 and mkfs.ext4");
        }
    }

    private static Path directory(int node) {
        return MOUNTS.resolve(Integer.toString(node));
    }

    @Override
    public Site of(int node, Path home) {
        return new Site("127.0.0.1", List.of(), Map.of(), directory(node).resolve("data"));
    }

    /** The nodes must have exited. */
    @Override
    public void close() throws IOException {
        for (Process server : servers) {
            server.getOutputStream().close();
        }
        servers.forEach(server -> server.onExit().join());
    }
}
