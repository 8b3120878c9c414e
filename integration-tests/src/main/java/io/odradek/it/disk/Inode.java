package io.odradek.it.disk;

import java.util.NavigableMap;
import java.util.TreeMap;

/** A file or a folder, whatever its names are. */
sealed interface Inode {
    long id();

    /** Its file in the store. */
    default String storeFileName() {
        return switch (this) {
            case File _ -> "f" + id();
            case Directory _ -> "d" + id();
        };
    }

    /** Its sync holds its monitor. */
    record File(long id, UnsyncedChanges unsynced) implements Inode {}

    /** Guarded by its tree. */
    record Directory(long id, NavigableMap<String, Inode> entries) implements Inode {
        Directory(long id) {
            this(id, new TreeMap<>());
        }
    }
}
