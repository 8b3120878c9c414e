package io.odradek.broker.api;

import io.odradek.common.undelete.DeletedTopicSummary;
import io.odradek.common.undelete.UndeleteProtocol;
import io.odradek.config.ConfigSource;
import io.odradek.config.DeletedTopicKeys;
import io.odradek.config.TopicConfigs;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ConfigResource;
import io.odradek.controller.image.DeletedTopic;
import io.odradek.controller.image.DeletedTopics;
import io.odradek.controller.image.PartitionImage;
import io.odradek.wire.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import java.util.ArrayList;
import java.util.List;

/** Builds the response to DescribeConfigs of {@link UndeleteProtocol#LISTING}. The authorizer filters it afterwards. */
final class DeletedTopicListing {
    private DeletedTopicListing() {}

    /** @param configs those of this broker */
    static List<DescribeConfigsResourceResult> entries(ClusterImage image, TopicConfigs configs) {
        List<DescribeConfigsResourceResult> entries = new ArrayList<>();
        long retentionMs = DeletedTopicKeys.retentionMs(image);
        List<Integer> incompatible = DeletedTopics.incompatibleBrokers(image);
        entries.add(entry(UndeleteProtocol.RETENTION_MS, Long.toString(incompatible.isEmpty() ? retentionMs : 0)));
        if (retentionMs > 0 && !incompatible.isEmpty()) {
            entries.add(entry(
                    UndeleteProtocol.WARNING,
                    "Topics can be neither retained nor restored while brokers %s run an earlier release."
                            .formatted(incompatible)));
        } else if (retentionMs == 0 && isSetOnlyHere(image, configs)) {
            entries.add(entry(
                    UndeleteProtocol.WARNING,
                    DeletedTopicKeys.RETENTION_MS.name()
                            + " is set on this broker, but the active controller decides."));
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
        for (PartitionImage partition : topic.partitions()) {
            List<Integer> complete = topic.completeReplicas(partition);
            if (complete.isEmpty()) {
                lost++;
            } else if (complete.stream()
                    .map(image.brokers()::get)
                    .allMatch(broker -> broker == null || broker.fenced())) {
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
                offline);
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
