package io.odradek.sim.client;

import io.odradek.sim.client.GroupEvent.CommitCompleted;
import io.odradek.sim.client.GroupEvent.CommitSent;
import io.odradek.sim.client.GroupEvent.FetchSent;
import io.odradek.sim.client.GroupEvent.Fetched;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.message.OffsetCommitRequest;
import io.odradek.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.odradek.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.odradek.wire.message.OffsetCommitResponse;
import io.odradek.wire.message.OffsetCommitResponse.OffsetCommitResponsePartition;
import io.odradek.wire.message.OffsetCommitResponse.OffsetCommitResponseTopic;
import io.odradek.wire.message.OffsetFetchRequest;
import io.odradek.wire.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.odradek.wire.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.odradek.wire.message.OffsetFetchResponse;
import io.odradek.wire.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.odradek.wire.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import io.odradek.wire.message.OffsetFetchResponse.OffsetFetchResponseTopics;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Commits and fetches a group's offsets, and records every request and response in the {@link ClientHistory}. */
final class GroupOffsetClient {
    private static final int COMMIT_VERSION = 9;
    private static final int FETCH_VERSION = 9;
    private static final long TIMEOUT_MS = 3000;

    /** The member identity that a request carries. */
    record Sender(String memberId, @Nullable String instanceId, int epoch) {
        /** A client outside the group, which may only fetch. */
        static final Sender NON_MEMBER = new Sender("", null, -1);
    }

    private final CoordinatorClient coordinatorClient;
    private final ClientHistory history;
    private int commits;
    private int fetches;

    GroupOffsetClient(CoordinatorClient coordinatorClient, ClientHistory history) {
        this.coordinatorClient = coordinatorClient;
        this.history = history;
    }

    private int host() {
        return coordinatorClient.client().host();
    }

    private static <T> Map<String, List<T>> byTopic(
            Collection<SimPartition> all, java.util.function.Function<SimPartition, T> map) {
        return all.stream()
                .sorted()
                .collect(Collectors.groupingBy(
                        SimPartition::topic, TreeMap::new, Collectors.mapping(map, Collectors.toList())));
    }

    /** The overall outcome of a commit. */
    enum Outcome {
        KEPT,
        /** The coordinator rejected the member's id or epoch. */
        REFUSED,
        /** The outcome is unknown. */
        LOST
    }

    void commit(Sender sender, Map<SimPartition, Long> positions, Consumer<Outcome> done) {
        if (positions.isEmpty()) {
            done.accept(Outcome.KEPT);
            return;
        }
        String group = coordinatorClient.group();
        String id = host() + "/" + commits++;
        List<OffsetCommitRequestTopic> topics = new ArrayList<>();
        byTopic(positions.keySet(), at -> {
                    long offset = positions.getOrDefault(at, 0L);
                    history.onGroupEvent(new CommitSent(group, at, offset, id));
                    return OffsetCommitRequestPartition.builder()
                            .partitionIndex(at.partition())
                            .committedOffset(offset)
                            .committedLeaderEpoch(-1)
                            .committedMetadata(id)
                            .build();
                })
                .forEach((topic, partitions) -> topics.add(OffsetCommitRequestTopic.builder()
                        .name(topic)
                        .partitions(partitions)
                        .build()));
        coordinatorClient.request(
                OffsetCommitRequest.builder()
                        .groupId(group)
                        .generationIdOrMemberEpoch(sender.epoch)
                        .memberId(sender.memberId)
                        .groupInstanceId(sender.instanceId)
                        .topics(topics)
                        .build(),
                COMMIT_VERSION,
                TIMEOUT_MS,
                response -> done.accept(committed(id, (OffsetCommitResponse) response)),
                reason -> done.accept(Outcome.LOST));
    }

