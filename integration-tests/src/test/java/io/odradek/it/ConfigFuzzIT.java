package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.oracle.TopicReader;
import io.odradek.testing.Effort;
import io.odradek.testing.Seeds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Sets every configuration key to random valid and malformed values, through every way of setting it. Each value is
 * either accepted or rejected, and three brokers still serve afterwards, also after a restart.
 * {@code -Dodradek.seed} repeats a run.
 */
@ExtendWith(LogTails.class)
@TestInstance(Lifecycle.PER_CLASS)
@SideBySide
final class ConfigFuzzIT {
    private static final ConfigResource ALL = new ConfigResource(ConfigResource.Type.BROKER, "");

    /** Skipped, because a valid value of these keys can lock out all clients. */
    private static final Set<String> LOCKOUT_KEYS = Set.of("max.connections", "max.connections.per.ip");

    private static final Set<ConfigEntry.ConfigType> NUMBERS_AND_FLAGS = Set.of(
            ConfigEntry.ConfigType.BOOLEAN,
            ConfigEntry.ConfigType.SHORT,
            ConfigEntry.ConfigType.INT,
            ConfigEntry.ConfigType.LONG,
            ConfigEntry.ConfigType.DOUBLE);

    /** Topic-level overrides that keep a topic usable whatever the broker defaults are. */
    private static final Map<String, String> SANE = Map.of(
            "min.insync.replicas", "2",
            "max.message.bytes", "1000000",
            "max.decompressed.message.bytes", "1000000",
            "message.timestamp.before.max.ms", "9223372036854775807",
            "message.timestamp.after.max.ms", "9223372036854775807",
            "cleanup.policy", "delete",
            "remote.storage.enable", "false",
            "retention.ms", "-1",
            "retention.bytes", "-1");

    /** Thousands of changes are submitted at once, and the last one waits for all the others. */
    private static final int CHANGE_TIMEOUT_MS = 240_000;

    private final long seed = Seeds.first();
    private final SplittableRandom random = new SplittableRandom(seed);
    private final ProcessCluster cluster = ProcessCluster.start(ClusterSpec.combined("configured", 3));
    private final Admin admin = cluster.admin();

    @AfterAll
    void stop() {
        cluster.close();
    }

    private static ConfigResource topic(String name) {
        return new ConfigResource(ConfigResource.Type.TOPIC, name);
    }

    /** Returns a value as people, spreadsheets or programs might write it, or a deliberately absurd one. */
    private String randomValue(ConfigEntry entry) {
        String current = Objects.requireNonNullElse(entry.value(), "");
        List<String> candidates = List.of(
                current + "\u0001",
                "\u00a0" + current + " ",
                current.toUpperCase(Locale.ROOT),
                "0",
                "-1",
                " 1",
                "42",
                "2147483647",
                "2147483648",
                "9223372036854775807",
                "1e9",
                "NaN",
                "",
                ",",
                "true",
                "compact, delete",
                "0:1,*",
                "PLAINTEXT://:1",
                "${env:HOME}",
                "%s%n<b>\n",
                "\ud83d\ude80",
                "x".repeat(2_000));
        return candidates.get(random.nextInt(candidates.size()));
    }

    private List<ConfigEntry> keysOf(ConfigResource resource) throws Exception {
        var options = new DescribeConfigsOptions().timeoutMs(CHANGE_TIMEOUT_MS); // It waits behind the changes.
        return List.copyOf(Objects.requireNonNull(admin.describeConfigs(List.of(resource), options)
                        .all()
                        .get()
                        .get(resource))
                .entries());
    }

    /** Returns whether the change was accepted. Any error other than an ordinary rejection fails the test. */
    private static boolean isAccepted(KafkaFuture<Void> future) throws InterruptedException {
        try {
            future.get();
            return true;
        } catch (ExecutionException e) {
            assertTrue(
                    e.getCause() instanceof ApiException error
                            && !(error instanceof org.apache.kafka.common.errors.TimeoutException)
                            && !(error instanceof org.apache.kafka.common.errors.UnknownServerException),
                    () -> "expected an ordinary rejection, but got: " + e.getCause());
            return false;
        }
    }

    private KafkaFuture<Void> set(ConfigResource resource, ConfigEntry entry, OpType opType) {
        var operation = new AlterConfigOp(new ConfigEntry(entry.name(), randomValue(entry)), opType);
        return admin.incrementalAlterConfigs(
                        Map.of(resource, List.of(operation)), new AlterConfigsOptions().timeoutMs(CHANGE_TIMEOUT_MS))
                .all();
    }

