package io.odradek.common.objectstore.runtime;

import io.odradek.common.objectstore.BlockingStore;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.common.objectstore.ObjectStoreException;
import io.odradek.common.objectstore.ObjectStoreException.Kind;
import io.odradek.common.objectstore.StoreLocation;
import io.odradek.log.io.BlockedPathException;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores each object as a file below a root directory, which several nodes may share without locks. A PUT writes and
 * fsyncs a file in {@code .tmp}, and renames it. Thread-safe.
 *
 * <p>A root that is missing or empty, like the mount point of an unmounted file system, is misconfigured: its objects
 * are not reported as missing. Only a PUT creates it, and only if this process has never seen it in use.
 */
public final class DirectoryStore implements BlockingStore {
    private static final String TEMPORARY = ".tmp";

    /** Deleting a temporary file too early, because clocks differ, only fails its PUT. */
    private static final long ABANDONED_MS = 3_600_000;

    private static final long CLEANUP_INTERVAL_MS = 600_000;
    private static final int RENAME_ATTEMPTS = 20;

    /** The JDK copies heap buffers through a direct buffer of the same size, which each thread keeps. */
    private static final int CHUNK_BYTES = 128 << 10;

    private final Disk disk;
    private final StoreLocation.Directory location;
    private final Path root;
    private final Path temporaries;
    private final LongSupplier clockMs;
    private volatile boolean seenInUse;
    private volatile boolean rootDurable;
    private volatile long nextCleanupMs = Long.MIN_VALUE;

    public DirectoryStore(Disk disk, StoreLocation.Directory location, LongSupplier clockMs) {
        this.disk = disk;
        this.location = location;
        this.root = location.root();
        this.temporaries = root.resolve(TEMPORARY);
        this.clockMs = clockMs;
    }

    @Override
    public void put(String key, List<ByteBuffer> content) {
        Path temporary = temporaries.resolve(clockMs.getAsLong() + "-" + UUID.randomUUID());
        try {
            prepareRoot();
            deleteAbandonedFiles();
            write(temporary, content);
            Path target = root.resolve(key);
            publish(temporary, target);
            // Another node may have created an ancestor without having fsynced it yet.
            for (Path entry = target; !entry.equals(root); entry = parent(entry)) {
                disk.syncDirectory(parent(entry));
            }
        } catch (IOException e) {
            deleteIfPossible(temporary);
            throw failure("write to", e);
        } catch (ObjectStoreException e) {
            deleteIfPossible(temporary);
            throw e;
        }
    }

    private void prepareRoot() throws IOException {
        if (seenInUse) {
            requireRoot();
        }
        if (!rootDurable || !disk.isDirectory(temporaries)) {
            disk.createDirectories(temporaries);
            for (Path directory = root; directory != null; directory = directory.getParent()) {
                try {
                    disk.syncDirectory(directory);
                } catch (IOException e) {
                    // Higher directories may be unreadable or read-only, but then no node has changed them.
                    if (directory.equals(root)) {
                        throw e;
                    }
                }
            }
            seenInUse = true;
            rootDurable = true;
        }
    }

