package io.odradek.broker.mirror.sync;

import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.source.SourceClient;
import io.odradek.broker.mirror.source.SourceConnection;
import io.odradek.config.MirrorKeys;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.control.mirror.CommitOffsets;
import io.odradek.wire.control.mirror.GroupOffsets;
import io.odradek.wire.message.DescribeShareGroupOffsetsRequest;
import io.odradek.wire.message.DescribeShareGroupOffsetsResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Copies the start offsets of share groups, as far as a failover would keep the records. What a group has acknowledged beyond
 * its start offset is delivered again. Confined to {@link MirrorHost#loop}.
 */
final class ShareOffsetSync {
    private final SyncContext context;

    /** Setting an offset forgets the deliveries, so an unchanged one is not set again. */
    private Set<GroupOffsets> stored = Set.of();

    private List<String> groups = List.of();

    ShareOffsetSync(SyncContext context) {
        this.context = context;
    }

    /** The share groups for which the last {@link #sync} has found offsets. */
    List<String> groups() {
        return groups;
    }

    CompletableFuture<SyncLoop.Round> round() {
        Map<String, MirrorTopic> copying = context.topics(context.host().image(), MirrorTopic::isCopying);
        if (copying.isEmpty() || context.settings().get(MirrorKeys.GROUPS).isEmpty()) {
            return SyncLoop.Round.IDLE.done();
        }
        return sync(copying, false)
                .thenApply(skipped -> new SyncLoop.Round(
                        context.settings().get(MirrorKeys.SYNC_MS),
                        SyncContext.summarize("The offsets of some share groups are not copied", skipped)));
    }

    /**
     * Completes with the groups that were skipped, each with the reason.
     *
     * @param last whether a planned switch is about to keep all that has arrived
     */
    CompletableFuture<List<String>> sync(Map<String, MirrorTopic> topics, boolean last) {
        ClusterImage image = context.host().image();
        Map<String, List<GroupOffsets>> found = new HashMap<>();
        return context.source()
                .metadata(List.of())
                .thenCompose(source -> SourceGroups.forEach(
                        context,
                        source,
                        group -> group.groupType().equalsIgnoreCase("share")
                                && context.settings().matches(MirrorKeys.GROUPS, group.groupId()),
                        (broker, group) -> read(broker, group.groupId(), found)))
                .thenCompose(complete -> {
                    if (last && !complete) {
                        throw MirrorException.retriable("The offsets of a share group are unavailable at the source.");
                    }
                    found.keySet().retainAll(topics.keySet());
                    groups = found.values().stream()
                            .flatMap(List::stream)
                            .map(GroupOffsets::getGroup)
                            .distinct()
                            .sorted()
                            .toList();
                    return found.isEmpty()
                            ? CompletableFuture.completedFuture(List.of())
                            : store(found, topics, last, image);
                });
    }

    private static CompletableFuture<Boolean> read(
            SourceConnection broker, String group, Map<String, List<GroupOffsets>> found) {
        if (broker.highest(ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS) < 0) {
            return CompletableFuture.completedFuture(true);
        }
        var request = new DescribeShareGroupOffsetsRequest(
                List.of(new DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup(group, null)));
        return SourceClient.call(broker.ready(), request, 0, 1, DescribeShareGroupOffsetsResponse.class)
                .thenApply(response -> {
                    var described = response.groups().getFirst();
                    boolean answered = SourceGroups.isAnswer(described.errorCode());
                    for (var topic : described.topics()) {
                        GroupOffsets.Builder offsets = GroupOffsets.newBuilder().setGroup(group);
                        for (var partition : topic.partitions()) {
                            answered &= partition.errorCode() == 0;
                            offsets.addOffsetsBuilder()
                                    .setPartition(partition.partitionIndex())
                                    .setOffset(partition.errorCode() == 0 ? partition.startOffset() : -1);
                        }
                        found.computeIfAbsent(topic.topicName(), _ -> new ArrayList<>())
                                .add(offsets.build());
                    }
                    return answered;
                });
    }

    private CompletableFuture<List<String>> store(
            Map<String, List<GroupOffsets>> found, Map<String, MirrorTopic> topics, boolean last, ClusterImage image) {
        Map<String, MirrorTopic> read = new TreeMap<>(topics);
        read.keySet().retainAll(found.keySet());
        return context.arrived(read.values()).thenCompose(arrived -> {
            if (last && arrived.size() < read.size()) {
                throw MirrorException.retriable("A partition is unavailable here.");
            }
            List<GroupOffsets> offsets = new ArrayList<>();
            read.forEach((name, topic) -> Optional.ofNullable(arrived.get(topic.id()))
                    .map(here -> !last && image.mirrors().endsAtCheckpoint(topic) ? topic.checkpoint() : here)
                    .ifPresent(kept -> offsets.addAll(Samples.within(
                            found.getOrDefault(name, List.of()), topic.id(), kept.getEndOffsetsList()))));
            var request = CommitOffsets.newBuilder()
                    .setMetadataOffset(image.offset())
                    .addAllGroups(offsets.stream()
                            .filter(group -> last || !stored.contains(group))
                            .toList());
            return context.cluster().commitShare(request.build()).thenApply(skipped -> {
                stored = skipped.isEmpty() && !last ? Set.copyOf(offsets) : Set.of();
                return skipped;
            });
        });
    }
}
