package io.odradek.fuzz;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The regression inputs that every build replays: one text file per parser, with one Base64 input per line. A line that
 * starts with {@code #} explains the next input.
 */
public record Corpus(Path directory) {
    public Path of(FuzzedParser parser) {
        return directory.resolve(parser + ".txt");
    }

    /** In the file's order; none when there is no file. */
    public Set<ByteString> inputs(FuzzedParser parser) throws IOException {
        Set<ByteString> inputs = new LinkedHashSet<>();
        Path file = of(parser);
        if (Files.exists(file)) {
            for (String line : Files.readAllLines(file)) {
                if (!line.startsWith("#")) {
                    inputs.add(ByteString.copyFrom(Base64.getDecoder().decode(line)));
                }
            }
        }
        return inputs;
    }

    /** Returns false if the corpus already has the input. */
    boolean add(FuzzedParser parser, ByteString input, String reason) throws IOException {
        if (inputs(parser).contains(input)) {
            return false;
        }
        String lines = "# %s%n%s%n"
                .formatted(reason.replaceAll("\\s+", " "), Base64.getEncoder().encodeToString(input.toByteArray()));
        Files.createDirectories(directory);
        Files.writeString(of(parser), lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        return true;
    }
}
