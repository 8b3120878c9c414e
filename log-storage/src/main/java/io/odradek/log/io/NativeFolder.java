package io.odradek.log.io;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;

/**
 * Where native libraries are unpacked from their jars to be loaded: the folder for temporary files,
 * which many hardened systems mount noexec or read-only, or else another. To be chosen before the
 * first of them is loaded, for each tries once in the life of a process. Stateless but for system
 * properties.
 */
public final class NativeFolder {
    /** By which Snappy, Zstandard and Netty are told; LZ4 does without its library. */
    private static final List<String> PROPERTIES =
            List.of("org.xerial.snappy.tempdir", "ZstdTempFolder", "io.netty.native.workdir");

    private static final FileAttribute<?> EXECUTABLE =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    private NativeFolder() {}

    /**
     * Leaves all as it is where temporary files can be loaded; else points the libraries to the
     * first of {@code others} where that is so, unless an operator has pointed them elsewhere.
     *
     * @return the chosen folder; empty when there is none
     */
    public static Optional<Path> choose(List<Path> others) {
        Path tempDirectory = Path.of(System.getProperty("java.io.tmpdir", "/tmp"));
        if (canLoadFrom(tempDirectory)) {
            return Optional.of(tempDirectory);
        }
        Optional<Path> chosen = others.stream().filter(NativeFolder::canLoadFrom).findFirst();
        chosen.map(directory -> directory.toAbsolutePath().toString()).ifPresent(directory -> {
            for (String property : PROPERTIES) {
                if (System.getProperty(property) == null) {
                    System.setProperty(property, directory);
                }
            }
        });
        return chosen;
    }

    /** The system calls no file executable that lies where it would not load one. */
    private static boolean canLoadFrom(Path directory) {
        Path probe = directory.resolve(
                ".odradek-%d-%d".formatted(ProcessHandle.current().pid(), System.nanoTime()));
        try {
            Files.createFile(probe, EXECUTABLE);
            try {
                return Files.isExecutable(probe);
            } finally {
                Files.delete(probe);
            }
        } catch (IOException e) {
            return false;
        }
    }
}
