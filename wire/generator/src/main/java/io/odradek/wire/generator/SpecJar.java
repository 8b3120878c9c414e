package io.odradek.wire.generator;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the message specifications, JSON with comments, from a Kafka jar. */
final class SpecJar {
    static final JsonMapper JSON =
            JsonMapper.builder().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS).build();

    private static final String DIRECTORY = "common/message/";

    private SpecJar() {}

    /** All specifications by message name. */
    static SortedMap<String, JsonNode> read(Path jar) throws IOException {
        return read(jar, DIRECTORY);
    }

    static SortedMap<String, JsonNode> read(Path jar, String directory) throws IOException {
        SortedMap<String, JsonNode> specs = new TreeMap<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : (Iterable<ZipEntry>) zip.stream().map(ZipEntry.class::cast)::iterator) {
                if (!entry.getName().startsWith(directory) || !entry.getName().endsWith(".json")) {
                    continue;
                }
                try (InputStream in = zip.getInputStream(entry)) {
                    JsonNode spec = JSON.readTree(in);
                    specs.put(spec.get("name").asString(), spec);
                }
            }
        }
        if (specs.isEmpty()) {
            throw new IOException("no " + directory + "*.json in " + jar);
        }
        return specs;
    }
}
