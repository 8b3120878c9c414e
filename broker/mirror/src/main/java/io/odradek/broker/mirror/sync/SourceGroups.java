package io.odradek.broker.mirror.sync;

import io.odradek.broker.mirror.host.Async;
import io.odradek.broker.mirror.host.MirrorSettings;
import io.odradek.broker.mirror.source.SourceClient;
import io.odradek.broker.mirror.source.SourceConnection;
import io.odradek.broker.mirror.source.SourceMetadata;
import io.odradek.common.runtime.Futures;
import io.odradek.config.MirrorKeys;
import io.odradek.wire.api.ApiKey;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.mirror.GroupOffsets;
import io.odradek.wire.message.ListGroupsRequest;
import io.odradek.wire.message.ListGroupsResponse;
import io.odradek.wire.message.OffsetFetchRequest;
import io.odradek.wire.message.OffsetFetchResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The committed offsets of a source's groups, as Kafka's APIs report them.
 *
 * @param byTopic has an entry for each requested topic; the offsets' topic ids are not set
 * @param hidden the groups that the source lists, but does not let the mirror describe
 * @param complete whether every coordinator has responded
 */
record SourceGroups(Map<String, List<GroupOffsets>> byTopic, Set<String> hidden, boolean complete) {
    private static final int GROUPS_IN_FLIGHT = 100;
    private static final int STABLE_VERSION = 7;

    /** @param stable whether an offset that a transaction is about to replace makes the result incomplete */
    static CompletableFuture<SourceGroups> read(
            SyncContext context, SourceMetadata source, Set<String> topics, boolean stable) {
        var found = new SourceGroups(new HashMap<>(), new TreeSet<>(), false);
        topics.forEach(topic -> found.byTopic.put(topic, new ArrayList<>()));
        List<CompletableFuture<Boolean>> brokers = new ArrayList<>();
        if (!context.settings().get(MirrorKeys.GROUPS).isEmpty()) {
            source.brokers()
                    .keySet()
                    .forEach(id -> brokers.add(context.source()
                            .broker(id)
                            .thenCompose(broker -> found.read(context.settings(), broker, stable))
                            .exceptionally(_ -> false)));
        }
        return Futures.all(brokers)
                .thenApply(results -> new SourceGroups(found.byTopic, found.hidden, !results.contains(false)));
    }

    private CompletableFuture<Boolean> read(MirrorSettings settings, SourceConnection broker, boolean stable) {
        return SourceClient.call(broker.ready(), ListGroupsRequest.builder().build(), 0, 4, ListGroupsResponse.class)
                .thenCompose(listed -> {
                    List<String> groups = listed.groups().stream()
                            .map(ListGroupsResponse.ListedGroup::groupId)
                            .filter(id -> settings.matches(MirrorKeys.GROUPS, id))
                            .sorted()
                            .toList();
                    return Async.inChunks(
                                    groups,
                                    _ -> 1,
                                    GROUPS_IN_FLIGHT,
                                    chunk -> Futures.all(chunk.stream()
                                            .map(group -> fetch(broker, group, stable))
                                            .toList()))
                            .thenApply(results -> listed.errorCode() == 0 && !results.contains(false));
                });
    }

    private CompletableFuture<Boolean> fetch(SourceConnection broker, String group, boolean stable) {
        int version = broker.version(ApiKey.OFFSET_FETCH, 2, STABLE_VERSION);
        var request = new OffsetFetchRequest(group, null, List.of(), stable && version == STABLE_VERSION);
        return broker.send(request, version, SourceConnection.TIMEOUT_MS, OffsetFetchResponse.class)
                .thenApply(response -> {
                    // A user who may describe the cluster sees every group listed, also those that it may not describe.
                    if (response.errorCode() == ErrorCode.GROUP_AUTHORIZATION_FAILED.code()) {
                        hidden.add(group);
                        return true;
                    }
                    boolean answered =
                            response.errorCode() == 0 || response.errorCode() == ErrorCode.GROUP_ID_NOT_FOUND.code();
                    for (OffsetFetchResponse.OffsetFetchResponseTopic topic : response.topics()) {
                        @Nullable List<GroupOffsets> ofTopic = byTopic.get(topic.name());
                        if (ofTopic == null) {
                            continue;
                        }
                        GroupOffsets.Builder offsets = GroupOffsets.newBuilder().setGroup(group);
                        for (OffsetFetchResponse.OffsetFetchResponsePartition partition : topic.partitions()) {
                            answered &= partition.errorCode() == 0;
                            offsets.addOffsetsBuilder()
                                    .setPartition(partition.partitionIndex())
                                    .setOffset(partition.committedOffset())
                                    .setMetadata(Objects.requireNonNullElse(partition.metadata(), ""));
                        }
                        ofTopic.add(offsets.build());
                    }
                    return answered;
                });
    }

    List<GroupOffsets> of(String topic) {
        return byTopic.getOrDefault(topic, List.of());
    }

    /** The hidden groups, each with the reason why it is skipped. */
    Stream<String> skipped() {
        return hidden.stream().map("'%s': the mirror's user may not describe it"::formatted);
    }
}
