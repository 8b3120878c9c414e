package io.odradek.it.disk;

import io.odradek.log.io.DiskFile;
import io.odradek.log.io.NioDisk;
import io.odradek.log.io.WrappedDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * Wraps the real disk so that a kill -9 acts like a power failure. When a node starts, its log directory contains only
 * what was fsynced before: file content by {@link DiskFile#sync}, and directory entries by {@link #syncDirectory}. Each
 * fsync copies the durable bytes to a store; at startup the log directory is deleted and rebuilt from the store.
 *
 * <p>Enable it on a node with {@code -Dodradek.disk=} and this class's name. The properties {@value #LIVE} and
 * {@value #STORE} name the log directory and the store. Other paths go directly to the real disk.
 */
public final class PowerLossDisk extends WrappedDisk {
    /** The property that names the log directory. */
    public static final String LIVE = "it.disk.live";

    /** The property that names the directory of fsynced data, preferably on another file system. */
    public static final String STORE = "it.disk.store";

    private final DurableTree tree;

    /** Takes the log directory and the store from the system properties. */
    public PowerLossDisk() {
        this(Path.of(property(LIVE)), Path.of(property(STORE)));
    }

    PowerLossDisk(Path live, Path store) {
        super(new NioDisk());
        try {
            this.tree = DurableTree.open(live, store);
        } catch (IOException e) {
            throw new UncheckedIOException("failed to rebuild " + live + " from " + store, e);
        }
    }

    private static String property(String key) {
        String value = System.getProperty(key);
        if (value == null) {
            throw new IllegalStateException("-D" + key + " is missing");
        }
        return value;
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        if (!tree.covers(path)) {
            return super.open(path, mode);
        }
        synchronized (tree) {
            DiskFile file = super.open(path, mode);
            Inode.File entry = tree.file(path);
            return mode == Mode.BLOCKS
                    ? new PowerLossBlockFile(file, tree.durable(entry))
                    : new PowerLossFile(file, entry, tree.durable(entry));
        }
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        super.createDirectories(directory);
        if (tree.covers(directory)) {
            var _ = tree.directory(directory);
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        synchronized (tree) {
            super.rename(from, to);
            if (tree.covers(from)) {
                tree.move(from, to);
            }
        }
    }

    @Override
    public void delete(Path path) throws IOException {
        synchronized (tree) {
            super.delete(path);
            if (tree.covers(path)) {
                tree.remove(path);
            }
        }
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        super.syncDirectory(directory);
        if (tree.covers(directory)) {
            tree.syncDirectory(directory);
        }
    }
}
