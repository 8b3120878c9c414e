package io.odradek.broker.mirror.sync;

import io.odradek.broker.mirror.host.MirrorException;
import io.odradek.broker.mirror.source.SourceClient;
import io.odradek.broker.mirror.source.SourceConnection;
import io.odradek.broker.mirror.source.SourceMetadata;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.MalformedMessageException;
import io.odradek.wire.codec.WireReader;
import io.odradek.wire.message.ConsumerGroupDescribeRequest;
import io.odradek.wire.message.ConsumerGroupDescribeResponse;
import io.odradek.wire.message.ConsumerProtocolSubscription;
import io.odradek.wire.message.DescribeGroupsRequest;
import io.odradek.wire.message.DescribeGroupsResponse;
import io.odradek.wire.message.ListGroupsResponse.ListedGroup;
import io.odradek.wire.message.ShareGroupDescribeRequest;
import io.odradek.wire.message.ShareGroupDescribeResponse;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Finds the groups whose members are subscribed to some topics at the source. Confined to {@link MirrorHost#loop}. */
final class SourceMembers {
    private final Set<String> topics;
    private final SourceGroups offsets;
    private final Set<String> found = new TreeSet<>();

    private SourceMembers(Set<String> topics, SourceGroups offsets) {
        this.topics = topics;
        this.offsets = offsets;
    }

    /**
     * Completes with a sentence for each group.
     *
     * @param offsets stand in for the subscriptions that a group does not show, such as during a rebalance
     */
    static CompletableFuture<List<String>> read(
            SyncContext context, SourceMetadata source, Set<String> topics, SourceGroups offsets) {
        var members = new SourceMembers(topics, offsets);
        return SourceGroups.forEach(
                        context, source, group -> !group.groupState().equalsIgnoreCase("Empty"), members::describe)
                .thenApply(complete -> {
                    if (!complete) {
                        throw MirrorException.retriable("A group coordinator of the source is unavailable.");
                    }
                    return List.copyOf(members.found);
                });
    }

    private CompletableFuture<Boolean> describe(SourceConnection broker, ListedGroup group) {
        String id = group.groupId();
        return switch (group.groupType().toLowerCase(Locale.ROOT)) {
            case "consumer" -> consumerGroup(broker, id);
            case "share" -> shareGroup(broker, id);
            case "streams" -> {
                note(id, "a Streams application", Optional.empty());
                yield CompletableFuture.completedFuture(true);
            }
            default ->
                group.protocolType().equals("consumer")
                        ? classicGroup(broker, id)
                        : CompletableFuture.completedFuture(true);
        };
    }

    private CompletableFuture<Boolean> consumerGroup(SourceConnection broker, String id) {
        var request = new ConsumerGroupDescribeRequest(List.of(id), false);
        return SourceClient.call(broker.ready(), request, 0, 1, ConsumerGroupDescribeResponse.class)
                .thenApply(response -> {
                    var group = response.groups().getFirst();
                    group.members()
                            .forEach(member -> note(
                                    id,
                                    client(member.clientId(), member.clientHost()),
                                    Optional.of(Stream.concat(
                                                    member.subscribedTopicNames().stream(),
                                                    member.assignment().topicPartitions().stream()
                                                            .map(
                                                                    ConsumerGroupDescribeResponse.TopicPartitions
                                                                            ::topicName))
                                            .toList())));
                    return isAnswer(id, group.errorCode());
                });
    }

    private CompletableFuture<Boolean> shareGroup(SourceConnection broker, String id) {
        var request = new ShareGroupDescribeRequest(List.of(id), false);
        return SourceClient.call(broker.ready(), request, 0, 1, ShareGroupDescribeResponse.class)
                .thenApply(response -> {
                    var group = response.groups().getFirst();
                    group.members()
                            .forEach(member -> note(
                                    id,
                                    client(member.clientId(), member.clientHost()),
                                    Optional.of(member.subscribedTopicNames())));
                    return isAnswer(id, group.errorCode());
                });
    }

    private CompletableFuture<Boolean> classicGroup(SourceConnection broker, String id) {
        var request = new DescribeGroupsRequest(List.of(id), false);
        return SourceClient.call(broker.ready(), request, 0, 5, DescribeGroupsResponse.class)
                .thenApply(response -> {
                    var group = response.groups().getFirst();
                    group.members()
                            .forEach(member -> note(
                                    id,
                                    client(member.clientId(), member.clientHost()),
                                    subscription(member.memberMetadata())));
                    return isAnswer(id, group.errorCode());
                });
    }

    /** A group that also reads a topic which the mirror's user may not see is not described. */
    private boolean isAnswer(String group, short errorCode) {
        if (errorCode != ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()) {
            return SourceGroups.isAnswer(errorCode);
        }
        note(group, "a client", Optional.empty());
        return true;
    }

    /** Every version begins with the topics. */
    private static Optional<List<String>> subscription(ByteBuffer metadata) {
        try {
            var in = new WireReader(metadata.duplicate());
            var _ = in.int16("version");
            return Optional.of(ConsumerProtocolSubscription.read(in, (short) 0).topics());
        } catch (MalformedMessageException _) {
            return Optional.empty();
        }
    }

    private static String client(String clientId, String host) {
        return "client '%s' at %s".formatted(clientId, host.replaceFirst("^/", ""));
    }

    private void note(String group, String member, Optional<List<String>> subscribed) {
        subscribed
                .map(names -> names.stream().filter(topics::contains))
                .orElseGet(() -> topics.stream()
                        .filter(topic -> offsets.of(topic).stream()
                                .anyMatch(committed -> committed.getGroup().equals(group))))
                .min(Comparator.naturalOrder())
                .ifPresent(topic -> found.add(
                        "Group '%s' still reads '%s' at the source, with %s.".formatted(group, topic, member)));
    }
}
