package io.odradek.it.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.SideBySide;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The launch scripts neither drop nor override the security options of the JVM. */
@SideBySide
final class LaunchOptionsIT {
    private static final String JMX = "-Dcom.sun.management.jmxremote.";
    private static final List<String> OPEN = List.of(JMX + "authenticate=false", JMX + "ssl=false");
    private static final String SERVER = "kafka-server-start.sh";

    private final Distribution dist = Distribution.underTest();
    private final String port = Integer.toString(Ports.free());
    private final Path folder;
    private final PrintingJava java;

    LaunchOptionsIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        java = new PrintingJava(dist, folder);
    }

    @ParameterizedTest
    @ValueSource(strings = {SERVER, "kafka-topics.sh", "connect-distributed.sh", "connect-standalone.sh"})
    void aJmxSecuritySettingLeavesTheJdksDefaultsOn(String script) {
        for (String option : List.of(
                JMX + "password.file=/etc/jmx.password",
                JMX + "access.file=/etc/jmx.access",
                JMX + "login.config=Jmx",
                JMX + "ssl.need.client.auth=true",
                "-Djavax.net.ssl.keyStore=/etc/jmx.jks",
                "-Dcom.sun.management.config.file=/etc/management.properties",
                "@/etc/jmx.options")) {
            List<String> words = words(script, "KAFKA_JMX_OPTS", option);
            assertTrue(words.containsAll(List.of(option, JMX + "port=" + port)), words::toString);
            assertFalse(words.stream().anyMatch(OPEN::contains), words::toString);
        }
    }

    @Test
    void jmxIsOpenUnlessSomethingSecuresIt() throws IOException {
        assertTrue(words(SERVER, "KAFKA_JMX_OPTS", "").containsAll(OPEN));
        assertTrue(words(SERVER, "KAFKA_JMX_OPTS", JMX + "host=127.0.0.1").containsAll(OPEN));
        assertFalse(words(SERVER, "KAFKA_OPTS", JMX + "password.file=/etc/jmx").contains(OPEN.getFirst()));
        Files.createFile(
                Files.createDirectories(folder.resolve("conf/management")).resolve("jmxremote.password"));
        assertFalse(words(SERVER, "KAFKA_JMX_OPTS", JMX + "host=127.0.0.1").contains(OPEN.getFirst()));
    }

    @Test
    void aCommandDoesNotOpenTheNodesJmxPort() {
        String option = JMX + "port=" + port;
        assertFalse(java.run("kafka-topics.sh", Map.of("KAFKA_JMX_OPTS", option))
                .words()
                .contains(option));
    }

    @Test
    void aJaasFileInExtraArgsReachesTheJvm() {
        String option = "-Djava.security.auth.login.config=/etc/jaas.conf";
        List<String> words = words(SERVER, "EXTRA_ARGS", "-name kafkaServer -loggc " + option);
        assertTrue(words.contains(option) && !words.contains("-loggc"), words::toString);
    }

    @Test
    void theOperatorsSecurityPropertiesAreNotOverridden() {
        String option = "-Djava.security.properties=";
        assertEquals(
                List.of(option + "/etc/strict"),
                words(SERVER, "KAFKA_JVM_PERFORMANCE_OPTS", option + "/etc/strict").stream()
                        .filter(word -> word.startsWith(option))
                        .toList());
    }

    private List<String> words(String script, String variable, String value) {
        var environment = new HashMap<>(Map.of("JMX_PORT", port, "LOG_DIR", folder.toString()));
        environment.put(variable, value);
        var asked = java.run(script, environment, dist.home() + "/config/broker.properties");
        assertFalse(asked.words().isEmpty(), asked.script()::toString);
        return asked.words();
    }
}
