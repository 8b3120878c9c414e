package io.odradek.it.schemas;

import io.odradek.it.cluster.Command;
import io.odradek.testing.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The programs in {@code schema-clients}, each of which uses one unmodified registry client. */
enum SchemaClient {
    PYTHON("python"),
    CONFLUENT_JS("confluent-js"),
    KAFKAJS("kafkajs"),
    FLINK("flink");

    private static final Path SOURCES = Path.of("schema-clients").toAbsolutePath();
    private static final Path INSTALLED = Path.of(System.getProperty("user.home"), ".cache/odradek/schema-clients");
    private static final Path BUILT = Path.of("target/schema-clients").toAbsolutePath();
    private static final String CLASS_PATH = String.join(
            ":",
            BUILT.toString(),
            INSTALLED + "/flink/*",
            System.getProperty("it.kafkaTools", "kafka-tools/target/libs") + "/*");

    /** The name in topics. */
    final String label;

    SchemaClient(String label) {
        this.label = label;
    }

    /** Installs the clients that are missing, or skips the test. */
    static void install() {
        Command.Result result = Command.of(SOURCES.resolve("install").toString())
                .within(Duration.ofMinutes(15))
                .run();
        if (result.status() != 0) {
            Prerequisite.missing("the schema registry clients could not be installed: " + result);
        }
    }

    /** Compiles the Protobuf schemas into descriptor sets, and the Java program. */
    static void build() throws IOException {
        Files.createDirectories(BUILT);
        Path python = INSTALLED.resolve("python");
        for (String name : List.of("order-1", "order-2", "order-incompatible", "event")) {
            Command.of(
                            python + "/bin/protoc",
                            "-I" + SOURCES.resolve("schemas/protobuf"),
                            "-I" + python + "/include",
                            "-I" + python + "/lib/python3.12/site-packages",
                            "--include_imports",
                            "--descriptor_set_out=" + BUILT.resolve(name + ".pb"),
                            name + ".proto")
                    .run()
                    .ok();
        }
        Command.of(
                        Path.of(Command.currentJava()).resolveSibling("javac").toString(),
                        "-J-XX:TieredStopAtLevel=1",
                        "-proc:none",
                        "-cp",
                        CLASS_PATH,
                        "-d",
                        BUILT.toString(),
                        SOURCES.resolve("flink/FlinkClient.java").toString())
                .run()
                .ok();
    }

    /** @param step {@code write} or {@code read} */
    Command.Result run(String step, String bootstrap, String url, List<String> topics) {
        List<String> line = new ArrayList<>(
                switch (this) {
                    case PYTHON -> List.of(INSTALLED + "/python/bin/python", SOURCES + "/python/client.py");
                    case CONFLUENT_JS, KAFKAJS -> List.of("node", SOURCES + "/javascript/" + label + ".js");
                    case FLINK ->
                        List.of(
                                Command.currentJava(),
                                "-Xmx256m",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-Dschemas=" + SOURCES.resolve("schemas"),
                                "-cp",
                                CLASS_PATH,
                                "FlinkClient");
                });
        Stream.concat(Stream.of(step, bootstrap, url, BUILT.toString()), topics.stream())
                .forEach(line::add);
        return run(line);
    }

    /** Runs another program of the JavaScript clients. */
    static Command.Result javaScript(String file, String... arguments) {
        return run(Stream.concat(Stream.of("node", SOURCES + "/javascript/" + file), Stream.of(arguments))
                .toList());
    }

    private static Command.Result run(List<String> line) {
        return Command.of(line.getFirst(), line.stream().skip(1).toArray(String[]::new))
                .environment(Map.of("NODE_PATH", INSTALLED + "/javascript/node_modules", "no_proxy", "127.0.0.1"))
                .within(Duration.ofMinutes(3))
                .run();
    }
}
