package io.odradek.sim.mixed.client;

import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.sim.client.CoordinatorClient;
import io.odradek.sim.mixed.model.AccessChecker.Access;
import io.odradek.sim.mixed.model.GroupOffsetChecker;
import io.odradek.sim.mixed.model.MixedCheckers;
import io.odradek.sim.mixed.model.SentTransaction;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.OffsetCommitRequest;
import io.odradek.wire.message.OffsetCommitResponse;
import io.odradek.wire.message.OffsetFetchRequest;
import io.odradek.wire.message.OffsetFetchResponse;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;

/** Commits and fetches the offsets of a client's own group, by topic name or by topic id. One request at a time, no retries. */
final class OffsetClient {
    private static final int BY_NAME = 9;
    private static final int BY_ID = 10;

    private final MixedClient client;
    private final MixedCheckers checkers;
    private final String group;
    private final CoordinatorClient coordinator;

    OffsetClient(MixedClient client, MixedCheckers checkers) {
        this.client = client;
        this.checkers = checkers;
        this.group = "group-of-" + client.id();
        this.coordinator = client.groupCoordinator(group);
    }

    String group() {
        return group;
    }

    CoordinatorClient coordinator() {
        return coordinator;
    }

    void commit(int memberEpoch, Map<PartitionKey, Long> positions, Runnable then) {
        if (positions.isEmpty()) {
            then.run();
            return;
        }
        Map<PartitionKey, GroupOffsetChecker.Commit> commits = new LinkedHashMap<>();
        positions.forEach((key, offset) ->
                commits.put(key, checkers.offsets().committing(group, key, offset, SentTransaction.none())));
        var topics = MixedClient.byTopic(
                commits.keySet(),
                key -> {
                    var commit = Objects.requireNonNull(commits.get(key));
                    return new OffsetCommitRequest.OffsetCommitRequestPartition(
                            key.partition(), commit.offset(), -1, -1, commit.id());
                },
                (id, partitions) -> new OffsetCommitRequest.OffsetCommitRequestTopic(name(id), id, partitions));
        var request = new OffsetCommitRequest(group, memberEpoch, client.id(), null, -1, topics);
        client.send(
                coordinator,
                request,
                version(commits.keySet()),
                OffsetCommitResponse.class,
                (response, trip) -> {
                    for (var topic : response.topics()) {
                        for (var result : topic.partitions()) {
                            PartitionKey key =
                                    find(commits.keySet(), topic.name(), topic.topicId(), result.partitionIndex());
                            if (result.errorCode() == ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()) {
                                checkers.access().denied(key, Access.READ, trip);
                            } else if (client.succeeded(
                                    coordinator,
                                    result.errorCode(),
                                    response,
                                    ErrorCode.UNKNOWN_MEMBER_ID,
                                    ErrorCode.STALE_MEMBER_EPOCH)) {
                                checkers.offsets().acknowledged(Objects.requireNonNull(commits.get(key)), trip);
                            }
                        }
                    }
                    then.run();
                },
                then);
    }

    /** Passes on 0 for a partition without an offset, and omits those whose offset could not be fetched. */
    void fetch(List<PartitionKey> keys, Consumer<Map<PartitionKey, Long>> then) {
        var topics = MixedClient.byTopic(
                keys,
                PartitionKey::partition,
                (id, partitions) -> new OffsetFetchRequest.OffsetFetchRequestTopics(name(id), id, partitions));
        var request = OffsetFetchRequest.builder()
                .groups(List.of(new OffsetFetchRequest.OffsetFetchRequestGroup(group, null, -1, topics)))
                .requireStable(true)
                .build();
        Map<PartitionKey, Long> offsets = new LinkedHashMap<>();
        client.send(
                coordinator,
                request,
                version(keys),
                OffsetFetchResponse.class,
                (response, trip) -> {
                    var ofGroup = response.groups().getFirst();
                    boolean valid = client.succeeded(coordinator, ofGroup.errorCode(), response);
                    for (var topic : ofGroup.topics()) {
                        for (var result : topic.partitions()) {
                            if (valid
                                    && client.succeeded(
                                            result.errorCode(), response, ErrorCode.UNSTABLE_OFFSET_COMMIT)) {
                                PartitionKey key = find(keys, topic.name(), topic.topicId(), result.partitionIndex());
                                boolean usable = checkers.offsets()
                                        .fetched(group, key, result.committedOffset(), result.metadata(), trip);
                                offsets.put(key, usable ? result.committedOffset() : 0);
                            }
                        }
                    }
                    then.accept(offsets);
                },
                () -> then.accept(offsets));
    }

    private int version(Collection<PartitionKey> keys) {
        boolean namesAreUnique =
                keys.stream().map(checkers.model()::address).distinct().count() == keys.size();
        return namesAreUnique && client.oneIn(2) ? BY_NAME : BY_ID;
    }

    private String name(UUID topicId) {
        return checkers.model().address(new PartitionKey(topicId, 0)).topic();
    }

    private PartitionKey find(Collection<PartitionKey> requested, String name, UUID topicId, int partition) {
        return requested.stream()
                .filter(key -> key.partition() == partition
                        && (key.topicId().equals(topicId) || name(key.topicId()).equals(name)))
                .findFirst()
                .orElseThrow();
    }
}
