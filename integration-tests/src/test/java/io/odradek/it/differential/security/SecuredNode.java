package io.odradek.it.differential.security;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.BackgroundProcess;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.Ports;
import io.odradek.it.migrate.ApacheKafka;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The process of one combined node of either server, which may refuse to start with its scenario's settings. */
final class SecuredNode implements AutoCloseable {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final String STARTED = "Kafka Server started";
    private static final String COMMON = """
            node.id=1
            process.roles=broker,controller
            controller.listener.names=CONTROLLER
            controller.quorum.voters=1@127.0.0.1:{ports}0
            num.network.threads=1
            offsets.topic.num.partitions=1
            offsets.topic.replication.factor=1
            log.cleaner.dedupe.buffer.size=4194304
            """;

    private final int ports = Ports.freeTen();
    private final Path home;
    private final Path keys;
    private final String formatOutput;
    private final @Nullable BackgroundProcess process;

    /** Formats the node and launches it. */
    SecuredNode(Distribution distribution, Scenario scenario, Path home, Path keys) throws IOException {
        this.home = Files.createDirectories(home);
        this.keys = keys;
        String config = write(
                "server.properties",
                COMMON + "log.dirs=" + home.resolve("data") + "\n" + scenario.properties() + "\n"
                        + (distribution.isOdradek() ? "" : scenario.apacheOnly()));
        Map<String, String> environment = Map.of(
                "APACHE_KAFKA_JAVA", Command.currentJava(),
                "LOG_DIR", home.toString(),
                "KAFKA_HEAP_OPTS", "-Xmx256m",
                "KAFKA_JVM_PERFORMANCE_OPTS", ApacheKafka.FAST_START,
                "KAFKA_OPTS", jvmOptions(scenario));
        Command.Result format = Command.script(distribution, "kafka-storage.sh", formatArguments(config))
                .environment(environment)
                .within(START_TIMEOUT)
                .run();
        formatOutput = format.all();
        process = format.status() != 0
                ? null
                : BackgroundProcess.start(
                        List.of(distribution.script("kafka-server-start.sh").toString(), config),
                        home,
                        environment,
                        home.resolve("console.log"));
    }

    /** Waits until the node serves, or has exited. */
    boolean starts() {
        BackgroundProcess node = process;
        if (node == null) {
            return false;
        }
        Await.until(
                "the node in " + home + " to start or exit",
                START_TIMEOUT,
                () -> !node.isAlive() || node.output().contains(STARTED));
        return node.isAlive();
    }

    int port(Scenario.Listener listener) {
        return ports * 10 + listener.portDigit();
    }

    /** The last lines of the node's output. */
    String output() {
        String all = process == null ? formatOutput : process.output();
        List<String> lines = all.lines().filter(line -> !line.startsWith("\t")).toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 5), lines.size()));
    }

    private String jvmOptions(Scenario scenario) throws IOException {
        String options = "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=file:" + keys.resolve("jwks.json");
        if (!scenario.jaas().isEmpty()) {
            options += " -Djava.security.auth.login.config=" + write("jaas.conf", scenario.jaas());
        }
        if (!scenario.securityProperties().isEmpty()) {
            options += " -Djava.security.properties=" + write("java.security", scenario.securityProperties());
        }
        return options;
    }

    private static String[] formatArguments(String config) {
        var arguments = new ArrayList<>(List.of("format", "-t", "5L6g3nShT-eMCtK--X86sw", "-c", config));
        for (String user : List.of("node", "admin", "anna")) {
            for (String mechanism : List.of("SCRAM-SHA-256", "SCRAM-SHA-512")) {
                arguments.add("--add-scram");
                arguments.add("%s=[name=%s,password=%s]".formatted(mechanism, user, Client.passwordOf(user)));
            }
        }
        return arguments.toArray(String[]::new);
    }

    private String write(String name, String text) throws IOException {
        String filled = text.replace("{keys}", keys.toString()).replace("{ports}", Integer.toString(ports));
        return Files.writeString(home.resolve(name), filled).toString();
    }

    @Override
    public void close() {
        if (process == null) {
            return;
        }
        try {
            process.kill();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            process.close();
        }
    }
}
