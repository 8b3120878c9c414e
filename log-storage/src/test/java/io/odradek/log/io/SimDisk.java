package io.odradek.log.io;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory disk that provides only the durability that POSIX guarantees. {@link #crash} loses unsynced state: any
 * physically possible subset of the unsynced sectors, sizes, creations, renames and deletions may survive. The given
 * generator chooses it, so a seed reproduces a crash. Tests can inject a full disk, EIO, flipped bits and a crash at
 * the Nth operation.
 *
 * <p>Use a {@link java.util.SplittableRandom}: the first outputs of {@link java.util.Random} are nearly the same for
 * all small seeds.
 *
 * <p>Thread-safe, with one global lock. Deterministic when used by one thread.
 */
@SuppressWarnings("ReferenceEquality") // DIRECTORY is a sentinel, compared by identity.
public final class SimDisk implements Disk {

    /** The operations that are counted and can be made to fail. */
    public enum Operation {
        OPEN,
        READ,
        WRITE,
        TRUNCATE,
        SYNC,
        LIST,
        MKDIR,
        RENAME,
        DELETE,
        SYNC_DIRECTORY
    }

    /**
     * A directory change: names that now point to a node, or (absent) to nothing.
     *
     * @param reused a name that it has freed, and that is in use again
     */
    private record NameChange(
            Path directory,
            Map<Path, @Nullable Object> names,
            @Nullable Path reused) {
        NameChange(Path directory, Map<Path, @Nullable Object> names) {
            this(directory, names, null);
        }
    }

    private static final int NAME_MAX = 255;
    private static final Path ROOT = Path.of("/");
    private static final Object DIRECTORY = "directory";

    private final RandomGenerator random;
    private final Map<Operation, Long> counts = new EnumMap<>(Operation.class);
    private final Map<Operation, Long> failNth = new EnumMap<>(Operation.class);
    private NavigableMap<Path, Object> names = new TreeMap<>();
    private NavigableMap<Path, Object> durableNames = new TreeMap<>();
    private List<NameChange> unsynced = new ArrayList<>();
    private long operations;
    private long failAt = -1;
    private long crashAt = -1;
    private long capacity = Long.MAX_VALUE;
    private boolean isQuota;
    private Predicate<Path> limited = _ -> true;
    private boolean down;
    private int generation;
    private int inodes;
    private Consumer<Path> coldReads = _ -> {};
    private final Map<Path, Integer> openFiles = new HashMap<>();

    public SimDisk(RandomGenerator random) {
        this.random = random;
    }

    // ---------------------------------------------------------------- test controls

    /** Operations so far, refused and failed ones included. */
    public synchronized long operations() {
        return operations;
    }

    /** Operations of one kind so far. */
    public synchronized long operations(Operation kind) {
        return counts.getOrDefault(kind, 0L);
    }

    /** Returns all files. Does not count as an operation. */
    public synchronized List<Path> files() {
        return names.entrySet().stream()
                .filter(entry -> entry.getValue() != DIRECTORY)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns a view of a file until its next change; empty if it is missing. Not an operation, and caches nothing. */
    public synchronized ByteBuffer peek(Path path) {
        return names.get(key(path)) instanceof SimInode inode
                ? ByteBuffer.wrap(inode.bytes(), 0, inode.size())
                : ByteBuffer.allocate(0);
    }

    /** Files opened and not closed since the last crash. */
    public synchronized int openFiles() {
        return openFiles.values().stream().mapToInt(Integer::intValue).sum();
    }

    /** Returns the open handle counts by path, for failure messages. */
    public synchronized Map<Path, Integer> openFilesByName() {
        return new TreeMap<>(openFiles);
    }

    /**
     * The operation that brings {@link #operations} to {@code n} takes effect in part or not at all
     * and throws {@link SimulatedCrash}; so does every later one, until {@link #crash}.
     */
    public synchronized void crashAtOperation(long n) {
        crashAt = n;
    }

    /** The operation that brings {@link #operations} to {@code n} fails with EIO. */
    public synchronized void failAtOperation(long n) {
        failAt = n;
    }

    /** The {@code n}th operation of this kind from now (1 is the next) fails with EIO. */
    public synchronized void failNext(Operation kind, int n) {
        failNth.put(kind, operations(kind) + n);
    }

    /** Limits the total size of all files. */
    public synchronized void capacity(long bytes) {
        capacity = bytes;
        isQuota = false;
        limited = _ -> true;
    }

    /** Takes all free space of the file system with these paths, as another program might, until the next {@link #capacity}. */
    public synchronized void fill(Predicate<Path> paths) {
        limited = paths;
        capacity = limitedBytes();
        isQuota = false;
    }

    /** Like {@link #capacity}, but {@link #usableBytes} does not show the limit. */
    public synchronized void quota(long bytes) {
        capacity(bytes);
        isQuota = true;
    }

    /** Empties the page cache, as a {@link #crash} does. */
    public synchronized void dropCaches() {
        for (Object node : names.values()) {
            if (node instanceof SimInode inode) {
                inode.dropCache();
            }
        }
    }

    /** Sets a listener for every read that misses the page cache. It runs on the reading thread. */
    public synchronized void onColdRead(Consumer<Path> listener) {
        coldReads = listener;
    }

    void notifyColdRead(Path file) {
        coldReads.accept(file);
    }

    /** Flips one bit of a file, both in durable storage and in the page cache. */
    public synchronized void flipBit(Path path, long bit) throws IOException {
        file(path).flipBit(bit);
    }

    /** Simulates a power loss and restart: all open files become invalid, and unsynced changes may be lost. */
    public synchronized void crash() {
        for (NameChange change : unsynced) {
            if (random.nextBoolean()) {
                apply(durableNames, change);
            }
        }
        unsynced = new ArrayList<>();
        TreeMap<Path, Object> reachable = new TreeMap<>();
        for (Map.Entry<Path, Object> entry : durableNames.entrySet()) {
            Path parent = entry.getKey().getParent();
            if (isRoot(parent) || reachable.get(parent) == DIRECTORY) {
                reachable.put(entry.getKey(), entry.getValue());
            }
        }
        durableNames = reachable;
        names = new TreeMap<>(reachable);
        Set<SimInode> settled = new HashSet<>();
        for (Object node : names.values()) {
            if (node instanceof SimInode inode && settled.add(inode)) {
                inode.crash(random);
            }
        }
        dropCaches();
        generation++;
        openFiles.clear();
        down = false;
        crashAt = -1;
        failAt = -1;
        failNth.clear();
    }

    /** Makes the next {@link #crash} lose every write that is unsynced now, instead of a random subset. */
    public synchronized void forgetUnsyncedWrites() {
        for (Object node : names.values()) {
            if (node instanceof SimInode inode) {
                inode.forgetUnsynced();
            }
        }
    }

    /** Simulates kill -9 of the process: files are closed, but no data is lost. */
    public synchronized void kill() {
        if (down) {
            crash();
            return;
        }
        closeAll();
        crashAt = -1;
        failAt = -1;
        failNth.clear();
    }

    /** Like {@link #kill}, but the planned faults remain. */
    public synchronized void closeAll() {
        generation++;
        openFiles.clear();
    }

    /**
     * Returns a snapshot of this disk. Unsynced changes are unsynced in the copy too, and may be lost when it crashes.
     */
    public synchronized SimDisk copy(RandomGenerator of) {
        SimDisk copy = new SimDisk(of);
        copy.inodes = this.inodes;
        Map<SimInode, SimInode> copies = new HashMap<>();
        copy.names = copied(names, copies);
        copy.durableNames = copied(durableNames, copies);
        for (NameChange change : unsynced) {
            copy.unsynced.add(new NameChange(change.directory, copied(change.names, copies), change.reused));
        }
        return copy;
    }

    private static NavigableMap<Path, @Nullable Object> copied(
            Map<Path, @Nullable Object> names, Map<SimInode, SimInode> inodes) {
        TreeMap<Path, @Nullable Object> copies = new TreeMap<>();
        names.forEach((path, node) -> copies.put(
                path, node instanceof SimInode inode ? inodes.computeIfAbsent(inode, SimInode::copy) : node));
        return copies;
    }

    /** An unmounted directory with all its contents. */
    public static final class Shelved {
        private final Path directory;
        private final Map<Path, Object> names;

        private Shelved(Path directory, Map<Path, Object> names) {
            this.directory = directory;
            this.names = names;
        }
    }

    /** Unmounts a directory, syncing its contents first. The disk must not be in use meanwhile. */
    public synchronized Shelved takeOut(Path directory) {
        Path key = key(directory);
        Map<Path, Object> taken = new TreeMap<>();
        names.forEach((path, node) -> {
            if (path.startsWith(key)) {
                taken.put(path, node);
            }
        });
        for (Object node : taken.values()) {
            if (node instanceof SimInode inode) {
                inode.unmount();
            }
        }
        names.keySet().removeAll(taken.keySet());
        durableNames.keySet().removeIf(path -> path.startsWith(key));
        unsynced.forEach(change -> change.names.keySet().removeIf(path -> path.startsWith(key)));
        return new Shelved(key, taken);
    }

    /** Mounts a directory at its original path, on this or another disk, replacing what is there. */
    public synchronized void putBack(Shelved shelved) {
        var _ = takeOut(shelved.directory);
        names.putAll(shelved.names);
        durableNames.putAll(shelved.names);
    }

    /** Whether a crash at an operation has happened and {@link #crash} has not yet been called. */
    public synchronized boolean isDown() {
        return down;
    }

    // ---------------------------------------------------------------- Disk

    @Override
    public synchronized DiskFile open(Path path, Mode mode) throws IOException {
        begin(Operation.OPEN, path);
        Path key = key(path);
        Object node = names.get(key);
        if (node == DIRECTORY) {
            throw new IOException(path + " is a directory");
        }
        if (node == null) {
            if (mode != Mode.CREATE) {
                throw new NoSuchFileException(path.toString());
            }
            requireDirectory(key.getParent());
            requireShort(key);
            node = new SimInode(inodes++);
            change(parent(key), key, node);
        }
        crashIfDown(path);
        openFiles.merge(path, 1, Integer::sum);
        return new SimFile(this, path, (SimInode) node, mode != Mode.READ, generation);
    }

    @Override
    public synchronized boolean exists(Path path) throws IOException {
        begin(Operation.LIST, path);
        crashIfDown(path);
        return isRoot(key(path)) || names.containsKey(key(path));
    }

    @Override
    public synchronized List<Path> list(Path directory) throws IOException {
        begin(Operation.LIST, directory);
        crashIfDown(directory);
        Path key = key(directory);
        if (names.get(key) instanceof SimInode) {
            throw new NotDirectoryException(directory.toString());
        }
        List<Path> found = new ArrayList<>();
        for (Path path : below(key)) {
            if (path.getNameCount() == key.getNameCount() + 1) {
                found.add(directory.resolve(path.getFileName()));
            }
        }
        return found;
    }

    /** All descendants of a directory. Paths sort by their bytes, and '0' follows '/'. */
    private Set<Path> below(Path key) {
        return isRoot(key)
                ? names.keySet()
                : names.subMap(key.resolve("\u0001"), Path.of(key + "0")).keySet();
    }

    @Override
    public synchronized boolean isDirectory(Path path) throws IOException {
        begin(Operation.LIST, path);
        crashIfDown(path);
        return isRoot(key(path)) || names.get(key(path)) == DIRECTORY;
    }

    /** Enforces the name length limit of real file systems. */
    private static void requireShort(Path path) throws IOException {
        if (path.getFileName().toString().length() > NAME_MAX) {
            throw new BlockedPathException(path, "File name too long", null);
        }
    }

    @Override
    public synchronized void createDirectories(Path directory) throws IOException {
        begin(Operation.MKDIR, directory);
        List<Path> missing = new ArrayList<>();
        for (Path p = key(directory); !isRoot(p) && names.get(p) != DIRECTORY; p = parent(p)) {
            if (names.get(p) instanceof SimInode) {
                throw new IOException(p + " is a file");
            }
            missing.addFirst(p);
        }
        for (Path p : missing) {
            requireShort(p);
            reuse(p);
            change(parent(p), p, DIRECTORY);
        }
        crashIfDown(directory);
    }

    @Override
    public synchronized void rename(Path from, Path to) throws IOException {
        begin(Operation.RENAME, from);
        Path source = key(from);
        Path target = key(to);
        Object node = names.get(source);
        if (node == null) {
            throw new NoSuchFileException(from.toString());
        }
        requireDirectory(target.getParent());
        requireShort(target);
        Map<Path, @Nullable Object> moved = new HashMap<>();
        moved.put(source, null);
        moved.put(target, node);
        if (node == DIRECTORY) {
            // Its entries move with it, so a later directory of the same name must not inherit its pending changes.
            unsynced.removeIf(change -> change.directory.startsWith(source));
            removeDurableEntries(source, moved);
            for (Map.Entry<Path, Object> entry : names.entrySet()) {
                Path path = entry.getKey();
                if (path.startsWith(source) && !path.equals(source)) {
                    moved.put(path, null);
                    moved.put(target.resolve(source.relativize(path)), entry.getValue());
                }
            }
        }
        reuse(target);
        change(new NameChange(parent(target), moved));
        crashIfDown(from);
    }

    @Override
    public synchronized void delete(Path path) throws IOException {
        begin(Operation.DELETE, path);
        Path key = key(path);
        Object node = names.get(key);
        if (node != null) {
            if (node == DIRECTORY && !below(key).isEmpty()) {
                throw new DirectoryNotEmptyException(path.toString());
            }
            Map<Path, @Nullable Object> removed = new HashMap<>();
            removed.put(key, null);
            if (node == DIRECTORY) {
                removeDurableEntries(key, removed);
            }
            change(new NameChange(parent(key), removed));
        }
        crashIfDown(path);
    }

    /**
     * Entries belong to a directory, not to its path: a file whose deletion was never fsynced must not reappear in a
     * later directory of the same name.
     */
    private void removeDurableEntries(Path directory, Map<Path, @Nullable Object> change) {
        durableNames
                .subMap(directory.resolve("\u0001"), Path.of(directory + "0"))
                .keySet()
                .forEach(path -> change.put(path, null));
    }

    @Override
    public synchronized void syncDirectory(Path directory) throws IOException {
        begin(Operation.SYNC_DIRECTORY, directory);
        crashIfDown(directory);
        Path key = key(directory);
        requireDirectory(key);
        // A path caches its hash, and most unsynced changes belong to other directories.
        int hash = key.hashCode();
        @Nullable NameChange successor = unsyncedSuccessor(key);
        unsynced.removeIf(change -> {
            boolean own = change.directory.hashCode() == hash && change.directory.equals(key);
            boolean synced = own
                    || (change.reused != null
                            && (key.startsWith(change.reused) || key.equals(change.reused.getParent())));
            if (own && successor != null) {
                successor.names.putAll(change.names);
            } else if (synced) {
                apply(durableNames, change);
            }
            return synced;
        });
    }

    /**
     * The creation of this directory, if an earlier one of its name has left the same parent, and neither change is
     * durable. Its synced entries become durable with that creation; until then the path may still be the earlier one's.
     */
    private @Nullable NameChange unsyncedSuccessor(Path directory) {
        boolean freed = false;
        @Nullable NameChange creation = null;
        for (NameChange change : unsynced) {
            if (change.names.containsKey(directory) && change.directory.equals(parent(directory))) {
                freed |= change.names.get(directory) == null;
                creation = freed && change.names.get(directory) == DIRECTORY ? change : null;
            }
        }
        return creation;
    }

    @Override
    public synchronized long usableBytes(Path path) throws IOException {
        begin(Operation.LIST, path);
        crashIfDown(path);
        return capacity == Long.MAX_VALUE || isQuota || !limited.test(path)
                ? 1L << 40
                : Math.max(0, capacity - limitedBytes());
    }

    // ---------------------------------------------------------------- for SimFile

    /**
     * Counts an operation and applies the faults. Returns with {@link #down} set to crash in it.
     */
    void begin(Operation kind, Path path) throws IOException {
        if (down) {
            throw new SimulatedCrash("the disk is down: " + kind + " " + path);
        }
        operations++;
        long count = counts.merge(kind, 1L, Long::sum);
        if (operations == crashAt) {
            down = true;
        } else if (operations == failAt || count == failNth.getOrDefault(kind, -1L)) {
            throw new IOException(
                    "Input/output error (EIO), simulated: " + kind + " " + path + " at operation " + operations);
        }
    }

    void crashIfDown(Path path) {
        if (down) {
            throw new SimulatedCrash("crashed at operation " + operations + ": " + path);
        }
    }

    RandomGenerator random() {
        return random;
    }

    int generation() {
        return generation;
    }

    void closed(Path path) {
        openFiles.computeIfPresent(path, (_, times) -> times == 1 ? null : times - 1);
    }

    /**
     * Returns the free space that would remain if {@code inode} grew to {@code newSize}; negative if it does not fit.
     */
    long freeBytes(Path path, SimInode inode, long newSize) {
        return capacity == Long.MAX_VALUE || !limited.test(path)
                ? Long.MAX_VALUE
                : capacity - limitedBytes() - Math.max(0, newSize - inode.size());
    }

    /** Returns the total size of all files. */
    public synchronized long usedBytes() {
        return sizeOf(_ -> true);
    }

    private long limitedBytes() {
        return sizeOf(limited);
    }

    private long sizeOf(Predicate<Path> paths) {
        long used = 0;
        for (Map.Entry<Path, Object> entry : names.entrySet()) {
            used += entry.getValue() instanceof SimInode inode && paths.test(entry.getKey()) ? inode.size() : 0;
        }
        return used;
    }

    // ---------------------------------------------------------------- names

    private void change(Path directory, Path path, @Nullable Object node) {
        Map<Path, @Nullable Object> one = new HashMap<>();
        one.put(path, node);
        change(new NameChange(directory, one));
    }

    /** A name cannot be durable before the rename into another directory that has freed it. */
    private void reuse(Path name) {
        unsynced.replaceAll(change -> change.names.containsKey(name)
                        && change.names.get(name) == null
                        && !change.directory.equals(parent(name))
                ? new NameChange(change.directory, change.names, name)
                : change);
    }

    private void change(NameChange change) {
        unsynced.add(change);
        apply(names, change);
    }

    private static void apply(Map<Path, Object> target, NameChange change) {
        for (Map.Entry<Path, @Nullable Object> entry : change.names.entrySet()) {
            Object node = entry.getValue();
            if (node == null) {
                target.remove(entry.getKey());
            }
        }
        for (Map.Entry<Path, @Nullable Object> entry : change.names.entrySet()) {
            Object node = entry.getValue();
            if (node != null) {
                target.put(entry.getKey(), node);
            }
        }
    }

    private SimInode file(Path path) throws IOException {
        if (names.get(key(path)) instanceof SimInode inode) {
            return inode;
        }
        throw new NoSuchFileException(path.toString());
    }

    private void requireDirectory(@Nullable Path path) throws IOException {
        if (!isRoot(path) && names.get(path) != DIRECTORY) {
            throw new NoSuchFileException(String.valueOf(path));
        }
    }

    private static boolean isRoot(@Nullable Path path) {
        return path == null || path.getNameCount() == 0;
    }

    private static Path parent(Path path) {
        Path parent = path.getParent();
        return parent == null ? ROOT : parent;
    }

    private static Path key(Path path) {
        return ROOT.resolve(path).normalize();
    }
}
