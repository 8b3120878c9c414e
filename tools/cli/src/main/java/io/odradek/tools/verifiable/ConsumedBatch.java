package io.odradek.tools.verifiable;

import io.odradek.tools.cli.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The records of one poll of the verifiable consumer, cut off at the record limit. Pure.
 *
 * @param perPartition contains no empty list
 */
record ConsumedBatch(Map<TopicPartition, List<ConsumerRecord<String, String>>> perPartition) {

    /** The first {@code countMax} of the records. */
    static ConsumedBatch of(ConsumerRecords<String, String> records, long countMax) {
        Map<TopicPartition, List<ConsumerRecord<String, String>>> taken = new LinkedHashMap<>();
        long left = countMax;
        for (TopicPartition partition : records.partitions()) {
            List<ConsumerRecord<String, String>> ofPartition = records.records(partition);
            int count = (int) Math.min(ofPartition.size(), left);
            left -= count;
            if (count > 0) {
                taken.put(partition, List.copyOf(ofPartition.subList(0, count)));
            }
        }
        return new ConsumedBatch(taken);
    }

    long count() {
        return perPartition.values().stream().mapToLong(List::size).sum();
    }

    /** The offsets to commit. */
    Map<TopicPartition, OffsetAndMetadata> commits() {
        Map<TopicPartition, OffsetAndMetadata> commits = new LinkedHashMap<>();
        perPartition.forEach((partition, records) -> commits.put(
                partition,
                new OffsetAndMetadata(
                        records.getLast().offset() + 1, records.getLast().leaderEpoch(), "")));
        return commits;
    }

    /** A summary of each partition. */
    List<Summary> summaries() {
        List<Summary> summaries = new ArrayList<>();
        perPartition.forEach((partition, records) -> summaries.add(new Summary(
                partition.topic(),
                partition.partition(),
                records.size(),
                records.getFirst().offset(),
                records.getLast().offset())));
        return summaries;
    }

    static List<Map<String, @Nullable Object>> names(Collection<TopicPartition> partitions) {
        List<Map<String, @Nullable Object>> names = new ArrayList<>();
        partitions.forEach(p -> names.add(Json.object("topic", p.topic(), "partition", p.partition())));
        return names;
    }

    static List<Map<String, @Nullable Object>> offsets(Map<TopicPartition, OffsetAndMetadata> commits) {
        List<Map<String, @Nullable Object>> offsets = new ArrayList<>();
        commits.forEach((partition, commit) -> offsets.add(Json.object(
                "topic", partition.topic(), "partition", partition.partition(), "offset", commit.offset())));
        return offsets;
    }

    record Summary(String topic, int partition, long count, long minOffset, long maxOffset) {}
}
