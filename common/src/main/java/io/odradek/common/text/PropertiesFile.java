package io.odradek.common.text;

import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Parses {@code .properties} files; all code uses this class for them. Stateless. */
public final class PropertiesFile {
    private PropertiesFile() {}

    /**
     * @throws IOException if the content is invalid; the message does not name the file
     */
    public static Properties parse(ByteBuffer bytes) throws IOException {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(TextFile.decode(bytes, PropertiesFile::isComment)));
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
        return properties;
    }

    /** The number of the last line that sets {@code key}, counted from 1. */
    public static Optional<Integer> lineOf(ByteBuffer bytes, String key) throws IOException {
        Pattern start = Pattern.compile("\\s*" + Pattern.quote(key) + "([\\s=:]|$)");
        List<String> lines =
                TextFile.decode(bytes, PropertiesFile::isComment).lines().toList();
        return IntStream.rangeClosed(1, lines.size())
                .filter(number -> start.matcher(lines.get(number - 1)).lookingAt())
                .boxed()
                .max(Integer::compare);
    }

    private static boolean isComment(String line) {
        String text = line.stripLeading();
        return text.startsWith("#") || text.startsWith("!");
    }
}
