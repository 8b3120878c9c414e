package io.odradek.it;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ClusterSpec;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.cluster.RawConnection;
import io.odradek.it.oracle.TopicReader;
import io.odradek.testing.Prerequisite;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * An idempotent producer is idle for longer than {@code producer.id.expiration.ms}. The brokers expire its id, and it
 * continues without an error.
 */
@ExtendWith(LogTails.class)
@TestInstance(Lifecycle.PER_CLASS)
@SideBySide
final class ProducerIdExpirationIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Path KCAT = Path.of("/usr/bin/kcat");
    private static final List<String> WRITTEN =
            IntStream.range(0, 20).mapToObj(i -> "record " + i).toList();
    private static final List<List<String>> HALVES = List.of(WRITTEN.subList(0, 10), WRITTEN.subList(10, 20));

    private final ProcessCluster cluster = ProcessCluster.start(ClusterSpec.combined("forgotten", 3)
            .with("log.retention.check.interval.ms", "200")
            .with("producer.id.expiration.ms", "1000"));

    @AfterAll
    void stop() {
        cluster.close();
    }

    /**
     * Waits until a producer id that is used now has expired. All ids that were last used earlier have then expired
     * too.
     */
    private void awaitProducerIdExpiry(String topic) throws Exception {
        cluster.createTopic(topic, 1, 3, Map.of());
        var leader = cluster.leader(new TopicPartition(topic, 0));
        try (var connection = new RawConnection(leader.config().kafkaPort())) {
            var request =
                    new InitProducerIdRequestData().setTransactionalId(null).setTransactionTimeoutMs(60_000);
            var id = connection.call((short) 4, request, new InitProducerIdResponseData());
            var record = new SimpleRecord("again".getBytes(StandardCharsets.UTF_8));
            Await.until(
                    "a duplicate batch is appended as a new one",
                    TIMEOUT,
                    () -> RawProducer.produce(
                                    connection,
                                    topic,
                                    MemoryRecords.withIdempotentRecords(
                                            Compression.NONE, id.producerId(), id.producerEpoch(), 0, record))
                            > 0);
        }
    }

    private List<String> read(String topic) {
        return TopicReader.readAll(cluster.client(Map.of()), topic, 1).getFirst().stream()
                .map(record -> new String(record.value(), StandardCharsets.UTF_8))
                .toList();
    }

    @Test
    void javaProducerContinues() throws Exception {
        cluster.createTopic("java", 1, 3, Map.of());
        try (var producer = new KafkaProducer<>(
                cluster.client(Map.of("enable.idempotence", "true")), new StringSerializer(), new StringSerializer())) {
            for (List<String> half : HALVES) {
                List<Future<RecordMetadata>> futures = new ArrayList<>();
                half.forEach(value -> futures.add(producer.send(new ProducerRecord<>("java", value))));
                for (Future<RecordMetadata> future : futures) {
                    var _ = future.get();
                }
                awaitProducerIdExpiry("java-again-" + HALVES.indexOf(half));
            }
        }
        assertEquals(WRITTEN, read("java"));
    }

    @Test
    void librdkafkaContinues() throws Exception {
        Prerequisite.require(Files.isExecutable(KCAT), "kcat is not installed");
        cluster.createTopic("kcat", 1, 3, Map.of());
        Process kcat = new ProcessBuilder(
                        KCAT.toString(),
                        "-P",
                        "-b",
                        cluster.bootstrap(),
                        "-t",
                        "kcat",
                        "-p",
                        "0",
                        "-X",
                        "enable.idempotence=true")
                .inheritIO()
                .redirectInput(ProcessBuilder.Redirect.PIPE)
                .start();
        try (var input = kcat.outputWriter(StandardCharsets.UTF_8)) {
            for (List<String> half : HALVES) {
                input.write(String.join("\n", half) + "\n");
                input.flush();
                awaitProducerIdExpiry("kcat-again-" + HALVES.indexOf(half));
            }
        }
        assertTrue(kcat.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS), "kcat did not exit");
        assertEquals(0, kcat.exitValue());
        assertEquals(WRITTEN, read("kcat"));
    }
}
