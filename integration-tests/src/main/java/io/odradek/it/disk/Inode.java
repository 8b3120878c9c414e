package io.odradek.it.disk;

import java.util.NavigableMap;
import java.util.TreeMap;

/** A file or a directory of the simulated disk, identified by a number and independent of its names. */
sealed interface Inode {
    long id();

    /** The name of its file in the store. */
    default String storeFileName() {
        return switch (this) {
            case File _ -> "f" + id();
            case Directory _ -> "d" + id();
        };
    }

    /** A regular file. Its monitor is held during an fsync. */
    record File(long id, UnsyncedChanges unsynced) implements Inode {}

    /** A directory. Guarded by the monitor of its {@link DurableTree}. */
    record Directory(long id, NavigableMap<String, Inode> entries) implements Inode {
        Directory(long id) {
            this(id, new TreeMap<>());
        }
    }
}