    private void write(Path path, List<ByteBuffer> content) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.CREATE)) {
            long position = 0;
            for (ByteBuffer buffer : content) {
                for (int from = buffer.position(); from < buffer.limit(); ) {
                    int length = Math.min(CHUNK_BYTES, buffer.limit() - from);
                    file.write(buffer.slice(from, length), position);
                    from += length;
                    position += length;
                }
            }
            file.sync();
        }
    }

    /** Retries, because a deletion on any node may remove the target's directories while they are empty. */
    private void publish(Path temporary, Path target) throws IOException {
        for (int attempt = 1; ; attempt++) {
            if (!disk.exists(temporary)) {
                requireRoot();
                throw new NoSuchFileException(temporary.toString());
            }
            try {
                disk.createDirectories(parent(target));
                disk.rename(temporary, target);
                return;
            } catch (NoSuchFileException | FileAlreadyExistsException e) {
                if (attempt == RENAME_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private void deleteAbandonedFiles() throws IOException {
        long nowMs = clockMs.getAsLong();
        if (nowMs < nextCleanupMs) {
            return;
        }
        nextCleanupMs = nowMs + CLEANUP_INTERVAL_MS;
        for (Path file : disk.list(temporaries)) {
            String createdMs = String.valueOf(file.getFileName()).split("-", 2)[0];
            if (createdMs.matches("[0-9]{1,18}") && nowMs - Long.parseLong(createdMs) > ABANDONED_MS) {
                deleteIfPossible(file);
            }
        }
    }

    @Override
    public ByteBuffer get(String key, long position, int length, byte @Nullable [] target) {
        return read(key, position, length, false, target);
    }

    @Override
    public ByteBuffer getAll(String key, int maxLength) {
        return read(key, 0, maxLength, true, null);
    }

    private ByteBuffer read(String key, long position, int length, boolean whole, byte @Nullable [] target) {
        Path path = root.resolve(key);
        try {
            try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
                seenInUse = true;
                long size = file.size();
                if (whole ? size > length : size < position + length) {
                    throw new ObjectStoreException(
                            Kind.CORRUPT,
                            "%s has %d bytes; expected at %s %d"
                                    .formatted(path, size, whole ? "most" : "least", position + length));
                }
                ByteBuffer bytes = target == null
                        ? ByteBuffer.allocate(whole ? (int) size : length)
                        : ByteBuffer.wrap(target).slice(0, length);
                while (bytes.position() < bytes.capacity()) {
                    bytes.limit(bytes.position() + Math.min(CHUNK_BYTES, bytes.capacity() - bytes.position()));
                    if (file.read(bytes, position + bytes.position()) < 0) {
                        throw new ObjectStoreException(Kind.CORRUPT, path + " shrank while it was read");
                    }
                }
                return bytes.flip();
            } catch (NoSuchFileException e) {
                requireRoot();
                throw new ObjectStoreException(Kind.NOT_FOUND, path + " does not exist", e);
            }
        } catch (IOException e) {
            throw failure("read from", e);
        }
    }

    @Override
    public ObjectStore.Page list(String prefix, String startAfter) {
        try {
            ObjectStore.Page page = DirectoryListing.page(disk, root, prefix, startAfter, ObjectStore.MAX_KEYS);
            requireRoot();
            return page;
        } catch (IOException e) {
            throw failure("list", e);
        }
    }

    @Override
    public List<String> listDirectories(String directory) {
        try {
            List<String> names = new ArrayList<>();
            for (String name : DirectoryListing.names(disk, root.resolve(directory))) {
                String child = directory + name + "/";
                // A crash can leave empty directories, which a bucket does not have.
                if (disk.isDirectory(root.resolve(child))
                        && !DirectoryListing.page(disk, root, child, "", 1)
                                .entries()
                                .isEmpty()) {
                    names.add(name);
                }
            }
            requireRoot();
            return List.copyOf(names);
        } catch (IOException e) {
            throw failure("list", e);
        }
    }

    @Override
    public void delete(List<String> keys) {
        try {
            requireRoot();
            // Creates .tmp, so that a root whose last object is deleted does not look like an empty mount point.
            prepareRoot();
            deleteAbandonedFiles();
            var directories = new TreeSet<Path>(Comparator.reverseOrder());
            for (String key : keys) {
                disk.delete(root.resolve(key));
                directories.add(parent(root.resolve(key)));
            }
            for (Path directory = directories.pollFirst(); directory != null; directory = directories.pollFirst()) {
                syncIfPresent(directory);
                if (!directory.equals(root) && disk.isDirectory(directory) && deleteIfPossible(directory)) {
                    directories.add(parent(directory));
                }
            }
        } catch (IOException e) {
            throw failure("delete from", e);
        }
    }

    private void syncIfPresent(Path directory) throws IOException {
        try {
            disk.syncDirectory(directory);
        } catch (NoSuchFileException e) {
            // Another deletion has removed it.
        }
    }

    /** Returns false if the deletion fails, as it does for a directory that is not empty. */
    private boolean deleteIfPossible(Path path) {
        try {
            disk.delete(path);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private void requireRoot() throws IOException {
        // A copy of a bucket has objects, but no directory for temporary files.
        if (!disk.isDirectory(temporaries) && DirectoryListing.names(disk, root).isEmpty()) {
            throw new ObjectStoreException(
                    Kind.MISCONFIGURED,
                    "The object store's directory %s is missing or empty: check %s, and that all brokers have mounted the same directory"
                            .formatted(root, location.configKey()));
        }
        seenInUse = true;
    }

    private static Path parent(Path path) {
        return Objects.requireNonNull(path.getParent());
    }

    private ObjectStoreException failure(String verb, IOException cause) {
        boolean misconfigured = cause instanceof AccessDeniedException
                || cause instanceof BlockedPathException
                || cause instanceof FileAlreadyExistsException
                || cause instanceof NotDirectoryException;
        // Without the temporary file's random name, so that a lasting failure has one message.
        String reason = cause.toString().replaceAll("/[0-9]+-[0-9a-f-]{36}", "");
        return new ObjectStoreException(
                misconfigured ? Kind.MISCONFIGURED : Kind.UNAVAILABLE,
                "Failed to %s the object store's directory %s (%s): %s"
                        .formatted(verb, root, location.configKey(), reason),
                cause);
    }

    @Override
    public void close() {}
}
