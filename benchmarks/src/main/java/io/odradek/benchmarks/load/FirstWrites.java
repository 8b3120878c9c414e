package io.odradek.benchmarks.load;

import io.odradek.it.cluster.ProcessCluster;
import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Detects when a started or restarted cluster accepts writes on all partitions of a topic. */
public final class FirstWrites {
    private static final int TIMEOUT_MS = 600_000;

    /** Short backoffs, so that the measured time is the cluster's and not the client's retry delay. */
    private static final Map<String, ?> SETTINGS = Map.of(
            "acks",
            "all",
            "delivery.timeout.ms",
            TIMEOUT_MS,
            "max.block.ms",
            TIMEOUT_MS,
            "reconnect.backoff.max.ms",
            50,
            "retry.backoff.max.ms",
            100);

    private FirstWrites() {}

    /** Returns once each partition of the topic has acknowledged a record. */
    public static void await(ProcessCluster cluster, String topic, int partitions)
            throws InterruptedException, ExecutionException {
        try (var producer =
                new KafkaProducer<>(cluster.client(SETTINGS), new ByteArraySerializer(), new ByteArraySerializer())) {
            var responses = new ArrayList<Future<RecordMetadata>>();
            for (int partition = 0; partition < partitions; partition++) {
                responses.add(producer.send(new ProducerRecord<>(topic, partition, null, new byte[1])));
            }
            for (var response : responses) {
                response.get();
            }
        }
    }
}
