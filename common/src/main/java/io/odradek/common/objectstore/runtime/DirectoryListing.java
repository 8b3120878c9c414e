package io.odradek.common.objectstore.runtime;

import io.odradek.common.objectstore.ObjectKeys;
import io.odradek.common.objectstore.ObjectStore;
import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;

/** Builds one page of a {@link DirectoryStore}'s keys. It reads only directories that can contribute to the page. */
final class DirectoryListing {
    private final Disk disk;
    private final Path root;
    private final String prefix;
    private final String startAfter;
    private final int maxKeys;
    private final List<ObjectStore.Entry> entries = new ArrayList<>();

    private DirectoryListing(Disk disk, Path root, String prefix, String startAfter, int maxKeys) {
        this.disk = disk;
        this.root = root;
        this.prefix = prefix;
        this.startAfter = startAfter;
        this.maxKeys = maxKeys;
    }

    static ObjectStore.Page page(Disk disk, Path root, String prefix, String startAfter, int maxKeys)
            throws IOException {
        var listing = new DirectoryListing(disk, root, prefix, startAfter, maxKeys);
        boolean complete = listing.visit(prefix.substring(0, prefix.lastIndexOf('/') + 1));
        return new ObjectStore.Page(List.copyOf(listing.entries), !complete);
    }

    /** Returns the names in {@code directory} that can be parts of keys. */
    static List<String> names(Disk disk, Path directory) throws IOException {
        return disk.list(directory).stream()
                .map(entry -> String.valueOf(entry.getFileName()))
                .filter(ObjectKeys::isKey)
                .toList();
    }

    /** Returns false if the page filled up before the end of {@code directory}. */
    private boolean visit(String directory) throws IOException {
        var queue = new PriorityQueue<String>();
        for (String name : names(disk, root.resolve(directory))) {
            String key = directory + name;
            if (key.startsWith(prefix) && (isAfterStart(key + "/") || startAfter.startsWith(key + "/"))) {
                queue.add(key);
            }
        }
        for (String key = queue.poll(); key != null; key = queue.poll()) {
            if (key.endsWith("/")) {
                if (!visit(key)) {
                    return false;
                }
            } else if (disk.isDirectory(root.resolve(key))) {
                // The keys below "a" sort after "a-b" and "a.b".
                queue.add(key + "/");
            } else if (isAfterStart(key)) {
                if (entries.size() == maxKeys) {
                    return false;
                }
                add(key);
            }
        }
        return true;
    }

    private boolean isAfterStart(String key) {
        return key.compareTo(startAfter) > 0;
    }

    private void add(String key) throws IOException {
        try (DiskFile file = disk.open(root.resolve(key), Disk.Mode.READ)) {
            entries.add(new ObjectStore.Entry(key, file.size()));
        } catch (NoSuchFileException e) {
            // It was deleted meanwhile.
        }
    }
}
