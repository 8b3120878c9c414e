package io.odradek.log.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreConfig;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.ObjectStoreException.Kind;
import io.odradek.common.objectstore.StoreLocation;
import io.odradek.common.objectstore.runtime.DirectoryStore;
import io.odradek.common.objectstore.runtime.ObjectStores;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init") // JUnit sets the directory.
final class DirectoryStoreTest extends ObjectStoreConformance {
    private static final StoreLocation.Directory SIMULATED =
            new StoreLocation.Directory(Path.of("/mnt/store"), false, "url");

    @TempDir
    Path directory;

    @Override
    protected ObjectStore open() {
        return ObjectStores.open(Map.of("remote.log.storage.url", directory + "/store"));
    }

    @Test
    void aPutIsAtomicAtEveryCrashAndDurableOnceItReturns() {
        for (int seed = 0; seed < 10; seed++) {
            boolean returned = false;
            for (int operation = 1; !returned; operation++) {
                var disk = new SimDisk(new SplittableRandom(seed * 1000L + operation));
                disk.crashAtOperation(operation);
                try {
                    new DirectoryStore(disk, SIMULATED, () -> 0).put("a/b/c", text("x".repeat(5000)));
                    returned = true;
                } catch (ObjectStoreException | SimulatedCrash e) {
                    // The crash interrupted the PUT.
                }
                disk.crashAtOperation(Integer.MAX_VALUE);
                disk.crash();

                var store = new DirectoryStore(disk, SIMULATED, () -> 7_200_000);
                store.put("other", text("y"));
                boolean present = !store.list("a/", "").entries().isEmpty();
                assertTrue(present || !returned, "seed " + seed);
                if (present) {
                    assertEquals(text("x".repeat(5000)).getFirst(), store.getAll("a/b/c", 5000));
                }
                assertEquals(present ? List.of("a") : List.of(), store.listDirectories(""));
                assertEquals(present ? 2 : 1, disk.files().size(), disk.files()::toString);
            }
        }
    }

    @Test
    void anotherNodesRecentTemporaryFileIsKept() throws IOException {
        Path temporaries = Files.createDirectories(directory.resolve("store/.tmp"));
        Path recent = Files.createFile(temporaries.resolve(System.currentTimeMillis() + "-a"));
        Path abandoned = Files.createFile(temporaries.resolve("1000-b"));
        try (ObjectStore store = open()) {
            store.put("a", text("a")).join();
        }
        assertTrue(Files.exists(recent));
        assertFalse(Files.exists(abandoned));
    }

    @Test
    void aMissingOrUnmountedRootIsMisconfiguredAndNotCreatedAgain() throws IOException {
        Path root = directory.resolve("store");
        try (ObjectStore store = open();
                ObjectStore restarted = open()) {
            store.put("a/b", text("b")).join();
            Files.move(root, directory.resolve("unmounted"));
            for (boolean mountPoint : List.of(false, true)) {
                if (mountPoint) {
                    Files.createDirectory(root);
                }
                assertFails(Kind.MISCONFIGURED, store.put("a/c", text("c")));
                for (ObjectStore each : List.of(store, restarted)) {
                    String message = assertFails(Kind.MISCONFIGURED, each.getAll("a/b", 1))
                            .toString();
                    assertTrue(message.contains("remote.log.storage.url"), message);
                    assertFails(Kind.MISCONFIGURED, each.list("", ""));
                    assertFails(Kind.MISCONFIGURED, each.listDirectories(""));
                    assertFails(Kind.MISCONFIGURED, each.delete(List.of("a/b")));
                }
                assertEquals(mountPoint, Files.exists(root));
            }
            Files.delete(root);
            Files.move(directory.resolve("unmounted"), root);
            assertEquals(text("b").getFirst(), store.getAll("a/b", 1).join());
        }
    }

    @Test
    void putsSurviveAnotherNodesRemovalOfEmptyDirectories() throws IOException {
        try (ObjectStore one = open();
                ObjectStore other = open()) {
            List<CompletableFuture<Void>> chains = new ArrayList<>();
            for (ObjectStore store : List.of(one, other)) {
                CompletableFuture<Void> chain = CompletableFuture.completedFuture(null);
                for (int i = 0; i < 50; i++) {
                    String key = "a/b/c/" + chains.size() + "-" + i;
                    chain = chain.thenCompose(_ -> store.put(key, text(key)))
                            .thenCompose(_ -> store.delete(List.of(key)));
                }
                chains.add(chain);
            }
            chains.forEach(CompletableFuture::join);
        }
        assertEquals(List.of(directory.resolve("store/.tmp")), new NioDisk().list(directory.resolve("store")));
    }

