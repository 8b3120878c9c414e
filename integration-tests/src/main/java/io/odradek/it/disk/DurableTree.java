package io.odradek.it.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the current directory tree, and keeps a store of what would survive a power failure. The store has the fsynced
 * bytes of each file under its number, and for each fsynced directory one small file, replaced atomically, with the
 * names and numbers of its entries. Thread-safe: every method is synchronized.
 */
final class DurableTree {
    private static final long ROOT = 0;

    private final Path live;
    private final Path store;
    private final Inode.Directory root = new Inode.Directory(ROOT);
    private long nextId = 1;

    private DurableTree(Path live, Path store) {
        this.live = live;
        this.store = store;
    }

    /**
     * Rebuilds the live directory from the store. Without a store, adopts the live directory as if all of it had been
     * fsynced.
     */
    static DurableTree open(Path live, Path store) throws IOException {
        var tree = new DurableTree(live, store);
        if (Files.exists(store.resolve(tree.root.storeFileName()))) {
            clear(live);
            Set<String> used = new HashSet<>();
            tree.restore(tree.root, live, used);
            tree.deleteUnreferenced(used);
        } else {
            Files.createDirectories(store);
            Files.createDirectories(live);
            tree.adopt(tree.root, live);
        }
        return tree;
    }

    private static void clear(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                if (!path.equals(directory)) {
                    Files.delete(path);
                }
            }
        }
    }

    private void restore(Inode.Directory directory, Path at, Set<String> used) throws IOException {
        used.add(directory.storeFileName());
        Path names = store.resolve(directory.storeFileName());
        if (!Files.exists(names)) {
            return; // The directory's entry in its parent was fsynced, but the directory itself never was.
        }
        for (String line : Files.readAllLines(names)) {
            int space = line.indexOf(' ');
            long id = Long.parseLong(line.substring(1, space));
            String name = line.substring(space + 1);
            nextId = Math.max(nextId, id + 1);
            Path path = at.resolve(name);
            if (line.charAt(0) == 'd') {
                var child = new Inode.Directory(id);
                Files.createDirectory(path);
                restore(child, path, used);
                directory.entries().put(name, child);
            } else {
                var file = new Inode.File(id, new UnsyncedChanges());
                used.add(file.storeFileName());
                Path bytes = store.resolve(file.storeFileName());
                if (Files.exists(bytes)) {
                    Files.copy(bytes, path);
                } else {
                    Files.createFile(path);
                }
                directory.entries().put(name, file);
            }
        }
    }

    /** Deletes the store files that no directory entry refers to. */
    private void deleteUnreferenced(Set<String> used) throws IOException {
        try (Stream<Path> all = Files.list(store)) {
            for (Path path : all.toList()) {
                if (!used.contains(String.valueOf(path.getFileName()))) {
                    Files.delete(path);
                }
            }
        }
    }

    private void adopt(Inode.Directory directory, Path at) throws IOException {
        List<Path> paths;
        try (Stream<Path> all = Files.list(at)) {
            paths = all.toList();
        }
        for (Path path : paths) {
            String name = String.valueOf(path.getFileName());
            if (Files.isDirectory(path)) {
                var child = new Inode.Directory(nextId++);
                directory.entries().put(name, child);
                adopt(child, path);
            } else {
                var file = new Inode.File(nextId++, new UnsyncedChanges());
                directory.entries().put(name, file);
                Files.copy(path, store.resolve(file.storeFileName()));
            }
        }
        store(directory);
    }

    boolean covers(Path path) {
        return path.startsWith(live);
    }

    /** The store file with the durable bytes of {@code file}. */
    Path durable(Inode.File file) {
        return store.resolve(file.storeFileName());
    }

    /** Returns the file at {@code path}, and registers it if it is new. */
    synchronized Inode.File file(Path path) {
        Inode.Directory parent = directory(parent(path));
        return parent.entries().get(name(path)) instanceof Inode.File known
                ? known
                : put(parent, name(path), new Inode.File(nextId++, new UnsyncedChanges()));
    }

    /** Returns the directory at {@code path}, and registers it and its ancestors if they are new. */
    synchronized Inode.Directory directory(Path path) {
        Inode.Directory at = root;
        for (Path part : live.relativize(path)) {
            String name = part.toString();
            if (!name.isEmpty()) {
                at = at.entries().get(name) instanceof Inode.Directory known
                        ? known
                        : put(at, name, new Inode.Directory(nextId++));
            }
        }
        return at;
    }

    private static <T extends Inode> T put(Inode.Directory parent, String name, T entry) {
        parent.entries().put(name, entry);
        return entry;
    }

    synchronized void move(Path from, Path to) {
        @Nullable Inode moved = directory(parent(from)).entries().remove(name(from));
        if (moved != null) {
            directory(parent(to)).entries().put(name(to), moved);
        }
    }

    synchronized void remove(Path path) {
        var _ = directory(parent(path)).entries().remove(name(path));
    }

    /** Makes the entries of a directory durable. */
    synchronized void syncDirectory(Path path) throws IOException {
        store(directory(path));
    }

    private void store(Inode.Directory directory) throws IOException {
        var lines = new ArrayList<String>();
        for (Map.Entry<String, Inode> inode : directory.entries().entrySet()) {
            lines.add(inode.getValue().storeFileName() + " " + inode.getKey());
        }
        Path temporary = store.resolve(directory.storeFileName() + ".new");
        Files.write(temporary, lines);
        Files.move(temporary, store.resolve(directory.storeFileName()), StandardCopyOption.ATOMIC_MOVE);
    }

    private static Path parent(Path path) {
        Path parent = path.getParent();
        if (parent == null) {
            throw new IllegalArgumentException(path + " has no parent");
        }
        return parent;
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }
}
