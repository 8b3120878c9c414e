package io.odradek.tools.mirror.read;

import io.odradek.tools.mirror.compare.Terms;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** A partition of the source and its copy, as they were at the moment of the comparison. */
public record PartitionPair(Half source, Half target, Terms terms) {
    /**
     * @param end its high watermark
     * @param positions by group
     */
    public record Half(TopicPartition partition, long end, Map<String, OffsetAndMetadata> positions) {}
}
