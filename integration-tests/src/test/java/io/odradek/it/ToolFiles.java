package io.odradek.it;

import io.odradek.log.batch.BatchBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes the input files that {@code tool-situations.txt} refers to. */
final class ToolFiles {
    private ToolFiles() {}

    /**
     * @param suffix the suffix of this side's topic names
     */
    static void write(Path directory, String suffix) throws IOException {
        String wool = "wool" + suffix;
        String silk = "silk" + suffix;
        String nobody = "nobody" + suffix;
        Map<String, String> files = new TreeMap<>();
        files.put("add.properties", "retention.ms=2000\nmin.insync.replicas=2\n");
        files.put("elect.json", plan(partitionJson(wool, 0), partitionJson(wool, 1)));
        files.put("twice.json", plan(partitionJson(wool, 0), partitionJson(wool, 0)));
        files.put("empty.json", plan());
        files.put("broken.json", "{\"partitions\": [");
        files.put("topics.json", topic(silk));
        files.put("notopics.json", topic(nobody));
        files.put("move.json", plan(partitionJson(silk, 0, 2, 3), partitionJson(silk, 1, 3, 1)));
        files.put("back.json", plan(partitionJson(silk, 0, 1, 2), partitionJson(silk, 1, 2, 3)));
        files.put("unknown-broker.json", plan(partitionJson(wool, 0, 1, 2, 9)));
        files.put("unknown-topic.json", plan(partitionJson(nobody, 0, 1, 2)));
        files.put("unknown-partition.json", plan(partitionJson(wool, 99, 1, 2)));
        files.put("double-replica.json", plan(partitionJson(wool, 0, 1, 1, 2)));
        files.put("double-partition.json", plan(partitionJson(wool, 0, 1, 2, 3), partitionJson(wool, 0, 3, 2, 1)));
        files.put("no-replicas.json", plan("{\"topic\":\"" + wool + "\",\"partition\":0,\"replicas\":[]}"));
        files.put("dirs.json", plan(partitionJson(wool, 0, 1, 2).replace("\"any\",", "")));
        files.put("fewer.json", plan(partitionJson(wool, 0, 1, 2)));
        files.put("version9.json", plan(partitionJson(wool, 0, 1, 2)).replace("\"version\":1", "\"version\":9"));
        files.put("offsets.csv", "yarn%s,0,4\nyarn%s,1,0\n".formatted(suffix, suffix));
        files.put("anna.properties", clientProperties());
        files.put("broker.properties", "process.roles=broker\nnode.id=9\n");
        files.put("controller.properties", node("controller", directory.resolve("nodata")));
        files.put("unformatted.properties", node("broker,controller", directory.resolve("data")));
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
        byte[] segment = new byte[segment().remaining()];
        segment().get(segment);
        Files.write(directory.resolve("00000000000000000000.log"), segment);
    }

    /** The client configuration with which user anna authenticates. */
    private static String clientProperties() {
        return """
        security.protocol=SASL_PLAINTEXT
        sasl.mechanism=PLAIN
        sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="anna" password="a";
        """;
    }

    /** Two records in one batch. */
    private static ByteBuffer segment() {
        return new BatchBuilder()
                .add(1_700_000_000_000L, text("key"), text("value"))
                .add(1_700_000_000_001L, null, text("without a key"))
                .build();
    }

    private static ByteBuffer text(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String plan(String... partitions) {
        return "{\"version\":1,\"partitions\":[" + String.join(",", partitions) + "]}";
    }

    private static String topic(String name) {
        return "{\"version\":1,\"topics\":[{\"topic\":\"" + name + "\"}]}";
    }

    private static String partitionJson(String topic, int partition, int... replicas) {
        String where = "{\"topic\":\"%s\",\"partition\":%d".formatted(topic, partition);
        if (replicas.length == 0) {
            return where + "}";
        }
        String dirs = Arrays.stream(replicas).mapToObj(_ -> "\"any\"").collect(Collectors.joining(","));
        return "%s,\"replicas\":%s,\"log_dirs\":[%s]}".formatted(where, Arrays.toString(replicas), dirs);
    }

    /** The configuration of a node that is never started. */
    private static String node(String roles, Path data) {
        String controller = "CONTROLLER://localhost:23499";
        String listeners = (roles.contains("broker") ? "PLAINTEXT://localhost:23498," : "") + controller;
        return """
        process.roles=%s
        node.id=9
        controller.listener.names=CONTROLLER
        listeners=%s
        advertised.listeners=%s
        controller.quorum.bootstrap.servers=localhost:23499
        log.dirs=%s
        """.formatted(roles, listeners, listeners, data);
    }
}
