package io.odradek.common.text;

import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Parses {@code .properties} files; all code uses this class for them. Comments may be in any encoding. Stateless. */
public final class PropertiesFile {
    private PropertiesFile() {}

    /**
     * @throws IOException if the content is invalid; the message does not name the file
     */
    public static Properties parse(ByteBuffer bytes) throws IOException {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(TextFile.decodeLeniently(bytes)));
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
        for (String key : new TreeSet<>(properties.stringPropertyNames())) {
            if ((key + properties.getProperty(key)).indexOf(TextFile.INVALID) >= 0) {
                throw TextFile.notUtf8("the setting " + key);
            }
        }
        return properties;
    }

    /** The number of the last line that sets {@code key}, counted from 1. */
    public static Optional<Integer> lineOf(ByteBuffer bytes, String key) throws IOException {
        Pattern start = Pattern.compile("\\s*" + Pattern.quote(key) + "([\\s=:]|$)");
        List<String> lines = TextFile.decodeLeniently(bytes).lines().toList();
        return IntStream.rangeClosed(1, lines.size())
                .filter(number -> start.matcher(lines.get(number - 1)).lookingAt())
                .boxed()
                .max(Integer::compare);
    }
}
