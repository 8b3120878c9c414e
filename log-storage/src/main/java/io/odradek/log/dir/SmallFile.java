package io.odradek.log.dir;

import io.odradek.log.io.Disk;
import io.odradek.log.io.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads and replaces the small text files of a log directory as a whole. */
final class SmallFile {

    /** Far larger than any file that we write; a larger one is not loaded. */
    private static final int BYTES_MAX = 1 << 20;

    private SmallFile() {}

    /** The file's text, which must be UTF-8. */
    static String read(Disk disk, Path path) throws IOException {
        try {
            ByteBuffer bytes =
                    WholeFile.read(disk, path, BYTES_MAX).orElseThrow(() -> new NoSuchFileException(path.toString()));
            return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException e) {
            throw new IOException(path + " is not a text file (its bytes are not UTF-8)", e);
        }
    }

    /** See {@link WholeFile#replace}. */
    static void replace(Disk disk, Path path, String text) throws IOException {
        WholeFile.replace(disk, path, StandardCharsets.UTF_8.encode(text));
    }
}
