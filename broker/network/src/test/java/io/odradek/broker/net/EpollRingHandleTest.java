package io.odradek.broker.net;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.NioDisk;
import io.odradek.testing.SeccompFilter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Writes through a real event loop's io_uring. */
@EnabledOnOs(OS.LINUX)
final class EpollRingHandleTest {
    private static final int BLOCK = Disk.BLOCK_BYTES;

    private final Shards shards = new Shards(1);
    private final ByteBuffer block =
            ByteBuffer.allocateDirect(2 * BLOCK).alignedSlice(BLOCK).limit(BLOCK);
    private final Path path;
    private final DiskFile file;

    EpollRingHandleTest(@TempDir Path directory) throws Exception {
        path = Files.createFile(directory.resolve("journal"));
        assertTrue(onLoop(() -> true)); // The loop has its ring before the file is opened.
        file = new NioDisk().open(path, Disk.Mode.BLOCKS);
    }

    @AfterEach
    void close() throws IOException {
        shards.close();
        file.close();
    }

    private boolean onLoop(BooleanSupplier question) throws Exception {
        return CompletableFuture.supplyAsync(question::getAsBoolean, shards.shard(0)::execute)
                .get(20, TimeUnit.SECONDS);
    }

    private boolean write(long position) throws Exception {
        var result = new CompletableFuture<Boolean>();
        shards.shard(0)
                .execute(() -> file.startWrite(
                        block,
                        position,
                        durable -> result.complete(durable && shards.shard(0).inShard())));
        return result.get(20, TimeUnit.SECONDS);
    }

    @Test
    void writesCompleteOnTheLoopUntilOneFails() throws Exception {
        assumeTrue(onLoop(file::canStartWrite), "io_uring or direct I/O is not available");
        assertFalse(file.canStartWrite(), "not an event loop");
        byte[] expected = new byte[100 * BLOCK];
        for (int i = 0; i < 100; i++) { // More than the rings hold.
            block.put(7, (byte) i);
            expected[i * BLOCK + 7] = (byte) i;
            assertTrue(write((long) i * BLOCK));
        }
        assertArrayEquals(expected, Files.readAllBytes(path));
        assertFalse(write(Long.MAX_VALUE));
        assertFalse(onLoop(file::canStartWrite));
    }

    @Test
    void aLoopDoesWithoutItWhereAContainerRuntimeBlocksIt() throws Exception {
        assumeTrue(onLoop(() -> SeccompFilter.EPERM.install(SeccompFilter.IO_URING_SETUP)), "seccomp is not available");
        assertFalse(onLoop(file::canStartWrite));
        file.write(block.put(0, (byte) 5), 0);
        assertEquals(5, Files.readAllBytes(path)[0]);
    }
}