    private Outcome committed(String id, OffsetCommitResponse response) {
        Outcome overall = Outcome.KEPT;
        for (OffsetCommitResponseTopic topic : response.topics()) {
            for (OffsetCommitResponsePartition partition : topic.partitions()) {
                SimPartition at = new SimPartition(topic.name(), partition.partitionIndex());
                ErrorCode error = ErrorCode.forCode(partition.errorCode());
                Outcome one = switch (error) {
                    case NONE -> Outcome.KEPT;
                    case ILLEGAL_GENERATION,
                            UNKNOWN_MEMBER_ID,
                            REBALANCE_IN_PROGRESS,
                            FENCED_INSTANCE_ID,
                            STALE_MEMBER_EPOCH,
                            GROUP_ID_NOT_FOUND,
                            UNKNOWN_TOPIC_OR_PARTITION -> Outcome.REFUSED;
                    default -> {
                        if (!coordinatorClient.shouldRetry(error)) {
                            reportUnexpected("OffsetCommit", error);
                        }
                        yield Outcome.LOST;
                    }
                };
                if (one != Outcome.LOST) {
                    history.onGroupEvent(new CommitCompleted(coordinatorClient.group(), at, id, one == Outcome.KEPT));
                }
                overall = one == Outcome.KEPT ? overall : one;
            }
        }
        return overall;
    }

    private void reportUnexpected(String of, ErrorCode error) {
        history.unexpected(
                "client %d of group %s".formatted(host(), coordinatorClient.group()),
                "unexpected %s from %s".formatted(error, of));
    }

    /**
     * Sends one OffsetFetch, without retries.
     *
     * @param done receives -1 for partitions without a committed offset
     */
    void fetch(
            Sender sender,
            Collection<SimPartition> partitions,
            Consumer<Map<SimPartition, Long>> done,
            Consumer<String> failed) {
        String group = coordinatorClient.group();
        int requestId = host() * Fetched.REQUEST_IDS_PER_CLIENT + fetches++;
        history.onGroupEvent(new FetchSent(group, requestId));
        List<OffsetFetchRequestTopics> topics = new ArrayList<>();
        byTopic(partitions, SimPartition::partition)
                .forEach((topic, numbers) -> topics.add(OffsetFetchRequestTopics.builder()
                        .name(topic)
                        .partitionIndexes(numbers)
                        .build()));
        coordinatorClient.request(
                OffsetFetchRequest.builder()
                        .groups(List.of(OffsetFetchRequestGroup.builder()
                                .groupId(group)
                                .memberId(sender.memberId.isEmpty() ? null : sender.memberId)
                                .memberEpoch(sender.epoch)
                                .topics(topics)
                                .build()))
                        .requireStable(true)
                        .build(),
                FETCH_VERSION,
                TIMEOUT_MS,
                response -> {
                    Map<SimPartition, Long> offsets = new HashMap<>();
                    OffsetFetchResponseGroup one =
                            ((OffsetFetchResponse) response).groups().getFirst();
                    ErrorCode error = fetched(requestId, one, offsets);
                    if (error == ErrorCode.NONE) {
                        done.accept(offsets);
                    } else {
                        failed.accept(error.name());
                    }
                },
                failed);
    }

    private ErrorCode fetched(int requestId, OffsetFetchResponseGroup response, Map<SimPartition, Long> offsets) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        switch (error) {
            case NONE, UNKNOWN_MEMBER_ID, STALE_MEMBER_EPOCH -> {}
            default -> {
                if (!coordinatorClient.shouldRetry(error)) {
                    reportUnexpected("OffsetFetch", error);
                }
            }
        }
        for (OffsetFetchResponseTopics topic : response.topics()) {
            for (OffsetFetchResponsePartitions partition : topic.partitions()) {
                SimPartition at = new SimPartition(topic.name(), partition.partitionIndex());
                ErrorCode here = ErrorCode.forCode(partition.errorCode());
                if (here == ErrorCode.NONE && error == ErrorCode.NONE) {
                    String id = partition.metadata();
                    history.onGroupEvent(new Fetched(
                            coordinatorClient.group(),
                            requestId,
                            coordinatorClient.coordinator(),
                            at,
                            partition.committedOffset(),
                            id == null ? "" : id));
                    offsets.put(at, partition.committedOffset());
                } else if (error == ErrorCode.NONE) {
                    error = here;
                }
            }
        }
        return error;
    }
}
