package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Distribution;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts use an AOT cache only with the jars that it was built from. The JVM does not check that itself. */
@SideBySide
final class AotCacheIT {
    private static final String OPTIONS = "find_aot server; echo \"${aot_options[@]}\"";

    /** The last step of odradek-train-aot.sh. */
    private static final String RECORD_CHECKSUMS = "(jar_sums) > libs/aot.sums; (jar_marks) > libs/aot.jars";

    @TempDir
    private Path home;

    private Path jar = Path.of("");

    @BeforeEach
    void install() throws IOException {
        Files.createDirectories(home.resolve("bin"));
        Files.createDirectories(home.resolve("libs"));
        Files.copy(Distribution.underTest().home().resolve("bin/odradek-env.sh"), home.resolve("bin/odradek-env.sh"));
        jar = Files.writeString(home.resolve("libs/odradek-broker-1.jar"), "the first build");
        Files.writeString(home.resolve("libs/server.aot"), "what the JVM learned from it");
    }

    @Test
    void aCacheOfAnEarlierBuildIsNotUsed() throws Exception {
        assertEquals("", bash(OPTIONS), "no checksums of the jars were recorded");

        bash(RECORD_CHECKSUMS);
        assertTrue(bash(OPTIONS).startsWith("-XX:AOTCache="));

        Files.writeString(jar, "the second build");
        assertEquals("", bash(OPTIONS));
    }

    /** {@code cp -r} gives every file the time of the copy. */
    @Test
    void aCopyKeepsItsCache() throws Exception {
        Path other = Files.writeString(home.resolve("libs/netty-4.jar"), "a library");
        FileTime originalTime = FileTime.fromMillis(1_000_000_000_000L);
        Files.setLastModifiedTime(jar, originalTime);
        Files.setLastModifiedTime(other, originalTime);
        bash(RECORD_CHECKSUMS);
        Files.setLastModifiedTime(jar, FileTime.from(Instant.now()));
        Files.setLastModifiedTime(other, FileTime.from(Instant.now()));
        assertTrue(bash(OPTIONS).startsWith("-XX:AOTCache="));
        // The JVM checks the modification times too, so the script restores them.
        assertEquals(originalTime, Files.getLastModifiedTime(jar));
        assertEquals(originalTime, Files.getLastModifiedTime(other));

        Files.writeString(jar, "the other build", StandardCharsets.UTF_8);
        assertEquals("", bash(OPTIONS), "a jar of the same size but with different content");
    }

    @Test
    void onlyCommandsGetTheShippedJacksonAndOnlyNodesAnAddedOne() throws Exception {
        Files.createFile(home.resolve("libs/jackson-core-2.jar"));
        Files.createFile(home.resolve("libs/jackson-core-1.jar"));
        Files.writeString(home.resolve("libs/distribution.jars"), "./jackson-core-2.jar:./odradek-broker-1.jar");
        assertEquals(
                "odradek-broker-1.jar:jackson-core-1.jar\njackson-core-2.jar",
                bash("unset CLASSPATH; server_class_path; tools_class_path").replace(home.toRealPath() + "/libs/", ""));
    }

    @Test
    void aPluginsCopyOfALibraryComesAfterTheShippedOne() throws Exception {
        Files.createFile(home.resolve("libs/commons-io-2.jar"));
        Files.createFile(home.resolve("libs/commons-io-1.jar"));
        Files.writeString(home.resolve("libs/distribution.jars"), "./commons-io-2.jar:./odradek-broker-1.jar");
        assertEquals(
                "commons-io-2.jar:commons-io-1.jar",
                bash("unset CLASSPATH; tools_class_path").replace(home.toRealPath() + "/libs/", ""));
    }

    private String bash(String command) throws IOException, InterruptedException {
        Process shell = new ProcessBuilder("bash", "-euc", ". bin/odradek-env.sh; " + command)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, shell.waitFor(), output);
        return output.strip();
    }
}
