package io.odradek.broker.api.share;

import io.odradek.broker.fetch.Slices;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.RequestContext;
import io.odradek.broker.net.Responder;
import io.odradek.broker.queue.Queues;
import io.odradek.broker.queue.ShareAnswer;
import io.odradek.broker.queue.ShareCall;
import io.odradek.broker.queue.Taken;
import io.odradek.broker.queue.Want;
import io.odradek.broker.queue.rules.Acknowledgement;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Response;
import io.odradek.wire.message.ShareAcknowledgeRequest;
import io.odradek.wire.message.ShareAcknowledgeResponse;
import io.odradek.wire.message.ShareFetchRequest;
import io.odradek.wire.message.ShareFetchResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** ShareFetch and ShareAcknowledge: both are calls of a share session. Thread-safe. */
record ShareFetches(Queues queues, MetadataView metadata) {
    private static final byte RECORD_LIMIT = 1;
    private static final short TELLS_LOCK_WITH_ACKNOWLEDGEMENT = 2;

    /** As {@code fetch.max.bytes} is by default. */
    private static final int BYTES_MAX = 55 << 20;

    private static final String NAMELESS = "A share session needs the ids of a group and a member.";

    void fetch(RequestContext context, ShareFetchRequest request, Responder responder) {
        Map<PartitionKey, List<Acknowledgement>> said = new LinkedHashMap<>();
        List<PartitionKey> added = new ArrayList<>();
        for (ShareFetchRequest.FetchTopic topic : request.topics()) {
            for (ShareFetchRequest.FetchPartition partition : topic.partitions()) {
                PartitionKey key = new PartitionKey(topic.topicId(), partition.partitionIndex());
                added.add(key);
                partition
                        .acknowledgementBatches()
                        .forEach(batch -> said.computeIfAbsent(key, _ -> new ArrayList<>())
                                .add(new Acknowledgement(
                                        batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes())));
            }
        }
        String group = Objects.requireNonNullElse(request.groupId(), "");
        String member = Objects.requireNonNullElse(request.memberId(), "");
        if (group.isEmpty() || member.isEmpty()) {
            responder.reply(fetchRefusal(request, ErrorCode.INVALID_REQUEST, NAMELESS));
            return;
        }
        if (request.shareSessionEpoch() == ShareCall.OPEN && !said.isEmpty()) {
            responder.reply(fetchRefusal(
                    request, ErrorCode.INVALID_REQUEST, "The first request of a session acknowledges nothing."));
            return;
        }
        List<PartitionKey> forgotten = request.forgottenTopicsData().stream()
                .flatMap(topic -> topic.partitions().stream().map(index -> new PartitionKey(topic.topicId(), index)))
                .toList();
        Want want = request.isRenewAck()
                ? Want.NOTHING
                : new Want(
                        request.maxRecords(),
                        Math.min(BYTES_MAX, request.maxBytes()),
                        request.shareAcquireMode() == RECORD_LIMIT,
                        true);
        var call = new ShareCall(
                group,
                member,
                request.shareSessionEpoch(),
                said,
                added,
                forgotten,
                want,
                request.maxWaitMs(),
                context.rights(),
                responder::isAwaited,
                request.minBytes());
        responder.worksOn(queues.shardOf(member));
        queues.serve(call, answer -> responder.reply(fetched(context, group, answer)));
    }

    private ShareFetchResponse fetched(RequestContext context, String group, ShareAnswer answer) {
        Leaders leaders = new Leaders(metadata.current(), context.listener());
        Set<PartitionKey> keys = new LinkedHashSet<>(answer.acknowledged().keySet());
        keys.addAll(answer.taken().keySet());
        Map<UUID, List<ShareFetchResponse.PartitionData>> topics = new LinkedHashMap<>();
        for (PartitionKey key : keys) {
            Taken taken = answer.taken().getOrDefault(key, Taken.NOTHING);
            ErrorCode acknowledged = answer.acknowledged().getOrDefault(key, ErrorCode.NONE);
            topics.computeIfAbsent(key.topicId(), _ -> new ArrayList<>())
                    .add(new ShareFetchResponse.PartitionData(
                            key.partition(),
                            taken.error().code(),
                            null,
                            acknowledged.code(),
                            message(acknowledged),
                            leaders.of(
                                    key,
                                    taken.error() == ErrorCode.NONE ? acknowledged : taken.error(),
                                    ShareFetchResponse.LeaderIdAndEpoch::new),
                            Slices.toSend(taken.slices()),
                            taken.acquired().stream()
                                    .map(span -> new ShareFetchResponse.AcquiredRecords(
                                            span.first(),
                                            span.last(),
                                            span.value().shortValue()))
                                    .toList()));
        }
        return new ShareFetchResponse(
                0,
                answer.error().code(),
                answer.message(),
                queues.lockMs(leaders.image, group),
                topics.entrySet().stream()
                        .map(one -> new ShareFetchResponse.ShareFetchableTopicResponse(one.getKey(), one.getValue()))
                        .toList(),
                leaders.endpoints(
                        (id, at, rack) -> new ShareFetchResponse.NodeEndpoint(id, at.host(), at.port(), rack)));
    }

