package io.odradek.tools.mirror.read;

import io.odradek.tools.mirror.compare.ComparisonCriteria;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** A source partition and its copy on the target, as they were when the comparison started. */
public record PartitionPair(PartitionState source, PartitionState target, ComparisonCriteria criteria) {
    /**
     * @param end the high watermark
     * @param committedOffsets the committed offsets, by group
     */
    public record PartitionState(TopicPartition partition, long end, Map<String, OffsetAndMetadata> committedOffsets) {}
}
