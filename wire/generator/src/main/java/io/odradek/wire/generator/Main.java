package io.odradek.wire.generator;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Generates the protocol classes. Arguments: {@code <current kafka-clients.jar> <legacy kafka-clients.jar>
 * <kafka-group-coordinator.jar> <kafka-transaction-coordinator.jar> <kafka-share-coordinator.jar> <kafka-metadata.jar>
 * <output directory>}
 */
final class Main {
    private Main() {}

    public static void main(String[] args) throws IOException {
        Map<String, MessageSpec> specs = specs(Path.of(args[0]), Path.of(args[1]));
        addOwnApis(specs);
        SortedMap<String, String> sources = sources(specs);
        addRecords("GroupRecords", "__consumer_offsets", Path.of(args[2]), sources);
        addRecords("TransactionRecords", "__transaction_state", Path.of(args[3]), sources);
        addRecords("ShareRecords", "__share_group_state", Path.of(args[4]), sources);
        addMetadata(Path.of(args[5]), sources);
        write(Path.of(args[6]), sources);
    }

    private static void addOwnApis(Map<String, MessageSpec> specs) throws IOException {
        try (InputStream in = Main.class.getResourceAsStream("/own-apis.json")) {
            for (JsonNode json : SpecJar.JSON.readTree(in)) {
                String name = json.get("name").asString();
                json.findParents("type").forEach(field -> addVersions((ObjectNode) field));
                ((ObjectNode) json)
                        .put("type", name.endsWith("Request") ? "request" : "response")
                        .put("flexibleVersions", "0+");
                specs.put(name, SpecMerger.single(json));
            }
        }
    }

    private static void addVersions(ObjectNode field) {
        field.put("versions", field.path("versions").asString("0+"));
    }

    /** Prefixes the names, because our own metadata log has a TopicRecord too. */
    private static void addMetadata(Path jar, SortedMap<String, String> sources) throws IOException {
        Map<String, MessageSpec> records = new TreeMap<>();
        SpecJar.read(jar, "common/metadata/").forEach((spec, json) -> {
            String name = "Kraft" + spec.replaceFirst("Record$", "");
            records.put(name, SpecMerger.single(((ObjectNode) json).put("name", name)));
        });
        addSources(records, sources);
    }

    private static void addRecords(String name, String topic, Path jar, SortedMap<String, String> sources)
            throws IOException {
        Map<String, MessageSpec> records = new TreeMap<>();
        for (var spec : SpecJar.read(jar).entrySet()) {
            records.put(spec.getKey(), TaggedFieldOverlay.apply(SpecMerger.single(spec.getValue())));
        }
        addSources(records, sources);
        sources.put("io/odradek/wire/coordinator/" + name + ".java", RecordTypesEmitter.emit(name, topic, records));
    }

    static Map<String, MessageSpec> specs(Path currentJar, Path legacyJar) throws IOException {
        var current = SpecJar.read(currentJar);
        var legacy = SpecJar.read(legacyJar);
        // API key 74 under its former name; the wire format is the same, and the current specification covers it.
        legacy.keySet().removeIf(name -> name.startsWith("ListClientMetricsResources"));
        Set<String> names = new TreeSet<>(current.keySet());
        names.addAll(legacy.keySet());
        Map<String, MessageSpec> specs = new TreeMap<>();
        for (String name : names) {
            MessageSpec spec = SpecMerger.merge(current.get(name), legacy.get(name));
            if (spec != null) {
                specs.put(name, TaggedFieldOverlay.apply(spec));
            }
        }
        return specs;
    }

    private static SortedMap<String, String> sources(Map<String, MessageSpec> specs) {
        SortedMap<String, String> sources = new TreeMap<>();
        addSources(specs, sources);
        sources.put("io/odradek/wire/api/ApiKey.java", ApiKeyEmitter.apiKeys(specs));
        sources.put("io/odradek/wire/message/Messages.java", ApiKeyEmitter.messages(specs));
        return sources;
    }

    private static void addSources(Map<String, MessageSpec> specs, Map<String, String> sources) {
        specs.forEach((name, spec) -> sources.put(
                "io/odradek/wire/%s/%s.java".formatted(spec.kind().area(), name), MessageEmitter.emit(spec)));
    }

    /** Writes only changed files, so that an unchanged build recompiles nothing. */
    private static void write(Path directory, SortedMap<String, String> sources) throws IOException {
        Files.createDirectories(directory);
        try (Stream<Path> files = Files.walk(directory)) {
            files.filter(Files::isRegularFile)
                    .filter(f -> !sources.containsKey(directory.relativize(f).toString()))
                    .forEach(Main::delete);
        }
        for (Map.Entry<String, String> source : sources.entrySet()) {
            Path file = directory.resolve(source.getKey());
            if (Files.exists(file) && Files.readString(file).equals(source.getValue())) {
                continue;
            }
            Files.createDirectories(file.getParent());
            Files.writeString(file, source.getValue());
        }
    }

    private static void delete(Path file) {
        try {
            Files.delete(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
