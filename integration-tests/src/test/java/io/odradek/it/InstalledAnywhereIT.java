package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The scripts find their distribution under any directory name and through any symbolic link. */
@ExtendWith(LogTails.class)
@SideBySide
final class InstalledAnywhereIT {
    private static final String ID = "[A-Za-z0-9_-]{22}\n";

    @TempDir
    private Path directory;

    private Path home = Path.of("");

    /** Copies the scripts and configuration to a directory whose path contains a space, and links the built jars. */
    @BeforeEach
    void install() throws IOException {
        Path built = Distribution.underTest().home();
        home = directory.resolve("my programs/odradek");
        for (String part : List.of("bin", "config")) {
            Files.createDirectories(home.resolve(part));
            try (Stream<Path> files = Files.list(built.resolve(part))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Files.copy(file, home.resolve(part).resolve(file.getFileName()));
                }
            }
        }
        Files.createSymbolicLink(home.resolve("libs"), built.resolve("libs"));
    }

    private static void assertRuns(Command command) {
        Command.Result result = command.run();
        assertTrue(result.ok().matches(ID) && result.err().isEmpty(), result::toString);
    }

    @Test
    void scriptsRunThroughSymbolicLinks() throws IOException {
        Path script = Files.createSymbolicLink(directory.resolve("storage"), home.resolve("bin/kafka-storage.sh"));
        assertRuns(Command.of(script.toString(), "random-uuid"));
        Path bin = Files.createSymbolicLink(directory.resolve("kafka-bin"), home.resolve("bin"));
        assertRuns(Command.of(bin.resolve("kafka-storage.sh").toString(), "random-uuid"));
        Path homeLink = Files.createSymbolicLink(directory.resolve("kafka"), home);
        assertRuns(Command.of(homeLink.resolve("bin/kafka-storage.sh").toString(), "random-uuid"));
    }

    /** With CDPATH set, cd may change to another directory and print its name. */
    @Test
    void cdpathDoesNotAffectTheScripts() throws IOException {
        Path elsewhere = directory.resolve("elsewhere");
        Files.createDirectories(elsewhere.resolve("bin"));
        assertRuns(Command.of("bash", "-c", "cd \"$1\" && bin/kafka-storage.sh random-uuid", "-", home.toString())
                .environment(Map.of("CDPATH", elsewhere.toString())));
    }

    @Test
    void nodeUsesTheLogConfigurationOfItsInstallation() throws IOException {
        Files.writeString(home.resolve("config/log4j2.yaml"), """
                Configuration:
                  Appenders:
                    Console: {name: STDOUT, PatternLayout: {pattern: "in yaml: %m%n"}}
                  Loggers:
                    Root: {level: INFO, AppenderRef: [{ref: STDOUT}]}
                """);
        try (var cluster =
                ProcessCluster.start(ClusterSpec.combined("installed-anywhere", 1), new Distribution(home))) {
            cluster.node(1).awaitLog("in yaml: Node 1 runs");
        }
    }

    /** As when root unpacked the distribution and another user runs it. */
    @Test
    void nodeLogsElsewhereIfTheDistributionIsNotWritable() throws IOException {
        Files.writeString(home.resolve("logs"), "no folder");
        Path state = directory.resolve("state");
        Command.Result result = Command.of(
                        home.resolve("bin/kafka-server-start.sh").toString(),
                        home.resolve("config/server.properties").toString(),
                        "--override",
                        "log.dirs=" + home.resolve("logs"))
                .environment(Map.of("XDG_STATE_HOME", state.toString()))
                .run();
        assertTrue(result.err().startsWith("Writing the node's log to " + state + "/odradek"), result::toString);
        assertTrue(Files.exists(state.resolve("odradek/server.log")), result::toString);
        assertFalse(result.err().contains("LOG_DIR to a writable"), result::toString);
        assertEquals(1, result.status(), result::toString);
    }
}
