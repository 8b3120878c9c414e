package io.odradek.log.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.log.partition.LogException;
import io.odradek.log.partition.LogException.Category;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that I/O errors are classified correctly in any system language. */
@Timeout(120)
final class SystemErrorsTest {
    private static final int OPEN_FILES_MAX = 300;

    @TempDir
    private Path directory;

    @Test
    void strerrorMatchesTheJdksMessages() throws Throwable {
        ErrnoMessages messages = new ErrnoMessages();
        assertEquals("/none: " + messages.of(20), failureOf(Path.of("/dev/null/none")));
    }

    private static String failureOf(Path path) {
        try {
            Files.newByteChannel(path).close();
            return "";
        } catch (IOException e) {
            return "/none: " + String.valueOf(e.getMessage()).replace(path + ": ", "");
        }
    }

    @Test
    void anUnusablePathIsNotADiskFailure() throws IOException {
        NioDisk disk = new NioDisk();
        Path full = Files.createDirectories(directory.resolve("full"));
        Files.createFile(full.resolve("file"));
        Path other = Files.createDirectories(directory.resolve("other"));
        Path longest = directory.resolve("x".repeat(256));
        assertEquals(Category.BLOCKED, categoryOf(() -> disk.rename(other, full)));
        assertEquals(Category.BLOCKED, categoryOf(() -> disk.delete(full)));
        assertEquals(Category.BLOCKED, categoryOf(() -> disk.createDirectories(longest)));
        Path below = full.resolve("file/below");
        assertEquals(Category.BLOCKED, categoryOf(() -> disk.open(below, Disk.Mode.CREATE)));
        assertEquals(Category.BLOCKED, categoryOf(() -> disk.list(full.resolve("file"))));
        Path link = Files.createSymbolicLink(directory.resolve("link"), Path.of("link"));
        assertEquals(Category.BLOCKED, categoryOf(() -> disk.open(link, Disk.Mode.READ)));
        assertEquals(Category.FAILED, LogException.categoryOf(new IOException("Input/output")));
    }

    private interface Work {
        void run() throws IOException;
    }

    private static Category categoryOf(Work work) {
        try {
            work.run();
            throw new AssertionError("The operation unexpectedly succeeded");
        } catch (IOException e) {
            return LogException.categoryOf(e);
        }
    }

    /** Uses a child process, because the locale is fixed at startup. */
    @Test
    void aFullDiskAndTooManyOpenFilesAreRecognizedInGerman() throws Exception {
        Path catalogue = Path.of("/usr/share/locale/de/LC_MESSAGES/libc.mo");
        Assumptions.assumeTrue(Files.exists(catalogue), "no German messages here");
        Path locales = Files.createDirectories(directory.resolve("locales"));
        run(new ProcessBuilder("localedef", "-i", "de_DE", "-f", "UTF-8", locales + "/de_DE.UTF-8"));
        Assumptions.assumeTrue(Files.exists(locales.resolve("de_DE.UTF-8")), "no localedef here");
        ProcessBuilder german = new ProcessBuilder(
                "bash",
                "-c",
                "ulimit -n " + OPEN_FILES_MAX + "; exec \"$@\"",
                "bash",
                ProcessHandle.current().info().command().orElse("java"),
                "-Xshare:auto",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                GermanLocaleProbe.class.getName(),
                directory.toString());
        german.environment().remove("LC_ALL");
        german.environment().put("LOCPATH", locales.toString());
        german.environment().put("LANG", "de_DE.UTF-8");
        String output = run(german);
        assertTrue(output.contains("FULL Auf dem Ger"), output);
        assertTrue(output.contains("RETRIABLE Zu viele offene Dateien"), output);
        assertTrue(output.contains("BLOCKED Der Dateiname ist zu lang"), output);
    }

    private static String run(ProcessBuilder command) throws Exception {
        Process process;
        try {
            process = command.redirectErrorStream(true).start();
        } catch (IOException e) {
            return e.toString();
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(process.waitFor(60, TimeUnit.SECONDS), output);
        return output;
    }

    /** The main class of the child process. */
    static final class GermanLocaleProbe {
        private GermanLocaleProbe() {}

        public static void main(String[] arguments) {
            Path directory = Path.of(arguments[0]);
            NioDisk disk = new NioDisk();
            List<DiskFile> open = new ArrayList<>();
            // Loads the required classes while file descriptors are still available.
            printFailure(() -> disk.createDirectories(directory.resolve("x".repeat(256))));
            printFailure(() -> {
                while (open.size() < OPEN_FILES_MAX) {
                    open.add(disk.open(directory.resolve("file"), Disk.Mode.CREATE));
                }
            });
            printFailure(() -> {
                for (DiskFile file : open) {
                    file.close();
                }
                try (DiskFile full = disk.open(Path.of("/dev/full"), Disk.Mode.READ_WRITE)) {
                    full.write(ByteBuffer.allocate(1), 0);
                }
            });
        }

        private static void printFailure(Work work) {
            try {
                work.run();
            } catch (IOException e) {
                Throwable cause = e.getCause();
                String messages = String.valueOf(cause == null ? null : cause.getMessage());
                System.out.println(LogException.categoryOf(e)
                        + " "
                        + messages.substring(messages.lastIndexOf(':') + 1).strip());
            }
        }
    }
}