    private void awaitService(String name) throws Exception {
        // Just after a restart the controller briefly acts on the brokers' previous configuration.
        Await.until("a topic can be created on three brokers, odradek.seed=" + seed, Duration.ofSeconds(60), () -> {
            cluster.createTopic(name, 3, 3, SANE);
            return true;
        });
        cluster.awaitInSync(name, 3, Duration.ofSeconds(60));
        try (var producer = new KafkaProducer<>(
                cluster.client(Map.of("acks", "all")), new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int partition = 0; partition < 3; partition++) {
                producer.send(new ProducerRecord<>(name, partition, null, new byte[] {7}))
                        .get();
            }
        }
        assertEquals(
                List.of(1, 1, 1),
                TopicReader.readAll(cluster.client(Map.of()), name, 3).stream()
                        .map(List::size)
                        .toList());
    }

    /**
     * Clears {@code cordoned.log.dirs}, because {@code *}, even among other values, keeps new partitions off a broker.
     */
    private void liftCordons() throws Exception {
        var lifted = List.of(new AlterConfigOp(new ConfigEntry("cordoned.log.dirs", ""), OpType.DELETE));
        admin.incrementalAlterConfigs(Map.of(ALL, lifted, new ConfigResource(ConfigResource.Type.BROKER, "1"), lifted))
                .all()
                .get();
    }

    private void restartAll() {
        cluster.killAll();
        cluster.nodes().forEach(NodeProcess::start);
    }

    @Test
    void threeBrokersServeWhateverIsConfigured() throws Exception {
        System.out.println("odradek.seed=" + seed);
        cluster.createTopic("target", 3, 3, Map.of());
        List<KafkaFuture<Void>> futures = new ArrayList<>();
        int created = 0;
        for (int round = 0; round < Effort.scale(4); round++) {
            for (ConfigEntry entry : keysOf(topic("target"))) {
                var configs = Map.of(entry.name(), randomValue(entry));
                var born = new NewTopic("born" + created++, 1, (short) 3).configs(configs);
                futures.add(admin.createTopics(List.of(born), new CreateTopicsOptions().timeoutMs(CHANGE_TIMEOUT_MS))
                        .all());
                futures.add(set(topic("target"), entry, OpType.SET));
                futures.add(set(topic("target"), entry, OpType.APPEND));
                futures.add(set(topic("target"), entry, OpType.SUBTRACT));
            }
            for (ConfigEntry entry : keysOf(new ConfigResource(ConfigResource.Type.BROKER, "1"))) {
                if (!LOCKOUT_KEYS.contains(entry.name())) {
                    futures.add(set(ALL, entry, OpType.SET));
                    futures.add(set(new ConfigResource(ConfigResource.Type.BROKER, "1"), entry, OpType.SET));
                }
            }
        }
        int accepted = 0;
        for (var future : futures) {
            accepted += isAccepted(future) ? 1 : 0;
        }
        System.out.println(accepted + " of " + futures.size() + " changes were accepted");
        assertTrue(accepted > futures.size() / 20 && accepted < futures.size() * 19 / 20);
        liftCordons();
        awaitService("during");
        restartAll();
        awaitService("after");
    }

    @Test
    void anUnusableValueInTheFileStopsANodeAndAnUnknownKeyDoesNot() throws Exception {
        List<String> keys = keysOf(new ConfigResource(ConfigResource.Type.BROKER, "2")).stream()
                .filter(entry -> NUMBERS_AND_FLAGS.contains(entry.type()))
                .map(ConfigEntry::name)
                .toList();
        assertTrue(keys.size() > 80);
        NodeProcess node = cluster.node(2);
        Path file = node.config().file();
        List<String> valid = Files.readAllLines(file);
        List<String> lines = new ArrayList<>(valid);
        keys.forEach(key -> lines.add(key + "=" + (random.nextBoolean() ? "1x" : "\u0001")));
        Path unusable = Files.write(file.resolveSibling("unusable.properties"), lines);
        var refusal = Command.script(cluster.distribution(), "kafka-server-start.sh", unusable.toString())
                .environment(Map.of("LOG_DIR", file.resolveSibling("unusable").toString()))
                .run();
        assertEquals(1, refusal.status(), refusal::toString);
        for (int i = 0; i < keys.size(); i++) {
            String place = "line " + (valid.size() + i + 1) + ": " + keys.get(i) + " ";
            assertTrue(refusal.err().contains(place), () -> place + "is not in " + refusal);
        }

        Files.write(file, List.of("log.retention.huors=1"), StandardOpenOption.APPEND);
        restartAll();
        awaitService("unknown");
        cluster.node(2).awaitLog("log.retention.huors (did you mean log.retention.hours?)");
    }
}
