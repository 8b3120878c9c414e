package io.odradek.http.console.client;

import io.odradek.tools.explain.facts.TieredReplica;
import io.odradek.tools.explain.facts.TieringFacts;
import io.odradek.tools.explain.gather.TieringReports;
import io.odradek.wire.message.DescribeTieredPartitionsRequest;
import io.odradek.wire.message.DescribeTieredPartitionsResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/** What is local and what is remote in the partitions of one topic. A partition whose leader fails to report is unknown. */
public final class TieredPartitions {

    private final TieringFacts facts;
    private final Map<TopicPartition, Double> recalled;

    private TieredPartitions(List<TieredReplica> replicas) {
        this.facts = TieringFacts.of(Map.of(), replicas);
        this.recalled = facts.recalling().stream()
                .collect(Collectors.toMap(TieredReplica::partition, TieredReplica::recalledShare, Math::min));
    }

    /** Sends one request to each of these brokers that has a tiered replica of the topic, and so none if it is not tiered. */
    public static TieredPartitions read(
            BoundedKafkaClient kafka, Collection<Node> brokers, TieringReport report, String topic) {
        List<TieredReplica> replicas = new ArrayList<>();
        for (Node broker : brokers) {
            if (report.hasReplica(broker.id(), topic)) {
                try {
                    var request = new DescribeTieredPartitionsRequest(List.of(topic), false);
                    replicas.addAll(TieringReports.replicas(
                            broker.id(), kafka.send(broker, request, 0, DescribeTieredPartitionsResponse.class)));
                } catch (NetworkException | UnsupportedVersionException _) {
                    // Shown as unknown.
                }
            }
        }
        return new TieredPartitions(replicas);
    }

    /** Null if the partition is not tiered, or unknown. */
    public @Nullable PartitionTiers json(TopicPartition partition) {
        return facts.leader(partition)
                .map(leader -> new PartitionTiers(
                        leader.localStart(),
                        leader.start(),
                        leader.remoteEnd() > leader.start() ? leader.remoteEnd() - 1 : null,
                        leader.remoteBytes(),
                        recalled.get(partition)))
                .orElse(null);
    }

    /** The topic's totals, each null unless all its partitions are known; null if none is. */
    public @Nullable TopicTiers json(ClusterLayout.Topic topic) {
        return facts.leaders().values().stream()
                .findAny()
                .map(any -> new TopicTiers(
                        any.mode().name(),
                        sum(topic, TieredReplica::remoteBytes),
                        sum(topic, TieredReplica::pendingBytes),
                        sum(topic, TieredReplica::totalBytes)))
                .orElse(null);
    }

    private @Nullable Long sum(ClusterLayout.Topic topic, ToLongFunction<TieredReplica> each) {
        return facts.leaders().size() == topic.partitions().size()
                ? facts.leaders().values().stream().mapToLong(each).sum()
                : null;
    }

    public record PartitionTiers(
            long localStart,
            long remoteStart,
            @Nullable Long remoteLast,
            long remoteBytes,
            @Nullable Double recalled) {}

    public record TopicTiers(
            String mode,
            @Nullable Long remoteBytes,
            @Nullable Long pendingBytes,
            @Nullable Long totalBytes) {}
}
