package io.odradek.benchmarks.load;

import io.odradek.it.cluster.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The three processes of {@code floor.c}, which only forward, write and fsync what a {@link ReplayLoad} sends. */
public record Floor(Process leader, int port) implements AutoCloseable {
    /** @param directory on the disk that the nodes use */
    public static Floor start(Path directory) throws IOException {
        int port = Ports.free();
        Process leader = new ProcessBuilder(
                        NativeBuild.compile("floor").toString(),
                        Files.createDirectories(directory).toString(),
                        String.valueOf(port))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        if (leader.getInputStream().read() < 0) {
            throw new IOException("The floor did not start");
        }
        return new Floor(leader, port);
    }

    public List<Long> pids() {
        return Stream.concat(Stream.of(leader.toHandle()), leader.children())
                .map(ProcessHandle::pid)
                .toList();
    }

    @Override
    public void close() {
        leader.destroyForcibly();
    }
}
