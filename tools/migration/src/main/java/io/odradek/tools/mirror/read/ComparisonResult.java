package io.odradek.tools.mirror.read;

import io.odradek.tools.mirror.compare.MirrorFinding;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;

/**
 * Everything that a comparison of two clusters found.
 *
 * @param moment the comparison covers all records that the source had acknowledged by this time
 * @param missingAcls the source's ACLs that the target does not have
 * @param general the findings that concern no single topic
 */
public record ComparisonResult(
        Instant moment, List<Topic> topics, List<AclBinding> missingAcls, List<MirrorFinding> general) {
    /**
     * @param configChanges the configs that would have to be set on the target
     * @param topicFindings the findings that concern no single partition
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

    /** All findings, most severe first. */
    public List<MirrorFinding> findings() {
        return Stream.concat(general.stream(), topics.stream().flatMap(topic -> topic.findings().stream()))
                .sorted(Comparator.comparing(MirrorFinding::kind))
                .toList();
    }
}
