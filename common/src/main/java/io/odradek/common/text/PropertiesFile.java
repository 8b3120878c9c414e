package io.odradek.common.text;

import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.util.Properties;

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

    private static boolean isComment(String line) {
        String text = line.stripLeading();
        return text.startsWith("#") || text.startsWith("!");
    }
}
