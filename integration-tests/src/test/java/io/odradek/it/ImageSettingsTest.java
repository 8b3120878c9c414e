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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KAFKA_BROKER_ID=2 KAFKA_ZOOKEEPER_CONNECT=zookeeper:2181",
                "KAFKA_BROKER_ID=-1 KAFKA_ZOOKEEPER_CONNECT=zookeeper:2181",
                "KAFKA_TRANSACTION_STATE_LOG_MIN_ISR=2",
                "KAFKA_CFG_NODE_ID=1001",
                "BROKER_ID_COMMAND=expr\t7",
                "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=3",
                "KAFKA_DEFAULT_REPLICATION_FACTOR=2",
                "KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR=3",
                "KAFKA_MIN_INSYNC_REPLICAS=2",
                "KAFKA_CREATE_TOPICS=a:1:1,b:1:3",
                "KAFKA_INITIAL_CONTROLLERS=0@a:9093:JEXY6aqzQY-32P5TStzaFg,1@b:9093:MvDxzVmcRsaTz33bUuRU6A"
            })
    void aNodeWhoseSettingsImplyOthersDoesNotStartAlone(String variables) {
        var result = run(List.of(variables.split(" ")));
        assertEquals(1, result.status(), result::toString);
        assertTrue(result.err().contains("would form a cluster of its own"), result::toString);
    }

    @Test
    void groupsGetFewerReplicasOnlyIfNothingImpliesMoreBrokers() throws IOException {
        var variables = List.of(
                "KAFKA_NODE_ID=1",
                "KAFKA_CONTROLLER_QUORUM_VOTERS=1@kafka-1:9093",
                "KAFKA_DEFAULT_REPLICATION_FACTOR=3");
        assertEquals("3", properties(run(variables).ok()).getOrDefault("offsets.topic.replication.factor", "3"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KAFKA_NODE_ID_COMMAND=exit 3",
                "KAFKA_CONTROLLER_QUORUM_VOTERS_COMMAND=true",
                "HOSTNAME_COMMAND=exit 3",
                "RACK_COMMAND=exit 3",
                "KAFKA_LOG_RETENTION_MS=",
                "KAFKA_CFG_LOG_CLEANUP_POLICY=",
                "KAFKA_LOG_DIRS=",
                "KAFKA_OFFSETS_RETENTION_MINUTES=",
                "KAFKA_MIN_INSYNC_REPLICAS=",
                "KAFKA_DELETE_TOPIC_ENABLE=",
                "KAFKA_CREATE_TOPICS=orders:three:1",
                "KAFKA_CREATE_TOPICS=orders:1:1:compacted",
                "KAFKA_CREATE_TOPICS=orders:1:1:compact,delete",
                "KAFKA_CREATE_TOPICS=a/b:1:1",
                "KAFKA_JMX_PORT=99x",
                "KAFKA_LOG4J_ROOT_LOGLEVEL=warning",
                "ODRADEK_LOG_FORMAT=jsonl",
                "ALLOW_PLAINTEXT_LISTENER=never",
                "KAFKA_CONTROLLER_QUORUM_VOTERS="
            })
    void aMalformedVariableIsRefusedByName(String variable) {
        var result = run(List.of(variable));
        assertEquals(1, result.status(), result::toString);
        assertTrue(result.err().contains(variable.split("=", 2)[0]), result::toString);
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
                broker.id = 0
                listeners=PLAINTEXT://:9092,\\
                    CONTROLLER://:9095
                log.dirs:/data
                num.partitions 3
                """;
        Files.writeString(file, mounted);
        var variables = List.of("KAFKA_NODE_ID=1", "KAFKA_NUM_PARTITIONS=8");

        var both = properties(mounted + run(variables, file.toString()).ok());
        assertEquals("1", both.get("node.id"));
        assertEquals("1", both.get("broker.id"));
        assertEquals("8", both.get("num.partitions"));
        assertEquals("1@localhost:9095", both.get("controller.quorum.voters"));

        var alone =
                properties(mounted + run(variables, file.toString(), "alone").ok());
        assertEquals("0", alone.get("node.id"));
        assertEquals("3", alone.get("num.partitions"));
        assertEquals("/data", alone.get("log.dirs"));
    }
}
