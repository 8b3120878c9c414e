package io.odradek.log.partition;

import io.odradek.log.io.BlockedPathException;
import io.odradek.log.io.DiskFullException;
import io.odradek.log.io.OpenFilesException;
import io.odradek.log.tail.AbortedChangeException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import org.jspecify.annotations.Nullable;

/** Thrown if a log operation fails because of the storage or the log's state, rather than invalid input or a bug. */
public sealed class LogException extends IOException permits CorruptLogException {

    /** The type of failure, which determines how the caller can recover. */
    public enum Category {
        /** A passing shortage, such as of file descriptors. Nothing changed; the same call may work later. */
        RETRIABLE,
        /** The disk is full, or its quota is exhausted. Nothing changed; the call works again once there is space. */
        FULL,
        /**
         * A file or directory cannot be used: its name is taken, a permission is missing, or it has the wrong type. The
         * disk is healthy, but an operator must intervene.
         */
        BLOCKED,
        /** Stored bytes are corrupt; the replica must be restored from another one. */
        CORRUPT,
        /**
         * The log was closed or deleted, or a shortage has interrupted a change to it. The disk is healthy, and
         * recovery can open the log again.
         */
        CLOSED,
        /**
         * The disk failed. Unflushed data may be lost. The directory must go offline, and only a restart with recovery
         * makes it usable again.
         */
        FAILED
    }

    private final Category category;

    public LogException(Category category, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.category = category;
    }

    public Category category() {
        return category;
    }

    /** Returns whether the same call may succeed later. */
    public boolean isTransient() {
        return isTransient(this);
    }

    /** Returns whether {@code e} is a shortage of space or of file descriptors, which may pass. */
    public static boolean isTransient(IOException e) {
        return switch (categoryOf(e)) {
            case FULL, RETRIABLE -> true;
            case BLOCKED, CORRUPT, CLOSED, FAILED -> false;
        };
    }

    /** Returns a readable description of the failure, because some JDK exceptions contain only the file name. */
    public static String reason(IOException e) {
        return switch (e) {
            case AccessDeniedException denied -> "this user has no permission for " + denied.getFile();
            case NoSuchFileException missing -> "no such file or directory: " + missing.getFile();
            case FileAlreadyExistsException taken -> taken.getFile() + " already exists";
            case DirectoryNotEmptyException full -> full.getMessage() + " is not empty";
            case NotDirectoryException file -> file.getFile() + " is not a directory";
            default -> String.valueOf(e.getMessage());
        };
    }

    /** Classifies an I/O failure. */
    public static Category categoryOf(IOException e) {
        return switch (e) {
            case LogException known -> known.category();
            case DiskFullException _ -> Category.FULL;
            case OpenFilesException _ -> Category.RETRIABLE;
            case AbortedChangeException _ -> Category.CLOSED;
            case BlockedPathException _,
                    AccessDeniedException _,
                    DirectoryNotEmptyException _,
                    FileAlreadyExistsException _,
                    NoSuchFileException _,
                    NotDirectoryException _ -> Category.BLOCKED;
            default -> Category.FAILED;
        };
    }
}
