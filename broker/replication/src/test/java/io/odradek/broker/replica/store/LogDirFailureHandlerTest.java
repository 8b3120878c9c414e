package io.odradek.broker.replica.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.broker.support.ManualShard;
import io.odradek.log.io.NioDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogDirFailureHandlerTest {
    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path root;

    private final ManualShard control = new ManualShard();
    private final List<LogDirectory> directories = new ArrayList<>();
    private final List<LogDirectory> notified = new ArrayList<>();
    private final List<LogDirectory> marked = new ArrayList<>();
    private final List<String> fatal = new ArrayList<>();

    @BeforeEach
    void directories() throws IOException {
        for (int i = 0; i < 3; i++) {
            Path path = Files.createDirectory(root.resolve("d" + i));
            directories.add(LogDirectory.scan(new NioDisk(), path, new UUID(1, i)));
        }
    }

    private LogDirFailureHandler failures() {
        LogDirFailureHandler failures = new LogDirFailureHandler(
                directories, directory -> directory == directories.getFirst(), control, this::mark, fatal::add);
        failures.addListener(notified::add);
        return failures;
    }

    private void mark(List<LogDirectory> failed, Runnable callback) {
        assertEquals(List.of(), fatal, "the marker must be written before the process exits");
        marked.addAll(failed);
        callback.run();
    }

    private void fail(LogDirFailureHandler failures, int directory) {
        failures.failed(directories.get(directory), new IOException("EIO"));
        control.run();
    }

    @Test
    void failureIsReportedOnceAndOtherDirectoriesStayOnline() {
        LogDirFailureHandler failures = failures();
        fail(failures, 1);
        fail(failures, 1);
        assertEquals(List.of(directories.get(1)), notified);
        assertEquals(notified, marked);
        assertFalse(directories.get(1).isOnline());
        assertTrue(directories.get(2).isOnline());
        fail(failures, 2);
        assertEquals(directories.subList(1, 3), notified);
        assertEquals(List.of(), fatal);
    }

    @Test
    void failureOfTheMetadataLogDirectoryIsFatal() {
        fail(failures(), 0);
        assertEquals(1, fatal.size());
        assertTrue(fatal.getFirst().contains("holds the metadata log"));
        assertTrue(fatal.getFirst().contains("EIO"));
        assertEquals(List.of(), notified);
    }

    @Test
    void failureOfTheLastDirectoryIsFatal() {
        directories.removeFirst();
        directories.addFirst(directories.removeLast());
        LogDirFailureHandler failures =
                new LogDirFailureHandler(directories, _ -> false, control, this::mark, fatal::add);
        fail(failures, 0);
        assertEquals(List.of(), fatal);
        fail(failures, 1);
        assertTrue(fatal.getFirst().contains("no other directory of log.dirs is online"));
    }
}
