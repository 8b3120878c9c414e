package io.odradek.it.transfer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.odradek.it.cluster.Command;
import io.odradek.it.cluster.Distribution;
import io.odradek.it.cluster.ProcessCluster;
import io.odradek.it.migrate.ApacheKafka;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Measures the time and memory needed to import Apache Kafka 4.4.0 data, at 10 % and at 100 % of
 * {@code -Dit.import.gigabytes}. Needs GNU time.
 */
@EnabledIfSystemProperty(named = "it.import.gigabytes", matches = "\\d+")
final class LargeImportIT {

    private static final int PARTITIONS = 12;
    private static final int RECORD_BYTES = 50_000;

    @Test
    void takesSecondsInAHeapOf32Megabytes() throws Exception {
        long all = Long.parseLong(System.getProperty("it.import.gigabytes")) * 1_000_000_000 / RECORD_BYTES;
        try (var apache = ProcessCluster.start(ApacheKafka.spec("large-apache", 1), ApacheKafka.distribution())) {
            apache.createTopic("large", PARTITIONS, 1, Map.of());
            write(apache, all / 10);
            measure(apache, all / 10);
            TransferSteps.start(apache);
            write(apache, all - all / 10);
            measure(apache, all);
            ProcessCluster.wipe(apache.node(1));
        }
    }

    private static void write(ProcessCluster cluster, long records) {
        byte[] value = new byte[RECORD_BYTES];
        new Random(1).nextBytes(value);
        try (var producer = new KafkaProducer<>(
                cluster.client(Map.of("batch.size", "260000")), new ByteArraySerializer(), new ByteArraySerializer())) {
            for (long n = 0; n < records; n++) {
                var _ = producer.send(new ProducerRecord<>("large", (int) (n / 5 % PARTITIONS), null, value));
            }
        }
        TransferSteps.stop(cluster);
    }

    private static void measure(ProcessCluster apache, long records) throws Exception {
        try (var ours = TransferSteps.odradek(ApacheKafka.spec("large-ours", 1))) {
            // Evicts the source files from the page cache.
            Command.of(
                            "find",
                            apache.node(1).config().dataDir().toString(),
                            "-type",
                            "f",
                            "-exec",
                            "dd",
                            "if={}",
                            "iflag=nocache",
                            "count=0",
                            ";")
                    .run()
                    .ok();
            Command.Result result = Command.of(
                            "time",
                            "-f",
                            "%e s, %M kB resident, %I blocks read",
                            Distribution.underTest().script("kafka-storage.sh").toString(),
                            "import",
                            "--from",
                            apache.node(1).config().file().toString(),
                            "--config",
                            ours.node(1).config().file().toString())
                    .environment(Map.of("KAFKA_HEAP_OPTS", "-Xmx32m"))
                    .within(Duration.ofSeconds(20))
                    .run();
            System.out.println(result.ok() + result.err());
            TransferSteps.start(ours);
            try (var consumer = new KafkaConsumer<>(
                    ours.client(Map.of()), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
                var ends = consumer.endOffsets(IntStream.range(0, PARTITIONS)
                        .mapToObj(p -> new TopicPartition("large", p))
                        .toList());
                assertEquals(
                        records, ends.values().stream().mapToLong(end -> end).sum());
                ends.forEach((partition, end) -> {
                    consumer.assign(List.of(partition));
                    consumer.seek(partition, end / 2);
                    assertEquals(
                            end / 2,
                            consumer.poll(TransferSteps.TIMEOUT)
                                    .records(partition)
                                    .getFirst()
                                    .offset());
                });
            }
            ours.killAll();
            ProcessCluster.wipe(ours.node(1));
        }
    }
}
