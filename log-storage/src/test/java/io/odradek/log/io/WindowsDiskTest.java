package io.odradek.log.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.testing.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The adapters for Windows, on a disk with its rules, must behave like a POSIX disk. */
final class WindowsDiskTest extends DiskConformance {
    private static final Path ROOT = Path.of("/data");
    private static final List<String> DIRECTORIES = List.of("t-0", "T-0", "aux.x-0", "AUX.x-0", "t-0.id-delete");
    private static final List<String> FILES = List.of("a", "b", "c");

    private final List<String> violations = new ArrayList<>();
    private final SimDisk storage = formatted();
    private final Disk disk = adapted(new WindowsRulesDisk(storage, violations::add));

    private static SimDisk formatted() {
        SimDisk disk = new SimDisk(new SplittableRandom(1));
        try {
            disk.createDirectories(ROOT);
            disk.syncDirectory(Path.of("/"));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return disk;
    }

    private static Disk adapted(Disk windows) {
        return new CaseSensitiveDisk(new WindowsDisk(windows), List.of(ROOT));
    }

    @Override
    Disk disk() {
        return disk;
    }

    @Override
    Path root() {
        return ROOT;
    }

    @AfterEach
    void nothingWouldFailOnWindows() {
        assertEquals(List.of(), violations);
    }

    @Test
    void randomOperationsHaveTheSameResultsAsOnAPosixDisk() throws IOException {
        for (long seed : Seeds.stream(40).toArray()) {
            SimDisk below = formatted();
            List<String> expected = run(seed, formatted(), UnaryOperator.identity());
            List<String> actual = run(seed, below, posix -> adapted(new WindowsRulesDisk(posix, violations::add)));
            for (int i = 0; i < expected.size(); i++) {
                assertEquals(
                        expected.get(i),
                        actual.get(i),
                        "step " + i + " of ./test log-storage WindowsDiskTest -Dodradek.seed=" + seed);
            }
            assertEquals(0, below.openFiles());
            assertFalse(below.files().toString().contains("orphan"), below.files()::toString);
        }
    }

    @Test
    void withoutTheAdaptersTheSameOperationsBreakEveryRule() throws IOException {
        List<String> broken = new ArrayList<>();
        for (long seed = 1; seed <= 10; seed++) {
            run(seed, formatted(), posix -> new WindowsRulesDisk(posix, broken::add));
        }
        assertEquals(
                List.of(
                        "deletion of a directory whose deleted file is still open",
                        "fsync of a directory",
                        "fsync through a read-only handle",
                        "invalid name",
                        "mapping for a page cache check",
                        "mapping for a zero-copy transfer",
                        "rename of a directory that contains an open file",
                        "replacement of an open file or a directory",
                        "use of the name of a deleted file that is still open"),
                broken.stream()
                        .map(violation -> violation.replaceFirst(":.*", ""))
                        .distinct()
                        .sorted()
                        .toList());
    }

    /** Returns each operation with its result. Now and then the process is killed and starts again. */
    private static List<String> run(long seed, SimDisk storage, UnaryOperator<Disk> wrapper) throws IOException {
        var random = new SplittableRandom(seed);
        List<String> results = new ArrayList<>();
        List<DiskFile> open = new ArrayList<>();
        Disk disk = wrapper.apply(storage);
        for (int step = 0; step < 500; step++) {
            if (random.nextInt(100) == 0) {
                storage.kill();
                open.clear();
                disk = wrapper.apply(storage);
            }
            int kind = random.nextInt(13);
            try {
                results.add(kind + ": " + step(kind, disk, open, random.split()));
            } catch (IOException | IllegalStateException e) {
                results.add(kind + ": failed");
            }
        }
        for (DiskFile file : open) {
            file.close();
        }
        for (Path directory : disk.list(ROOT)) {
            results.add(directory + " " + disk.list(directory));
        }
        return results;
    }

    private static Object step(int kind, Disk disk, List<DiskFile> open, SplittableRandom random) throws IOException {
        Path directory = ROOT.resolve(any(DIRECTORIES, random));
        Path other = ROOT.resolve(any(DIRECTORIES, random));
        Path file = directory.resolve(any(FILES, random));
        switch (kind) {
            case 0 -> disk.createDirectories(directory);
            case 1, 2 -> open.add(disk.open(file, random.nextBoolean() ? Disk.Mode.CREATE : Disk.Mode.READ));
            case 3 -> open.remove(random.nextInt(requireAny(open))).close();
            case 4 -> any(open, random).write(text("w" + random.nextInt(1000)), random.nextInt(8));
            case 5 -> {
                DiskFile any = any(open, random);
                any.sync();
                var _ = any.sendable();
                var _ = any.isCached(0, 1);
                return contents(any);
            }
            case 6, 7 -> disk.delete(file);
            case 8 -> {
                Path target = directory.resolve(any(FILES, random));
                if (!target.equals(file)) {
                    disk.rename(file, target);
                }
            }
            case 9 -> {
                if (!disk.exists(other)) {
                    disk.rename(directory, other);
                }
            }
            case 10 -> disk.delete(directory);
            case 11 -> disk.syncDirectory(directory);
            default -> {
                return disk.list(ROOT) + " " + disk.list(directory) + " " + disk.exists(file);
            }
        }
        return file;
    }

    private static int requireAny(List<?> choices) throws IOException {
        if (choices.isEmpty()) {
            throw new IOException("no file is open");
        }
        return choices.size();
    }

    private static <T> T any(List<T> choices, SplittableRandom random) throws IOException {
        return choices.get(random.nextInt(requireAny(choices)));
    }

    private static ByteBuffer text(String text) {
        return StandardCharsets.UTF_8.encode(text);
    }

    private static String contents(DiskFile file) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate((int) file.size());
        file.read(bytes, 0);
        return StandardCharsets.UTF_8.decode(bytes.flip()).toString();
    }

