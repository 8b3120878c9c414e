package io.odradek.tools.cli;

import io.odradek.common.text.TextFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a text file named on the command line. */
public final class TextArgument {
    private TextArgument() {}

    public static String read(Path file) {
        try {
            return TextFile.decode(ByteBuffer.wrap(Files.readAllBytes(file)));
        } catch (FileSystemException e) {
            throw new CommandException("Unable to read file " + file, e);
        } catch (IOException e) {
            throw new CommandException("Unable to read file %s: %s".formatted(file, e.getMessage()), e);
        }
    }
}
