package io.odradek.benchmarks.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * librdkafka's producer and consumer, through {@code kcat}.
 *
 * @param directory for its input and output
 */
record KcatClients(String bootstrap, Path directory) {
    private static final long TIMEOUT_SECONDS = 120;
    private static final Pattern BROKER_ERROR = Pattern.compile("Broker: [\\w ]+");

    /** The keys are the values' indexes. Returns the distinct errors. */
    Set<String> produce(String topic, List<String> values, Map<String, String> settings)
            throws IOException, InterruptedException {
        Path input = Files.write(
                directory.resolve("kcat.in"),
                IntStream.range(0, values.size())
                        .mapToObj(i -> i + ":" + values.get(i))
                        .toList());
        return run(settings, List.of("-P", "-t", topic, "-K:", "-l", input.toString()));
    }

    /** Reads the topic's first records into {@code digest}. Returns the distinct errors. */
    Set<String> consume(String topic, int count, Map<String, String> settings, RecordDigest digest)
            throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("-q", "-c", Integer.toString(count), "-f", "%p:%k:%s\\n"));
        @Nullable String group = settings.get("group.id");
        arguments.addAll(
                group == null
                        ? List.of("-C", "-o", "beginning", "-t", topic)
                        : List.of("-X", "auto.offset.reset=earliest", "-G", group, topic));
        Set<String> errors = run(settings, arguments);
        try (Stream<String> lines = Files.lines(directory.resolve("kcat.out"))) {
            lines.map(line -> line.split(":", 3))
                    .filter(fields -> fields.length == 3)
                    .forEach(fields -> digest.add(Integer.parseInt(fields[0]), fields[1], fields[2]));
        }
        return errors;
    }

    private Set<String> run(Map<String, String> settings, List<String> arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("kcat", "-b", bootstrap));
        settings.forEach((key, value) -> command.addAll(List.of("-X", key + "=" + value)));
        command.addAll(arguments);
        Path log = directory.resolve("kcat.err");
        Process kcat = new ProcessBuilder(command)
                .redirectOutput(directory.resolve("kcat.out").toFile())
                .redirectError(log.toFile())
                .start();
        if (!kcat.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            kcat.destroyForcibly();
        }
        Set<String> errors = new TreeSet<>();
        if (kcat.waitFor() != 0) {
            errors.add("exit status " + kcat.exitValue());
            BROKER_ERROR.matcher(Files.readString(log)).results().forEach(error -> errors.add(error.group()));
        }
        return errors;
    }
}