    @Test
    void aCrashAtAnyPointOfReplacingAnOpenFileLeavesTheOldOrTheNewContents() throws IOException {
        Path path = ROOT.resolve("checkpoint");
        boolean crashed = true;
        for (int operation = 1; crashed; operation++) {
            SimDisk below = formatted();
            Disk before = new WindowsDisk(new WindowsRulesDisk(below, violations::add));
            WholeFile.replace(before, path, text("old"));
            try (DiskFile _ = before.open(path, Disk.Mode.READ)) {
                below.crashAtOperation(below.operations() + operation);
                WholeFile.replace(before, path, text("new"));
            } catch (SimulatedCrash expected) {
                assertTrue(below.isDown());
            }
            crashed = below.isDown();
            below.crash();
            try (DiskFile file = below.open(path, Disk.Mode.READ)) {
                assertTrue(contents(file).matches(crashed ? "old|new" : "new"), "operation " + operation);
            }
        }
    }

    @Test
    void anFsyncByPathIsDurable() throws IOException {
        Path path = ROOT.resolve("segment");
        try (DiskFile file = disk.open(path, Disk.Mode.CREATE)) {
            file.write(text("records"), 0);
        }
        Fsync.byPath(disk, path);
        assertEquals(1, storage.operations(SimDisk.Operation.SYNC));
        assertThrows(NoSuchFileException.class, () -> disk.syncDirectory(ROOT.resolve("missing")));
    }

    @Test
    void readersDoNotNoticeThatTheirDirectoryIsRenamed() throws Exception {
        disk.createDirectories(ROOT.resolve("d0"));
        try (DiskFile file = disk.open(ROOT.resolve("d0/f"), Disk.Mode.CREATE)) {
            file.write(text("records"), 0);
            var renames = CompletableFuture.runAsync(() -> {
                try {
                    for (int i = 0; i < 300; i++) {
                        disk.rename(ROOT.resolve("d" + i), ROOT.resolve("d" + (i + 1)));
                    }
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            });
            do {
                assertEquals("records", contents(file));
            } while (!renames.isDone());
            renames.get(1, TimeUnit.SECONDS);
        }
    }

    @Test
    void aRenameOutlastsAVirusScannerButNotALastingRefusal() throws IOException {
        int[] refusals = {3};
        Disk scanned = new WindowsDisk(new WrappedDisk(storage) {
            @Override
            public void rename(Path from, Path to) throws IOException {
                if (refusals[0]-- > 0) {
                    throw new AccessDeniedException(from.toString());
                }
                super.rename(from, to);
            }
        });
        scanned.createDirectories(ROOT.resolve("a"));
        try (DiskFile file = scanned.open(ROOT.resolve("a/f"), Disk.Mode.CREATE)) {
            scanned.rename(ROOT.resolve("a"), ROOT.resolve("b"));
            refusals[0] = Integer.MAX_VALUE;
            assertThrows(AccessDeniedException.class, () -> scanned.rename(ROOT.resolve("b"), ROOT.resolve("c")));
            file.write(text("still open"), 0);
        }
        assertEquals(List.of(ROOT.resolve("b/f")), storage.files());
    }
}
