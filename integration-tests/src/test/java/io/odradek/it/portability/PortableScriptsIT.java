package io.odradek.it.portability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Command.Result;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.Ports;
import io.odradek.testing.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the scripts on the imitation of macOS's command line in {@code src/test/bsd}: BusyBox tools that take only BSD's
 * options, bash at compatibility level 3.2, and no /proc. The installation path contains a space.
 */
@SideBySide
final class PortableScriptsIT {
    private static final String TUTORIAL_DIR = "/tmp/odradek-combined-logs";

    private static final Path DEPLOY = Path.of("../deploy").toAbsolutePath().normalize();

    @TempDir
    private Path directory;

    private Path home = Path.of("");

    @BeforeAll
    static void requireBusyBoxAndNamespaces() {
        if (Command.of("bash", "-c", "command -v busybox && command -v ps && unshare --mount true")
                        .run()
                        .status()
                != 0) {
            Prerequisite.missing("the portability tests need root, and: apt-get install -y busybox procps");
        }
    }

    @BeforeEach
    void install() throws IOException {
        home = Files.createDirectory(directory.toRealPath().resolve("my kafka"));
        Path built = Distribution.underTest().home();
        Command.of("cp", "-R", built + "/bin", built + "/config", home.toString())
                .run()
                .ok();
        Files.createSymbolicLink(home.resolve("libs"), built.resolve("libs"));
    }

    /** Kills what a failed test has left: the processes that name its temporary directory. */
    @AfterEach
    void killRemainingProcesses() {
        processes().forEach(ProcessHandle::destroyForcibly);
        awaitNoProcesses();
    }

