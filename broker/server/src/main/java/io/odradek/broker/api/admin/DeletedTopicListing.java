package io.odradek.broker.api.admin;

import io.odradek.common.undelete.DeletedTopicSummary;
import io.odradek.common.undelete.UndeleteProtocol;
import io.odradek.config.DeletedTopicKeys;
import io.odradek.config.TieredStorageKeys;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.DeletedTopic;
import io.odradek.controller.image.DeletedTopics;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.config.ConfigSource;
import io.odradek.controller.image.config.TopicConfigs;
import io.odradek.controller.image.tiering.RemoteLogHead;
import io.odradek.wire.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.odradek.wire.offline.RecoveryGeneration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Builds the response to DescribeConfigs of {@link UndeleteProtocol#LISTING}. The authorizer filters it afterwards. */
final class DeletedTopicListing {
    private DeletedTopicListing() {}

    /** @param configs those of this broker */
    static List<DescribeConfigsResourceResult> entries(ClusterImage image, TopicConfigs configs) {
        List<DescribeConfigsResourceResult> entries = new ArrayList<>();
        long retentionMs = DeletedTopics.retentionMs(image);
        entries.add(entry(UndeleteProtocol.RETENTION_MS, Long.toString(retentionMs)));
        if (retentionMs == 0 && isSetOnlyHere(image, configs)) {
            entries.add(entry(
                    UndeleteProtocol.WARNING,
                    DeletedTopicKeys.RETENTION_MS.name()
                            + " is set on this broker, but the active controller decides."));
        }
        if (RecoveryGeneration.ofOffset(image.offset()) > 0
                && configs.ofThisBroker(image, TieredStorageKeys.SYSTEM_ENABLE)) {
            entries.add(entry(UndeleteProtocol.HAS_PREDECESSOR, "true"));
        }
        for (DeletedTopic topic : image.deletedTopics().allRetained()) {
            DeletedTopicSummary summary = summary(image, topic);
            entries.add(entry(summary.address().toString(), summary.encode()));
        }
        return entries;
    }

    private static boolean isSetOnlyHere(ClusterImage image, TopicConfigs configs) {
        return configs.candidates(image, DeletedTopicKeys.RETENTION_MS).stream()
                .filter(TopicConfigs.Candidate::usable)
                .limit(1)
                .anyMatch(value -> DeletedTopicKeys.RETENTION_MS.parse(value.text()) > 0);
    }

    private static DeletedTopicSummary summary(ClusterImage image, DeletedTopic topic) {
        int lost = 0;
        int offline = 0;
        long remoteBytes = 0;
        Predicate<Integer> isOffline = id -> {
            @Nullable BrokerImage broker = image.brokers().get(id);
            return broker == null || broker.fenced();
        };
        for (PartitionImage partition : topic.partitions()) {
            List<Integer> complete = topic.completeReplicas(partition);
            @Nullable RemoteLogHead head = image.tiering().head(topic.id(), partition.partition());
            if (complete.isEmpty() && head != null && head.hasRecords()) {
                remoteBytes += head.manifest().bytes();
            }
            if (topic.mayHaveLostRecords(partition, image.tiering())) {
                lost++;
            } else if (complete.isEmpty()
                    // An election among emptied replicas waits for the reports of all.
                    ? partition.replicas().stream().anyMatch(isOffline)
                    : complete.stream().allMatch(isOffline)) {
                offline++;
            }
        }
        long bytes = topic.replicas().values().stream()
                .mapToLong(DeletedTopic.RetainedReplicas::bytes)
                .sum();
        return new DeletedTopicSummary(
                topic.name(),
                topic.id(),
                topic.partitions().size(),
                topic.deletedMs(),
                topic.expiresMs(),
                bytes,
                lost,
                offline,
                remoteBytes);
    }

    private static DescribeConfigsResourceResult entry(String name, String value) {
        return DescribeConfigsResourceResult.builder()
                .name(name)
                .value(value)
                .readOnly(true)
                .configSource(ConfigSource.ofOwn(ConfigResource.Type.TOPIC).code())
                .build();
    }
}
