package io.odradek.log.io;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maps each {@link Disk} operation to one call of {@link FileChannel} or {@link Files}, with the semantics of the
 * operating system. Stateless and thread-safe.
 */
final class ChannelDisk implements Disk {
    /**
     * Only on Linux is O_DSYNC known to flush the drive's cache. On macOS that takes F_FULLFSYNC, which {@link FileChannel#force} uses.
     */
    private final boolean dsyncIsDurable;

    private final PosixFiles.Access access;

    /** @param access who may use the files and directories that it creates */
    ChannelDisk(String osName, PosixFiles.Access access) {
        this.access = access;
        dsyncIsDurable = osName.equals("Linux");
        SystemErrors.load();
    }

    @Override
    public DiskFile open(Path path, Mode mode) throws IOException {
        try {
            FileChannel direct = mode == Mode.BLOCKS && dsyncIsDurable ? direct(path) : null;
            var file = new NioFile(path, direct == null ? channel(path, mode) : direct, direct != null);
            return direct != null && IoUring.isWanted() ? new IoUringFile(file, path) : file;
        } catch (FileSystemException e) {
            throw SystemErrors.classify(path, e);
        }
    }

    /**
     * Opens with O_DIRECT and O_DSYNC, so that one system call writes and fsyncs. Returns null if the file system does
     * not support that or has larger blocks.
     */
    private static @Nullable FileChannel direct(Path path) {
        try {
            // Uses reflection, because the compiler warns about this class and a trimmed runtime may lack it.
            var direct = (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("DIRECT")
                    .get(null);
            return BLOCK_BYTES % Files.getFileStore(path).getBlockSize() == 0
                    ? FileChannel.open(path, StandardOpenOption.WRITE, StandardOpenOption.DSYNC, direct)
                    : null;
        } catch (IOException | ReflectiveOperationException | UnsupportedOperationException | ArithmeticException e) {
            return null;
        }
    }

    private FileChannel channel(Path path, Mode mode) throws IOException {
        return switch (mode) {
            case READ -> FileChannel.open(path, StandardOpenOption.READ);
            case READ_WRITE, BLOCKS -> FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
            case CREATE ->
                FileChannel.open(
                        path,
                        Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE),
                        access.ofFile(path));
        };
    }

    @Override
    public boolean exists(Path path) {
        return Files.exists(path);
    }

    @Override
    public List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (NoSuchFileException missing) {
            return List.of();
        } catch (FileSystemException e) {
            throw SystemErrors.classify(directory, e);
        }
    }

    @Override
    public boolean isDirectory(Path path) {
        return Files.isDirectory(path);
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        try {
            Files.createDirectories(directory, access.ofDirectory(directory));
        } catch (FileSystemException e) {
            throw SystemErrors.classify(directory, e);
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        try {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        } catch (FileSystemException e) {
            throw SystemErrors.classify(to, e);
        }
    }

    @Override
    public void delete(Path path) throws IOException {
        try {
            Files.deleteIfExists(path);
        } catch (FileSystemException e) {
            throw SystemErrors.classify(path, e);
        }
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        } catch (FileSystemException e) {
            throw SystemErrors.classify(directory, e);
        }
    }

    @Override
    public OptionalLong writtenMs(Path file) throws IOException {
        try {
            return OptionalLong.of(Files.getLastModifiedTime(file).toMillis());
        } catch (FileSystemException e) {
            throw SystemErrors.classify(file, e);
        }
    }

    @Override
    public long usableBytes(Path path) throws IOException {
        // A FileStore parses the mount table on every call, which takes 50 times as long.
        long bytes = path.toFile().getUsableSpace();
        return bytes > 0 ? bytes : Files.getFileStore(path).getUsableSpace();
    }

    @Override
    public long totalBytes(Path path) throws IOException {
        long bytes = path.toFile().getTotalSpace();
        return bytes > 0 ? bytes : Files.getFileStore(path).getTotalSpace();
    }
}