    private List<ProcessHandle> processes() {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains(home.toString()))
                .toList();
    }

    private void awaitNoProcesses() {
        Await.until(
                "all processes have exited",
                Duration.ofSeconds(60),
                () -> processes().isEmpty());
    }

    /** Runs commands in the installation directory. */
    private Result shell(String commands) {
        return Command.of(
                        "src/test/bsd/run",
                        directory.toString(),
                        "KAFKA_OPTS=-XX:TieredStopAtLevel=1",
                        "deploy=" + DEPLOY,
                        "bash",
                        "-euc",
                        "cd \"$0\"; " + commands,
                        home.toString())
                .environment(Map.of("JAVA_HOME", System.getProperty("java.home")))
                .within(Duration.ofMinutes(3))
                .run();
    }

    /** Returns the output of commands that must succeed without any complaint from a tool. */
    private String quiet(String commands) {
        Result result = shell(commands);
        assertTrue(result.status() == 0 && result.err().isEmpty(), result::toString);
        return result.out().strip();
    }

    private void assertFails(String commands, String message) {
        Result result = shell(commands);
        assertTrue(result.status() == 1 && result.err().startsWith(message), result::toString);
    }

    private void script(String name, String commands) throws IOException {
        Path file = home.resolve(name);
        Files.writeString(file, "#!/usr/bin/env bash\n" + commands);
        assertTrue(file.toFile().setExecutable(true));
    }

    @Test
    void theImitationRefusesWhatMacOsLacks() {
        for (String command : List.of(
                "cat /proc/meminfo",
                "setsid true",
                "stat -c %s bin",
                "touch -d @1 file",
                "readlink -f missing",
                "ls bin -l",
                "find bin -readable")) {
            assertNotEquals(0, shell(command).status(), command);
        }
    }

    @Test
    void aNodeIsFormattedStartedUsedAndStopped() throws IOException {
        int port = Ports.free();
        Files.writeString(
                home.resolve("config/my node.properties"),
                Files.readString(home.resolve("config/server.properties"))
                        .replace("9092", "" + port)
                        .replace("9093", "" + Ports.free())
                        .replace(TUTORIAL_DIR, home.resolve("data").toString()));
        Path start = home.resolve("bin/kafka-server-start.sh");
        Files.writeString(
                start, Files.readString(start).replace("=" + TUTORIAL_DIR, "='" + home.resolve("data") + "'"));
        quiet("bin/kafka-server-start.sh -daemon 'config/my node.properties'");
        String topic = " --bootstrap-server localhost:" + port + " --topic laptop";
        quiet("ln -s bin/kafka-topics.sh topics; ./topics --create" + topic);
        quiet("echo hello | bin/kafka-console-producer.sh" + topic);
        assertEquals("laptop:0:1", quiet("bin/kafka-run-class.sh kafka.tools.GetOffsetShell" + topic));

        assertFails("bin/kafka-server-stop.sh --node-id=7", "No kafka server to stop");
        quiet("bin/kafka-server-stop.sh 'config/my node.properties' --node-id=1 --process-role=broker");
        awaitNoProcesses();
    }

    /** The start script fails if its node exits. */
    @Test
    void aDaemonIgnoresHangupAndCtrlC() throws IOException {
        Files.createDirectories(home.resolve("jdk/bin"));
        Files.writeString(home.resolve("jdk/release"), "JAVA_VERSION=\"25\"\n");
        script(
                "jdk/bin/java",
                "kill -s HUP $$; kill -s INT $$; echo Kafka Server started; while sleep 0.1; do :; done");
        quiet(": > empty; JAVA_HOME=$PWD/jdk bin/kafka-server-start.sh -daemon empty");
    }

    @Test
    void theStopScriptSelectsNodesByFileAndOverrides() throws IOException {
        script("java", "while sleep 0.1; do :; done");
        String stopped = quiet("""
                node() { ./java "-Dodradek.home=$1" -Dkafka.logs.dir=logs io.odradek.broker.app.Main "${@:2}" > /dev/null 2>&1 & }
                stop() { until bin/kafka-server-stop.sh "${@:2}" 2> /dev/null; do sleep 0.1; done; wait "$1" 2> /dev/null || echo "$?"; }
                echo node.id=1 > 'a b'; echo node.id=1 > 'a b c'
                node "$PWD 2" "$PWD/a b"; other=$!
                node "$PWD" "$PWD/a b c"; first=$!
                node "$PWD" "$PWD/a b" --override node.id=2 --override 'log.dirs=x y'; second=$!
                node "$PWD" "$PWD/a b" --override 'process.roles=broker, controller'; third=$!
                stop $second --node-id 2; kill -0 $first $third
                stop $third 'a b' --process-role=controller; kill -0 $first
                stop $first; kill -0 $other
                """);
        assertEquals("143\n143\n143", stopped);
    }

    @Test
    void localClusterStartsKillsAndStopsNodes() {
        String cluster = "\"$deploy/local-cluster\" --data 'my cluster' ";
        assertTrue(quiet(cluster + "down").contains("No node of " + home.resolve("my cluster") + " is running"));
        String up = shell(cluster + "up --dist . --console-port 0 --base-port " + Ports.free())
                .ok();
        assertTrue(up.contains("Ready after"), up);
        assertTrue(quiet(cluster + "up").contains("already running"));
        // Ctrl-C in the terminal must not reach the nodes.
        quiet("read -r pid < 'my cluster/node-1/pid'; [ $(ps -o pgid= -p $pid) = $pid ]");

        quiet(cluster + "kill 3");
        Await.until(
                "node 3 has exited", Duration.ofSeconds(30), () -> processes().size() == 2);
        assertFails(cluster + "kill 3", "Node 3 is not running");
        assertFails(cluster + "start 2", "Node 2 is already running");
        quiet(cluster + "kill 2");
        assertTrue(quiet(cluster + "down").contains("node 1: stopped"));
        awaitNoProcesses();
    }

    @Test
    void oneDistributionHasOneBackgroundTrainingAtATime() throws IOException {
        useOwnLibs();
        script("bin/odradek-train-aot.sh", "echo run >> runs; sleep 100");
        String runs = quiet("""
                . "$deploy/background-training.sh"
                mkdir one two
                echo 1 > libs/aot.lock
                start_training "$PWD" "$PWD/one"
                until [ -s runs ]; do sleep 0.1; done
                start_training "$PWD" "$PWD/two"; wait $!
                stop_training "$PWD" "$PWD/one"
                ls libs; cat runs
                """);
        assertEquals("run", runs);
        awaitNoProcesses();
    }

    @Test
    void anOptionalTrainingReportsWhyItFailed() throws IOException {
        useOwnLibs();
        Result result = shell("bin/odradek-train-aot.sh --if-possible");
        assertEquals(0, result.status(), result::toString);
        assertTrue(result.err().matches("Failed to create the AOT caches.*\\.jar: No such file.*\n"), result::toString);
    }

    @Test
    void anOptionalTrainingIsTriedTwice() throws IOException {
        useOwnLibs();
        Files.createFile(home.resolve("libs/odradek-empty.jar"));
        script("bin/kafka-storage.sh", "echo run >> runs; exit 1");
        assertEquals("run\nrun", quiet("bin/odradek-train-aot.sh --if-possible 2> /dev/null; cat runs"));
    }

    @Test
    void aCopyKeepsItsAotCache() throws IOException {
        useOwnLibs();
        FileTime built = FileTime.fromMillis(999_999_999_000L);
        Path jar =
                Files.setLastModifiedTime(Files.writeString(home.resolve("libs/odradek-broker-1.jar"), "jar"), built);
        String options = quiet("""
                export TZ=EST5
                . bin/odradek-env.sh
                (jar_sums) > libs/aot.sums; (jar_marks) > libs/aot.jars
                touch libs/server.aot libs/*.jar
                find_aot server; echo "${aot_options[0]}"
                """);
        assertEquals("-XX:AOTCache=" + home.resolve("libs/server.aot"), options);
        assertEquals(built, Files.getLastModifiedTime(jar));
    }

    private void useOwnLibs() throws IOException {
        Files.delete(home.resolve("libs"));
        Files.createDirectory(home.resolve("libs"));
    }

    /** The imitation has 16 GiB. */
    @Test
    void theHeapFollowsTheMemoryThatSysctlReports() {
        assertEquals("2g", quiet(". bin/odradek-env.sh; default_heap ''; echo $REPLY"));
    }

    @Test
    void javaIsFoundWhereMacOsKeepsIt() {
        // The mounts hide this machine's JDKs, in the command's own namespace.
        String found = quiet("""
                for hidden in /usr/lib/jvm /usr/libexec /opt; do "$BSD_BUSYBOX" mount -t tmpfs none $hidden; done
                program() { mkdir -p "${1%/*}"; printf '#!/bin/sh\\n%s\\n' "$2" > "$1"; chmod +x "$1"; }
                jdk() { program "$1/bin/java" ''; echo "JAVA_VERSION=\\"$2\\"" > "$1/release"; }
                unset JAVA_HOME
                . bin/odradek-env.sh
                program stub/bin/java 'echo openjdk version \\"25\\"'; PATH=$PATH:$PWD/stub/bin
                program /usr/libexec/java_home 'exit 1'
                jdk /opt/homebrew/opt/openjdk@21/libexec/openjdk.jdk/Contents/Home 21
                jdk /opt/homebrew/opt/openjdk@25/libexec/openjdk.jdk/Contents/Home 25; find_java
                jdk ~/Library/Java/JavaVirtualMachines/temurin-25/Contents/Home 25; find_java
                jdk '/opt/registered jdk/Home' 25; program /usr/libexec/java_home 'echo /opt/registered jdk/Home'; find_java
                """);
        assertEquals(
                Stream.of(
                                "/opt/homebrew/opt/openjdk@25/libexec/openjdk.jdk/Contents/Home",
                                directory + "/Library/Java/JavaVirtualMachines/temurin-25/Contents/Home",
                                "/opt/registered jdk/Home")
                        .map(jdk -> jdk + "/bin/java")
                        .toList(),
                found.lines().toList());
    }
}