    @Test
    void aPageReadsOnlyTheDirectoriesThatContributeToIt() {
        var disk = new SimDisk(new SplittableRandom(1));
        var store = new DirectoryStore(disk, SIMULATED, () -> 0);
        IntStream.range(100, 200).forEach(i -> store.put("t/" + i + "/object", text("x")));
        long before = disk.operations(SimDisk.Operation.LIST);

        assertEquals(2, store.list("", "t/197/object").entries().size());
        assertTrue(disk.operations(SimDisk.Operation.LIST) - before < 20);
    }

    @Test
    void hungWritesTimeOutAndDoNotBlockReads() {
        var release = new CompletableFuture<Void>();
        var config = new ObjectStoreConfig(Map.of(
                "remote.log.storage.url", directory + "/store", "remote.log.storage.request.timeout.ms", "2500"));
        // In memory, because a real fsync may take longer than the timeout.
        var files = new SimDisk(new SplittableRandom(1));
        Disk hung = new WrappedDisk(files) {
            @Override
            public void rename(Path from, Path to) {
                release.join();
            }
        };
        try (ObjectStore healthy = ObjectStores.open(config, files);
                ObjectStore store = ObjectStores.open(config, hung)) {
            healthy.put("a", text("a")).join();
            List<CompletableFuture<Void>> puts = IntStream.range(0, 2 * ObjectStoreConfig.CONCURRENT_WRITES)
                    .mapToObj(i -> store.put("b" + i, text("b")))
                    .toList();

            puts.forEach(put -> assertFails(Kind.UNAVAILABLE, put));
            assertEquals(text("a").getFirst(), store.getAll("a", 1).join());
            store.delete(List.of("a")).join();
        } finally {
            release.complete(null);
        }
    }

    @Test
    void aHungWriteKeepsNoMemoryAfterItsTimeoutAndStoresNothingLater() throws InterruptedException {
        var entered = new CompletableFuture<Void>();
        var release = new CompletableFuture<Void>();
        var ended = new CompletableFuture<Void>();
        var config = new ObjectStoreConfig(Map.of(
                "remote.log.storage.url", directory + "/store", "remote.log.storage.request.timeout.ms", "1000"));
        Disk hung = new WrappedDisk(new NioDisk()) {
            @Override
            public void syncDirectory(Path path) {
                entered.complete(null);
                release.join();
            }

            @Override
            public void delete(Path path) throws IOException {
                super.delete(path);
                ended.complete(null);
            }
        };
        try (ObjectStore store = ObjectStores.open(config, hung)) {
            byte[] bytes = new byte[1 << 20];
            var content = new WeakReference<>(bytes);
            CompletableFuture<Void> put = store.put("a", List.of(ByteBuffer.wrap(bytes)));
            bytes = null;
            entered.orTimeout(30, TimeUnit.SECONDS).join();
            assertFails(Kind.UNAVAILABLE, put);
            for (int i = 0; i < 100 && !content.refersTo(null); i++) {
                System.gc();
                Thread.sleep(10);
            }
            assertTrue(content.refersTo(null));

            release.complete(null);
            ended.orTimeout(30, TimeUnit.SECONDS).join();
            assertFalse(Files.exists(directory.resolve("store/a")));
        } finally {
            release.complete(null);
        }
    }

    @Test
    void aKeyCannotLeaveTheRoot() throws IOException {
        Path outside = Files.writeString(directory.resolve("outside"), "x");
        try (ObjectStore store = open()) {
            store.put("a", text("a")).join();
            for (String key : List.of("../outside", outside.toString(), ".tmp/x", "a//b", "")) {
                assertFails(Kind.CORRUPT, store.getAll(key, 1));
                assertFails(Kind.CORRUPT, store.put(key, text("y")));
                assertFails(Kind.CORRUPT, store.delete(List.of(key)));
            }
        }
        assertEquals("x", Files.readString(outside));
    }

    @Test
    void aFullDiskIsUnavailableAndLeavesNoFile() {
        var disk = new SimDisk(new SplittableRandom(1));
        var store = new DirectoryStore(disk, SIMULATED, () -> 0);
        disk.capacity(100);
        var failure = assertThrows(ObjectStoreException.class, () -> store.put("a", text("x".repeat(5000))));
        assertEquals(Kind.UNAVAILABLE, failure.kind());
        assertEquals(List.of(), disk.files());
    }
}
