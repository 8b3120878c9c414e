package io.odradek.it.mirror;

import io.odradek.it.cluster.Await;
import io.odradek.it.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/** A mirror of one topic with one partition, for tests of its login. */
public record MirrorOfTopic(ProcessCluster source, ProcessCluster copy, String topic) {
    /** @param connection the text of a client's properties file */
    public void start(Path directory, String connection) throws IOException {
        Path file = Files.writeString(directory.resolve("source.properties"), connection + "acls.enable=false\n");
        ClusterMirrorIT.mirrors(copy, "--create", "--mirror-config=" + file).ok();
        ClusterMirrorIT.mirrors(copy, "--start", "--topics=" + topic).ok();
    }

    /** Fails unless the broker gets a token or ticket with the changed configs. */
    public void alter(Path directory, String change) throws IOException {
        Path file = Files.writeString(directory.resolve("change.properties"), change);
        ClusterMirrorIT.mirrors(copy, "--alter", "--mirror-config=" + file).ok();
    }

    public void writeAndAwaitCopy() throws ExecutionException, InterruptedException {
        var partition = new TopicPartition(topic, 0);
        Map<String, Object> settings = Map.of("bootstrap.servers", source.bootstrap());
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            long offset =
                    producer.send(new ProducerRecord<>(topic, "copied")).get().offset();
            Await.until(
                    "the copy of offset " + offset,
                    Duration.ofSeconds(30),
                    () -> copy.admin()
                                    .listOffsets(Map.of(partition, OffsetSpec.latest()))
                                    .partitionResult(partition)
                                    .get()
                                    .offset()
                            > offset);
        }
    }
}
