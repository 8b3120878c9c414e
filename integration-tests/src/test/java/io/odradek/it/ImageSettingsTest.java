package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.odradek.it.cluster.Command;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Tests the configuration that {@code docker/settings.sh} derives from environment variables, without a container. */
final class ImageSettingsTest {
    private static final String SCRIPT = "../deploy/docker/settings.sh";
    private static final Path SCENARIOS = Path.of("src/test/scenarios/settings.txt");

    /** Runs the script with only these environment variables. */
    private static Command.Result run(List<String> variables, String... arguments) {
        var line = new ArrayList<String>(List.of("-i", "HOSTNAME=kafka-2"));
        line.add("PATH=" + System.getenv("PATH"));
        line.addAll(variables);
        line.add(SCRIPT);
        line.addAll(List.of(arguments));
        return Command.of("env", line.toArray(String[]::new)).run();
    }

    private static Map<String, String> properties(String text) throws IOException {
        var read = new Properties();
        read.load(new StringReader(text));
        var all = new TreeMap<String, String>();
        read.forEach((key, value) -> all.put((String) key, (String) value));
        return all;
    }

    @TestFactory
    Stream<DynamicTest> scenarios() throws IOException {
        return Arrays.stream(Files.readString(SCENARIOS).split("\n== "))
                .skip(1)
                .map(text -> dynamicTest(text.lines().findFirst().orElseThrow(), () -> runScenario(text)));
    }

    private static void runScenario(String scenario) {
        List<String> lines =
                scenario.lines().skip(1).filter(line -> !line.isEmpty()).toList();
        int middle = lines.indexOf("--");
        var result = run(lines.subList(0, middle));
        String expected = lines.stream()
                .skip(middle + 1)
                .filter(line -> !line.startsWith("! "))
                .collect(Collectors.joining("\n", "", "\n"));
        assertEquals(expected, result.ok());
        List<String> notices =
                lines.stream().filter(line -> line.startsWith("! ")).toList();
        assertEquals(notices.size(), result.err().lines().count(), result::err);
        notices.forEach(r -> assertTrue(result.err().contains(r.substring(2)), result::err));
    }

    @Test
    void valuesArriveAsTheyWereTyped() throws IOException {
        List<String> values = List.of(
                "  spaces at both ends  ",
                "\ttab",
                "two\nlines\n",
                "\r\nKAFKA_NODE_ID=7",
                "a=b:c #d !e",
                "#first",
                "\"double\" 'single' `back` $HOME $(id) & ;",
                "C:\\new\\table\\u0041\\",
                "Größe €5 \uD83D\uDE80",
                "*");
        for (String value : values) {
            var result = run(List.of("KAFKA_SOME_KEY=" + value));
            assertEquals(value, properties(result.ok()).get("some.key"), result::toString);
            assertEquals("1", properties(result.ok()).get("node.id"), result::toString);
        }
    }

    @Test
    void environmentOverridesAMountedFileUnlessOnlyTheFileApplies(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("server.properties");
        String mounted = """
                # broker.id=9
                broker.id = 5
                listeners=PLAINTEXT://:9092,\\
                    CONTROLLER://:9095
                log.dirs:/data
                num.partitions 3
                """;
        Files.writeString(file, mounted);
        var variables = List.of("KAFKA_NODE_ID=2", "KAFKA_NUM_PARTITIONS=8");

        var both = properties(mounted + run(variables, file.toString()).ok());
        assertEquals("2", both.get("node.id"));
        assertEquals("2", both.get("broker.id"));
        assertEquals("8", both.get("num.partitions"));
        assertEquals("2@localhost:9095", both.get("controller.quorum.voters"));

        var alone =
                properties(mounted + run(variables, file.toString(), "alone").ok());
        assertEquals("5", alone.get("node.id"));
        assertEquals("3", alone.get("num.partitions"));
        assertEquals("/data", alone.get("log.dirs"));
    }
}
