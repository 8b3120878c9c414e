package io.odradek.log.io;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A reference-counted open file, shared by the segment that owns it, slices being sent to a socket, and flushes. The
 * last release closes it, even if the file has been deleted.
 *
 * <p>Thread-safe: the count is atomic, and a {@link DiskFile} may be read by many threads.
 */
public final class SharedFile {

    private final DiskFile file;
    private final @Nullable Path path;
    private final AtomicInteger refCount = new AtomicInteger(1);

    /** Confined to its owner. */
    private boolean cacheCheckDisabled;

    /** The caller holds the first reference. */
    public SharedFile(DiskFile file) {
        this(file, null);
    }

    public SharedFile(DiskFile file, @Nullable Path path) {
        this.file = file;
        this.path = path;
    }

    /** Where it was opened, if that is known. */
    public @Nullable Path path() {
        return path;
    }

    public DiskFile file() {
        return file;
    }

    /** See {@link DiskFile#isCached}. Only the owner may call it. */
    boolean isCached(long position, int bytes) {
        return cacheCheckDisabled || file.isCached(position, bytes);
    }

    /** Treats the file as cached from now on, because the check does not work for it. Only the owner may call it. */
    void disableCacheCheck() {
        cacheCheckDisabled = true;
    }

    /** Adds a reference. The caller must know that another reference still exists. */
    public SharedFile retain() {
        int before = refCount.getAndIncrement();
        Invariants.check(before > 0, "a closed file was retained");
        return this;
    }

    public void release() throws IOException {
        int left = refCount.decrementAndGet();
        Invariants.check(left >= 0, "a file was released too often");
        if (left == 0) {
            file.close();
        }
    }
}
