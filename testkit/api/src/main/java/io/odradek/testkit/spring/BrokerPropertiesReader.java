package io.odradek.testkit.spring;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.springframework.core.io.ResourceLoader;

/** Reads {@link EmbeddedOdradek#brokerPropertiesLocation} and {@link EmbeddedOdradek#brokerProperties}. */
final class BrokerPropertiesReader {
    private BrokerPropertiesReader() {}

    static Map<String, String> read(
            EmbeddedOdradek annotation, UnaryOperator<String> placeholders, ResourceLoader resources) {
        Map<String, String> properties = new TreeMap<>();
        if (!annotation.brokerPropertiesLocation().isBlank()) {
            String location =
                    placeholders.apply(annotation.brokerPropertiesLocation()).strip();
            parse(readFile(location, resources))
                    .forEach((key, value) -> properties.put(key, placeholders.apply(value)));
        }
        for (String line : annotation.brokerProperties()) {
            properties.putAll(parse(placeholders.apply(line)));
        }
        return properties;
    }

    /** Properties files are in ISO 8859-1, as in Spring, unless a byte-order mark declares UTF-8. */
    private static String readFile(String location, ResourceLoader resources) {
        byte[] bytes;
        try (InputStream in = resources.getResource(location).getInputStream()) {
            bytes = in.readAllBytes();
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "Failed to read the brokerPropertiesLocation " + location + ": " + e.getMessage(), e);
        }
        String text = new String(bytes, ISO_8859_1);
        if (text.startsWith("\u00ef\u00bb\u00bf")) {
            return new String(bytes, UTF_8).substring(1);
        }
        if (text.indexOf('\0') >= 0) {
            throw new IllegalArgumentException(
                    "The brokerPropertiesLocation " + location + " is not in UTF-8: save the file as UTF-8");
        }
        return text;
    }

    private static Map<String, String> parse(String text) {
        var properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, String> parsed = new TreeMap<>();
        for (String key : properties.stringPropertyNames()) {
            parsed.put(key, properties.getProperty(key, "").strip());
        }
        return parsed;
    }
}
