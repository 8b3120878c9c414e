package io.odradek.tools.mirror.read;

import io.odradek.tools.mirror.compare.MirrorFinding;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;

/**
 * All that a comparison of two clusters found.
 *
 * @param moment all that the source had acknowledged by then was to be compared
 * @param missingAcls those of the source that the target does not have
 * @param general what concerns no single topic
 */
public record ComparisonResult(Instant moment, List<Topic> topics, List<AclBinding> missingAcls, List<MirrorFinding> general) {
    /**
     * @param configChanges what would have to be set on the target
     * @param topicFindings what concerns no single partition
     */
    public record Topic(
            String name,
            String targetName,
            Map<String, String> configChanges,
            List<MirrorFinding> topicFindings,
            List<PartitionResult> partitions) {
        public List<MirrorFinding> findings() {
            return Stream.concat(topicFindings.stream(), partitions.stream().flatMap(p -> p.findings().stream()))
                    .toList();
        }
    }

    public List<PartitionResult> partitions() {
        return topics.stream().flatMap(topic -> topic.partitions.stream()).toList();
    }

    /** The gravest first. */
    public List<MirrorFinding> findings() {
        return Stream.concat(general.stream(), topics.stream().flatMap(topic -> topic.findings().stream()))
                .sorted(Comparator.comparing(MirrorFinding::kind))
                .toList();
    }
}