    static Response fetchRefusal(ShareFetchRequest request, ErrorCode error, @Nullable String message) {
        return ShareFetchResponse.builder()
                .errorCode(error.code())
                .errorMessage(message)
                .build();
    }

    void acknowledge(RequestContext context, ShareAcknowledgeRequest request, Responder responder) {
        String group = Objects.requireNonNullElse(request.groupId(), "");
        String member = Objects.requireNonNullElse(request.memberId(), "");
        if (group.isEmpty() || member.isEmpty()) {
            responder.reply(acknowledgeRefusal(request, ErrorCode.INVALID_REQUEST, NAMELESS));
            return;
        }
        if (request.shareSessionEpoch() == ShareCall.OPEN) {
            responder.reply(acknowledgeRefusal(
                    request, ErrorCode.INVALID_SHARE_SESSION_EPOCH, "Only a fetch opens a session."));
            return;
        }
        Map<PartitionKey, List<Acknowledgement>> said = new LinkedHashMap<>();
        for (ShareAcknowledgeRequest.AcknowledgeTopic topic : request.topics()) {
            for (ShareAcknowledgeRequest.AcknowledgePartition partition : topic.partitions()) {
                PartitionKey key = new PartitionKey(topic.topicId(), partition.partitionIndex());
                partition
                        .acknowledgementBatches()
                        .forEach(batch -> said.computeIfAbsent(key, _ -> new ArrayList<>())
                                .add(new Acknowledgement(
                                        batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes())));
            }
        }
        var call = new ShareCall(
                group,
                member,
                request.shareSessionEpoch(),
                said,
                List.of(),
                List.of(),
                Want.NOTHING,
                0,
                context.rights(),
                responder::isAwaited);
        queues.serve(call, answer -> responder.reply(acknowledged(context, group, answer)));
    }

    private ShareAcknowledgeResponse acknowledged(RequestContext context, String group, ShareAnswer answer) {
        Leaders leaders = new Leaders(metadata.current(), context.listener());
        Map<UUID, List<ShareAcknowledgeResponse.PartitionData>> topics = new LinkedHashMap<>();
        answer.acknowledged()
                .forEach((key, error) -> topics.computeIfAbsent(key.topicId(), _ -> new ArrayList<>())
                        .add(new ShareAcknowledgeResponse.PartitionData(
                                key.partition(),
                                error.code(),
                                message(error),
                                leaders.of(key, error, ShareAcknowledgeResponse.LeaderIdAndEpoch::new))));
        return new ShareAcknowledgeResponse(
                0,
                answer.error().code(),
                answer.message(),
                context.apiVersion() >= TELLS_LOCK_WITH_ACKNOWLEDGEMENT ? queues.lockMs(leaders.image, group) : 0,
                topics.entrySet().stream()
                        .map(one -> new ShareAcknowledgeResponse.ShareAcknowledgeTopicResponse(
                                one.getKey(), one.getValue()))
                        .toList(),
                leaders.endpoints(
                        (id, at, rack) -> new ShareAcknowledgeResponse.NodeEndpoint(id, at.host(), at.port(), rack)));
    }

    static Response acknowledgeRefusal(ShareAcknowledgeRequest request, ErrorCode error, @Nullable String message) {
        return ShareAcknowledgeResponse.builder()
                .errorCode(error.code())
                .errorMessage(message)
                .build();
    }

    private static @Nullable String message(ErrorCode acknowledged) {
        return acknowledged == ErrorCode.INVALID_RECORD_STATE
                ? "The member does not hold all of these records: their locks have ended (share.record.lock.duration.ms), or"
                        + " the group forbids renewing them (share.renew.acknowledge.enable)."
                : null;
    }

    /** Where an answer sends its client (KIP-951). */
    private static final class Leaders {
        private interface Endpoint<E> {
            E of(int id, BrokerImage.Endpoint at, @Nullable String rack);
        }

        private final ClusterImage image;
        private final String listener;
        private final Set<Integer> named = new TreeSet<>();

        Leaders(ClusterImage image, String listener) {
            this.image = image;
            this.listener = listener;
        }

        <L> L of(PartitionKey key, ErrorCode error, BiFunction<Integer, Integer, L> leader) {
            @Nullable
            PartitionImage at = error == ErrorCode.NOT_LEADER_OR_FOLLOWER
                    ? image.partition(key.topicId(), key.partition()).orElse(null)
                    : null;
            if (at == null || at.leader() < 0) {
                return leader.apply(-1, -1);
            }
            named.add(at.leader());
            return leader.apply(at.leader(), at.leaderEpoch());
        }

        <E> List<E> endpoints(Endpoint<E> endpoint) {
            List<E> all = new ArrayList<>(0);
            for (int id : named) {
                @Nullable BrokerImage broker = image.brokers().get(id);
                if (broker != null) {
                    broker.endpoint(listener)
                            .ifPresent(at ->
                                    all.add(endpoint.of(id, at, broker.rack().isEmpty() ? null : broker.rack())));
                }
            }
            return all;
        }
    }
}
