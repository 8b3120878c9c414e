package io.odradek.tools.mirror.read;

import io.odradek.tools.cli.CommandException;
import io.odradek.tools.mirror.compare.PagedLongArray;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Allocates the hash pages for one partition: the first few on the heap, the rest in a memory-mapped, unlinked
 * temporary file. Confined to one thread.
 */
final class SpillingPageAllocator implements PagedLongArray.Pages, AutoCloseable {
    private static final int PAGE_BYTES = PagedLongArray.PAGE_LONGS * Long.BYTES;
    private static final int HEAP_PAGES = 128;
    private static final int REGION_PAGES = 1024;

    private final Path directory;
    private final Arena arena = Arena.ofConfined();
    private @Nullable FileChannel file;
    private MemorySegment free = MemorySegment.NULL;
    private long allocated;

    SpillingPageAllocator(Path directory) {
        this.directory = directory;
    }

    @Override
    public LongBuffer next() {
        if (allocated++ < HEAP_PAGES) {
            return LongBuffer.allocate(PagedLongArray.PAGE_LONGS);
        }
        if (free.byteSize() == 0) {
            free = region();
        }
        MemorySegment page = free.asSlice(0, PAGE_BYTES);
        free = free.asSlice(PAGE_BYTES);
        return page.asByteBuffer().order(ByteOrder.nativeOrder()).asLongBuffer();
    }

    private MemorySegment region() {
        try {
            if (file == null) {
                file = FileChannel.open(
                        Files.createTempFile(directory, "mirror-", ".hashes"),
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE);
            }
            long from = file.position();
            long bytes = (long) REGION_PAGES * PAGE_BYTES;
            // Write zeros, so that a full disk fails here and not later as a fault on the mapped memory.
            ByteBuffer zeros = ByteBuffer.allocate(PAGE_BYTES);
            for (long written = 0; written < bytes; ) {
                written += file.write(zeros.hasRemaining() ? zeros : zeros.clear());
            }
            return file.map(FileChannel.MapMode.READ_WRITE, from, bytes, arena);
        } catch (IOException e) {
            throw new CommandException(
                    ("Failed to store record hashes in %s (%s); pass a directory with enough free space as"
                                    + " --work-dir")
                            .formatted(directory, e.getMessage()),
                    e);
        }
    }

    @Override
    public void close() {
        arena.close();
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
