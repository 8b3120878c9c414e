package io.odradek.it.disk;

import io.odradek.log.io.DiskFile;
import io.odradek.log.io.NioDisk;
import io.odradek.log.io.WrappedDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/**
 * The operating system's disk, with one difference: when a node starts, its log directory holds no
 * more than was synced before, files by {@link DiskFile#sync}, names by {@link #syncDirectory}. A
 * kill -9 is a power cut. The bytes that count as on the platter are copied to a store when they
 * are synced; a start throws the log directory away and makes it anew from the store.
 *
 * <p>A node takes it by {@code -Dodradek.disk=} and this class's name; the log directory and the
 * store are named by {@value #LIVE} and {@value #STORE}. Elsewhere it is the real disk.
 */
public final class PowerLossDisk extends WrappedDisk {
    /** The property that names the log directory. */
    public static final String LIVE = "it.disk.live";

    /** The property that names the folder of what was synced; on another file system, at best. */
    public static final String STORE = "it.disk.store";

    private final DurableTree tree;

    /** As the properties say. */
    public PowerLossDisk() {
        this(Path.of(property(LIVE)), Path.of(property(STORE)));
    }

    PowerLossDisk(Path live, Path store) {
        super(new NioDisk());
        try {
            this.tree = DurableTree.open(live, store);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot make " + live + " from " + store, e);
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
            // What is synced is read back, to be stored.
            DiskFile file = super.open(path, mode == Mode.BLOCKS ? Mode.READ_WRITE : mode);
            Inode.File entry = tree.file(path);
            return new PowerLossFile(file, entry, tree.durable(entry));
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
