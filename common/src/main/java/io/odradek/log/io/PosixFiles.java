package io.odradek.log.io;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * The file operations that only POSIX systems have. Elsewhere those that a caller relies on fail with a {@link BlockedPathException} that says
 * so, instead of the JDK's unchecked exception. Stateless.
 */
public final class PosixFiles {
    private static final int STICKY = 01000;

    /** Who may use a file, at most. The umask can narrow that. */
    public enum Access {
        OWNER("rw-------", "rwx------", 0077),
        GROUP("rw-rw----", "rwxrwx---", 0007);

        private final String file;
        private final String directory;
        private final int excluded;

        Access(String file, String directory, int excluded) {
            this.file = file;
            this.directory = directory;
            this.excluded = excluded;
        }

        /** The attributes with which to create a file; none without POSIX permissions. */
        public FileAttribute<?>[] ofFile(Path path) {
            return attributes(path, file);
        }

        public FileAttribute<?>[] ofDirectory(Path path) {
            return attributes(path, directory);
        }
    }

    private PosixFiles() {}

    private static FileAttribute<?>[] attributes(Path path, String permissions) {
        return hasPermissions(path)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    /** Removes the permissions beyond {@code access}; does nothing without POSIX permissions. */
    public static void restrict(Path path, Access access) throws IOException {
        int mode = mode(path);
        if ((mode & access.excluded) != 0) {
            Files.setAttribute(path, "unix:mode", mode & ~access.excluded);
        }
    }

    /** Whether {@code directory} is meant for all users, as {@code /tmp} is. */
    public static boolean isPublicDirectory(Path directory) throws IOException {
        return (mode(directory) & STICKY) != 0;
    }

    private static int mode(Path path) throws IOException {
        return hasView(path, "unix") ? (int) Files.getAttribute(path, "unix:mode") & 07777 : 0;
    }

    /** Whether the file system of {@code path} has POSIX permissions. */
    public static boolean hasPermissions(Path path) {
        return hasView(path, "posix");
    }

    /**
     * Creates a file that must not exist.
     *
     * @param permissions as in {@code rw-------}
     */
    public static void createFile(Path file, String permissions) throws IOException {
        require(file, "posix", "POSIX permissions");
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions)));
    }

    /** Returns the number of hard links to {@code file}. */
    public static int linkCount(Path file) throws IOException {
        require(file, "unix", "hard link counts");
        return (int) Files.getAttribute(file, "unix:nlink");
    }

    /** Returns a value that is equal for all paths on one file system. */
    public static Object device(Path path) throws IOException {
        require(path, "unix", "device numbers");
        return Files.getAttribute(path, "unix:dev");
    }

    /** Returns a value that is equal for all hard links to one file. */
    public static Object inode(Path file) throws IOException {
        require(file, "unix", "inode numbers");
        return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    }

    private static boolean hasView(Path path, String view) {
        return path.getFileSystem().supportedFileAttributeViews().contains(view);
    }

    private static void require(Path path, String view, String feature) throws BlockedPathException {
        if (!hasView(path, view)) {
            throw new BlockedPathException(
                    path, "this operation needs " + feature + ", which only Linux and macOS provide", null);
        }
    }
}
