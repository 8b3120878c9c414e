package io.odradek.it;

import io.odradek.it.cluster.Command;
import io.odradek.testing.Prerequisite;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;

/** The container image that the container tests run. */
public final class TestImage {
    public static final String NAME = System.getProperty("it.image", "odradek:test");

    private TestImage() {}

    /**
     * Makes a Docker engine with the image a {@link Prerequisite} of the test. Under {@code with-docker}, builds the
     * image from the distribution if needed. Call this before Testcontainers, which would try to pull a missing image.
     */
    public static synchronized void require() {
        if (isAvailable()) {
            return;
        }
        Prerequisite.missing(
                "no docker engine with the image " + NAME + "; see integration-tests/README.md, Containers");
    }

    /** Creates, but does not start, a container whose port 9092 is published as host port {@code port}. */
    static GenericContainer<?> container(int port, Map<String, String> variables) {
        var container = new GenericContainer<>(DockerImageName.parse(NAME));
        // The port is part of the advertised listener, so it must be known before the start.
        container.setPortBindings(List.of(port + ":9092"));
        return container.withEnv("KAFKA_OPTS", "-XX:TieredStopAtLevel=1").withEnv(variables);
    }

    /**
     * Reads the variables from a file in {@code src/test/environments}.
     *
     * @param n the container's number, {@code {n}} in the file
     * @param port its host port, {@code {port}}
     * @param host the host's address as seen from containers, {@code {host}}
     */
    static Map<String, String> environment(String name, int n, int port, String host) throws IOException {
        return Files.readString(Path.of("src/test/environments", name + ".env"))
                .replace("{n}", Integer.toString(n))
                .replace("{port}", Integer.toString(port))
                .replace("{host}", host)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    }

    private static boolean isAvailable() {
        try {
            if (Command.of("docker", "image", "inspect", NAME).run().status() == 0) {
                return true;
            }
            if (System.getenv("ODRADEK_BASE_IMAGE") == null) {
                return false;
            }
            // The image build includes AOT training, which takes time.
            Command.of("./image", NAME).within(Duration.ofMinutes(5)).run().ok();
            return true;
        } catch (UncheckedIOException noDocker) {
            return false;
        }
    }
}
