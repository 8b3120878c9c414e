package io.odradek.it.oracle;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Reads a whole topic with manual assignment, from the first offset to the end offset at the time of the call. */
public final class TopicReader {
    private static final Duration STALL = Duration.ofSeconds(30);

    private TopicReader() {}

    /** Returns every record of every partition, in the order received. */
    public static List<List<ConsumerRecord<byte[], byte[]>>> readAll(
            Map<String, Object> settings, String topic, int partitions) {
        var all = new HashMap<>(settings);
        all.put("enable.auto.commit", "false");
        // Closing waits for the fetch that is parked at the end of the log.
        all.putIfAbsent("fetch.max.wait.ms", "20");
        // OFFSET_OUT_OF_RANGE is a finding and must not cause a reset.
        all.put("auto.offset.reset", "none");
        var bytes = new ByteArrayDeserializer();
        try (var consumer = new KafkaConsumer<>(all, bytes, bytes)) {
            var tps = IntStream.range(0, partitions)
                    .mapToObj(p -> new TopicPartition(topic, p))
                    .toList();
            consumer.assign(tps);
            consumer.seekToBeginning(tps);
            Map<TopicPartition, Long> ends = consumer.endOffsets(tps);
            var read = new ArrayList<List<ConsumerRecord<byte[], byte[]>>>();
            tps.forEach(tp -> read.add(new ArrayList<>()));
            long lastProgress = System.nanoTime();
            while (!tps.stream().allMatch(tp -> consumer.position(tp) >= Objects.requireNonNull(ends.get(tp)))) {
                var batch = consumer.poll(Duration.ofMillis(200));
                batch.forEach(r -> read.get(r.partition()).add(r));
                if (!batch.isEmpty()) {
                    lastProgress = System.nanoTime();
                } else if (System.nanoTime() - lastProgress > STALL.toNanos()) {
                    throw new AssertionError("reading " + topic + " stalled before " + ends);
                }
            }
            return read;
        }
    }
}
