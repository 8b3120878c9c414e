package io.odradek.it;

import static org.junit.jupiter.api.Assumptions.abort;

import io.odradek.it.cluster.Command;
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

/** The image that tests of containers run. */
public final class TestImage {
    public static final String NAME = System.getProperty("it.image", "odradek:test");

    private TestImage() {}

    /**
     * Skips the test, loudly, where no engine has the image. Beside an engine of {@code
     * with-docker} it is made of the distribution if need be. To be asked before Testcontainers is,
     * which would try to pull what it does not find.
     */
    public static synchronized void require() {
        if (isAvailable()) {
            return;
        }
        String message =
                "SKIPPED: no docker engine with the image " + NAME + "; see integration-tests/README.md, Containers";
        System.out.println("\n*** " + message + " ***\n");
        abort(message);
    }

    /** A container whose port 9092 is this computer's {@code port}; not started. */
    static GenericContainer<?> container(int port, Map<String, String> variables) {
        var container = new GenericContainer<>(DockerImageName.parse(NAME));
        // The port is in what is advertised, so it must be known before the start.
        container.setPortBindings(List.of(port + ":9092"));
        return container.withEnv(variables);
    }

    /**
     * The variables of a file in {@code src/test/environments}.
     *
     * @param n the container's number, {@code {n}} in the file
     * @param port its port on this computer, {@code {port}}
     * @param host this computer as containers see it, {@code {host}}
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
            // Its node is trained while it is built.
            Command.of("./image", NAME).within(Duration.ofMinutes(5)).run().ok();
            return true;
        } catch (UncheckedIOException noDocker) {
            return false;
        }
    }
}
