package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Command.Result;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.Ports;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * Runs the commands of tutorials verbatim in an unpacked distribution. Only the ports and the data directory differ.
 * The installation path contains a space.
 */
@SideBySide
final class TutorialCommandsIT {
    private final int ports = Ports.freeTen();

    @TempDir
    private Path directory;

    private Path home = Path.of("");

    @BeforeEach
    void unpack() throws IOException {
        Distribution dist = Distribution.underTest();
        home = directory.resolve("my kafka");
        for (String part : List.of("bin", "config", "config/kraft", "config/cluster", "config/systemd")) {
            Files.createDirectories(home.resolve(part));
            for (Path file : list(dist.home().resolve(part))) {
                Path copy = Files.copy(file, home.resolve(part).resolve(file.getFileName()));
                if (file.toString().endsWith(".properties")) {
                    Files.writeString(copy, localized(Files.readString(file)));
                }
            }
        }
        Path start = home.resolve("bin/kafka-server-start.sh");
        Files.writeString(start, Files.readString(start).replace("=/tmp/", "=" + directory + "/"));
        Files.createSymbolicLink(home.resolve("libs"), dist.home().resolve("libs"));
        Path connect = home.resolve("config/connect-standalone.properties");
        Files.writeString(connect, Files.readString(connect) + "listeners=http://127.0.0.1:0\n");
    }

    private String localized(String text) {
        return text.replaceAll("\\b909(\\d)\\b", ports + "$1").replace("/tmp/", directory + "/");
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    /** The stop script returns before the node has exited, and the node writes to the directory until then. */
    @AfterEach
    void stop() {
        var _ = shell("bin/kafka-server-stop.sh");
        shell("while pgrep -f -- \"-Dodradek.home=$PWD\" > /dev/null; do sleep 0.1; done")
                .ok();
    }

    private Result shell(String line) {
        return Command.of("bash", "-c", "cd \"$1\" || exit; " + line, "bash", home.toString())
                .within(Duration.ofMinutes(3))
                .run();
    }

    private void assertPrints(String expected, String line) {
        String out = shell(line).ok();
        assertTrue(out.strip().endsWith(expected), () -> line + "\nprinted\n" + out);
    }

    private static List<Path> sessions() throws IOException {
        return list(Path.of("as-printed"));
    }

    private static List<Path> startPages() throws IOException {
        return list(Path.of("../docs/start"));
    }

    @ParameterizedTest
    @MethodSource({"sessions", "startPages"})
    void inAnUnpackedDistribution(Path file) throws IOException {
        ShellTranscript session = ShellTranscript.read(file, this::localized);
        session.check(shell(session.script()).out());
    }

    /** The test above runs the same commands, and {@link ContainerIT} and {@link ComposeIT} run scripts in the image. */
    @Soak
    @ParameterizedTest
    @MethodSource("sessions")
    void inTheImage(Path file) throws Exception {
        TestImage.require();
        ShellTranscript session = ShellTranscript.read(file, UnaryOperator.identity());
        try (var container = new GenericContainer<>(DockerImageName.parse(TestImage.NAME))) {
            container.setCommand("sleep", "600");
            container.start();
            session.check(
                    container.execInContainer("bash", "-c", session.script()).getStdout());
        }
    }

    /** Does what systemd does with the unit, but with a low limit on open files. */
    @Test
    void theServiceUnitRunsANodeThatRetainsTopicsAndNamesWhatIsUnfitForProduction() throws IOException {
        var unit = new Properties();
        unit.load(new StringReader(Files.readString(home.resolve("config/systemd/odradek.service"))));
        String start =
                unit.getProperty("ExecStart").replace("/opt/odradek", ".").replace("/etc/odradek", "config");
        String out = shell(localized("""
                        (ulimit -n 4096; exec %s) > node.out 2>&1 &
                        node=$!
                        until grep -q 'Kafka Server started' node.out; do kill -0 $node || exit; sleep 0.1; done
                        grep Unfit node.out
                        topics='bin/kafka-topics.sh --bootstrap-server localhost:9092'
                        $topics --create --topic spool && $topics --delete --topic spool && $topics --list-deleted
                        bin/kafka-explain.sh --bootstrap-server localhost:9092 --sample-ms 500
                        kill $node; wait $node; echo "status $?"
                        """.formatted(start))).ok();
        for (String expected : List.of(
                "Unfit for production: The process may open only 4096 files",
                "restorable",
                "OK open-files-low",
                "status " + unit.getProperty("SuccessExitStatus"))) {
            assertTrue(out.contains(expected), () -> expected + " is not in\n" + out);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "log.dirs=/tmp/not-mounted/kafka",
                "log.dirs=/tmp/odradek-combined-logs,/tmp/not-mounted/kafka",
                "metadata.log.dir=/tmp/not-mounted/kafka",
                "controller.quorum.bootstrap.servers=localhost:9093,localhost:9095"
            })
    void anEditedCopyOfTheShippedFileFormatsNothing(String line) throws IOException {
        Files.writeString(home.resolve("config/server.properties"), localized(line) + "\n", StandardOpenOption.APPEND);
        Result refused = shell("bin/kafka-server-start.sh -daemon config/server.properties");
        assertEquals(1, refused.status(), refused::toString);
        assertTrue(refused.err().contains("is not formatted. If it has held data, mount its disk"), refused::toString);
        assertEquals("", shell("find .. -name meta.properties").ok());
    }

    @Test
    void aLinkAtTheShippedPathIsNotFormatted() throws IOException {
        Path mountPoint = Files.createDirectory(Path.of(localized("/tmp/not-mounted")));
        Files.createSymbolicLink(Path.of(localized("/tmp/odradek-combined-logs")), mountPoint);
        anEditedCopyOfTheShippedFileFormatsNothing("");
    }

    @Test
    void aMalformedValueStopsTheNodeAndNamesItsLine() throws IOException {
        Path config = home.resolve("config/server.properties");
        int line = Files.readAllLines(config).size() + 1;
        Files.writeString(config, "log.retention.hours=17520 # two years\n", StandardOpenOption.APPEND);
        Result refused = shell("bin/kafka-server-start.sh -daemon config/server.properties");
        assertEquals(1, refused.status(), refused::toString);
        assertTrue(refused.err().contains(config + ", line " + line + ": log.retention.hours"), refused::toString);
    }

    /** A user with a custom configuration can format the directory by running the last line of the error message. */
    @Test
    void errorForAnUnformattedDirectoryEndsWithTheFormatCommand() throws IOException {
        Path customConfig = home.resolve("config/my own.properties");
        Files.writeString(
                customConfig,
                Files.readString(home.resolve("config/kraft/server.properties"))
                        .replace("format.new.node=true", "")
                        .replace("offsets.topic.replication.factor=1", ""));
        Result rejected = shell("bin/kafka-server-start.sh 'config/my own.properties'");
        assertEquals(1, rejected.status(), rejected::toString);
        String last = rejected.err().strip().lines().toList().getLast();
        assertTrue(shell(last).ok().contains("Formatting"), last);
        assertPrints("", "bin/kafka-server-start.sh -daemon 'config/my own.properties'");
        // On a single node, the replication factor of __consumer_offsets is capped at 1.
        assertPrints(
                "group nobody does not exist",
                "bin/kafka-consumer-groups.sh --bootstrap-server localhost:%d --describe --group nobody"
                        .formatted(ports * 10 + 2));
    }
}
