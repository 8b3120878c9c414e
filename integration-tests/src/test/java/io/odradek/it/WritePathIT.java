package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.NodeProcess;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts a node's reads and writes of files for each acknowledged record, and checks what it has when it stops at once. */
@ExtendWith(LogTails.class)
@EnabledOnOs(OS.LINUX)
@SideBySide
final class WritePathIT {
    private static final int RECORDS = 2_000;

    /** Well above the calls of timers and heartbeats. */
    private static final int BACKGROUND_CALLS_PER_SECOND = 200;

    private record Calls(long reads, long writes, long nanos) {
        static Calls of(NodeProcess node) throws IOException {
            var io = new Properties();
            io.load(new StringReader(Files.readString(Path.of("/proc/" + node.pid() + "/io"))));
            return new Calls(
                    Long.parseLong(io.getProperty("syscr")),
                    Long.parseLong(io.getProperty("syscw")),
                    System.nanoTime());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRecordIsWrittenOnceAndNotReadBack(boolean ioUring) throws Exception {
        var spec = ClusterSpec.combined("write-path", 1)
                .withEnvironment("KAFKA_OPTS", "-XX:TieredStopAtLevel=1 -Dodradek.io_uring=" + ioUring)
                .withoutJvmReuse();
        try (var cluster = ProcessCluster.start(spec);
                var producer = new KafkaProducer<>(
                        cluster.client(Map.of("linger.ms", 0)), new StringSerializer(), new StringSerializer())) {
            NodeProcess node = cluster.node(1);
            cluster.createTopic("t", 1, 1, Map.of());
            produce(producer, RECORDS);
            Calls before = Calls.of(node);
            produce(producer, RECORDS);
            Calls after = Calls.of(node);
            node.kill();

            long slack = RECORDS / 2 + BACKGROUND_CALLS_PER_SECOND * (after.nanos - before.nanos) / 1_000_000_000;
            assertTrue(after.reads - before.reads < slack, before + " " + after);
            // An I/O thread writes to the journal, and wakes the event loop. It does so on a slow disk too.
            assertTrue(after.writes - before.writes < 2 * RECORDS + slack, before + " " + after);
            assertTrue(ioUring || after.writes - before.writes >= RECORDS, before + " " + after);

            String segment = node.config()
                    .dataDir()
                    .resolve("t-0/" + "0".repeat(20) + ".log")
                    .toString();
            String dump = Command.script(cluster.distribution(), "kafka-dump-log.sh", "--files", segment)
                    .run()
                    .ok();
            assertEquals(
                    2 * RECORDS,
                    dump.lines().filter(line -> line.startsWith("baseOffset")).count());
            node.start();
            assertEquals(
                    2 * RECORDS,
                    producer.send(new ProducerRecord<>("t", "last")).get().offset());
        }
    }

    private static void produce(KafkaProducer<String, String> producer, int records) throws Exception {
        for (int i = 0; i < records; i++) {
            producer.send(new ProducerRecord<>("t", "value")).get();
        }
    }
}
