package io.odradek.fuzz;

import io.odradek.log.io.Disk;
import io.odradek.log.io.DiskFile;
import io.odradek.log.io.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** In-memory disks for fuzzing parsers that read files. */
public final class FuzzDisks {
    public static final Path DIRECTORY = Path.of("/fuzz-0");

    private FuzzDisks() {}

    public static SimDisk empty() throws IOException {
        SimDisk disk = new SimDisk(new SplittableRandom(1));
        disk.createDirectories(DIRECTORY);
        return disk;
    }

    /** A disk with one file in {@link #DIRECTORY}. */
    public static SimDisk with(String name, byte[] content) throws IOException {
        SimDisk disk = empty();
        write(disk, DIRECTORY.resolve(name), content);
        return disk;
    }

    public static byte[] read(Disk disk, String name) throws IOException {
        return read(disk, DIRECTORY.resolve(name));
    }

    private static byte[] read(Disk disk, Path path) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            ByteBuffer content = ByteBuffer.allocate((int) file.size());
            while (content.hasRemaining() && file.read(content, content.position()) >= 0) {
                // Reads to the end.
            }
            return content.array();
        }
    }

    private static void write(Disk disk, Path path, byte[] content) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.CREATE)) {
            file.truncate(0);
            file.write(ByteBuffer.wrap(content), 0);
        }
    }

    /** One input for {@link #withReplacedFile} per file of the directory: the file's index, then its content. */
    public static List<byte[]> files(Disk disk) throws IOException {
        List<byte[]> inputs = new ArrayList<>();
        List<Path> files = disk.list(DIRECTORY);
        for (int i = 0; i < files.size(); i++) {
            byte[] content = read(disk, files.get(i));
            inputs.add(ByteBuffer.allocate(1 + content.length)
                    .put((byte) i)
                    .put(content)
                    .array());
        }
        return inputs;
    }

    /** Recomputes the checksum of a mutated file. */
    public interface ChecksumFixer {
        void fix(String name, ByteBuffer content);
    }

    /** A copy of {@code disk} in which the file that the input selects has the input's content. */
    public static SimDisk withReplacedFile(SimDisk disk, byte[] input, ChecksumFixer checksumFixer) throws IOException {
        SimDisk copy = disk.copy(new SplittableRandom(1));
        if (input.length > 0) {
            List<Path> files = disk.list(DIRECTORY);
            Path file = files.get((input[0] & 0x3f) % files.size());
            ByteBuffer content = ByteBuffer.wrap(input, 1, input.length - 1).slice();
            checksumFixer.fix(String.valueOf(file.getFileName()), content);
            write(copy, file, FuzzInputs.of(content));
        }
        return copy;
    }
}
