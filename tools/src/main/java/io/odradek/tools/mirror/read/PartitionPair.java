package io.odradek.tools.mirror.read;

import io.odradek.tools.mirror.compare.ComparisonCriteria;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** A partition of the source and its copy, as they were at the moment of the comparison. */
public record PartitionPair(PartitionState source, PartitionState target, ComparisonCriteria criteria) {
    /**
     * @param end its high watermark
     * @param committedOffsets by group
     */
    public record PartitionState(TopicPartition partition, long end, Map<String, OffsetAndMetadata> committedOffsets) {}
}
