package io.odradek.broker.api.share;

import io.odradek.broker.fetch.LogSlices;
import io.odradek.broker.metadata.MetadataView;
import io.odradek.broker.net.handler.RequestContext;
import io.odradek.broker.net.handler.Responder;
import io.odradek.broker.replica.rules.PartitionKey;
import io.odradek.broker.share.AcquireLimits;
import io.odradek.broker.share.AcquisitionResult;
import io.odradek.broker.share.ShareCall;
import io.odradek.broker.share.ShareCallResult;
import io.odradek.broker.share.SharePartitionManager;
import io.odradek.broker.share.rules.Acknowledgement;
import io.odradek.controller.image.BrokerImage;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.PartitionImage;
import io.odradek.controller.image.owner.TopicOwners;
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

/** Handles ShareFetch and ShareAcknowledge, the two APIs of a share session. Thread-safe. */
record ShareSessionHandlers(SharePartitionManager sharePartitions, MetadataView metadata) {
    private static final byte RECORD_LIMIT = 1;
    private static final short ACK_LOCK_TIMEOUT_VERSION = 2;

    /** The default of {@code fetch.max.bytes}. */
    private static final int MAX_BYTES = 55 << 20;

    private static final String MISSING_IDS = "A share session requires a group id and a member id.";

    void fetch(RequestContext context, ShareFetchRequest request, Responder responder) {
        Map<PartitionKey, List<Acknowledgement>> acknowledgements = new LinkedHashMap<>();
        List<PartitionKey> added = new ArrayList<>();
        for (ShareFetchRequest.FetchTopic topic : request.topics()) {
            for (ShareFetchRequest.FetchPartition partition : topic.partitions()) {
                PartitionKey key = new PartitionKey(topic.topicId(), partition.partitionIndex());
                added.add(key);
                partition
                        .acknowledgementBatches()
                        .forEach(batch -> acknowledgements
                                .computeIfAbsent(key, _ -> new ArrayList<>())
                                .add(new Acknowledgement(
                                        batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes())));
            }
        }
        String group = Objects.requireNonNullElse(request.groupId(), "");
        String member = Objects.requireNonNullElse(request.memberId(), "");
        if (group.isEmpty() || member.isEmpty()) {
            responder.reply(fetchError(request, ErrorCode.INVALID_REQUEST, MISSING_IDS));
            return;
        }
        if (request.shareSessionEpoch() == ShareCall.OPEN && !acknowledgements.isEmpty()) {
            responder.reply(fetchError(
                    request,
                    ErrorCode.INVALID_REQUEST,
                    "The first request of a share session must not contain acknowledgements."));
            return;
        }
        List<PartitionKey> forgotten = request.forgottenTopicsData().stream()
                .flatMap(topic -> topic.partitions().stream().map(index -> new PartitionKey(topic.topicId(), index)))
                .toList();
        AcquireLimits limits = request.isRenewAck()
                ? AcquireLimits.NONE
                : new AcquireLimits(
                        request.maxRecords(),
                        Math.min(MAX_BYTES, request.maxBytes()),
                        request.shareAcquireMode() == RECORD_LIMIT,
                        true);
        var call = new ShareCall(
                group,
                member,
                request.shareSessionEpoch(),
                acknowledgements,
                added,
                forgotten,
                limits,
                request.maxWaitMs(),
                context.permissions(),
                responder::isAwaited,
                request.minBytes());
        responder.worksOn(sharePartitions.shardOf(member));
        sharePartitions.serve(call, result -> responder.reply(fetchResponse(context, group, result)));
    }

    private ShareFetchResponse fetchResponse(RequestContext context, String group, ShareCallResult result) {
        LeaderHints leaders = new LeaderHints(metadata.current(), context);
        Set<PartitionKey> keys = new LinkedHashSet<>(result.acknowledged().keySet());
        keys.addAll(result.acquired().keySet());
        Map<UUID, List<ShareFetchResponse.PartitionData>> topics = new LinkedHashMap<>();
        for (PartitionKey key : keys) {
            AcquisitionResult acquisitionResult = result.acquired().getOrDefault(key, AcquisitionResult.EMPTY);
            ErrorCode acknowledged = result.acknowledged().getOrDefault(key, ErrorCode.NONE);
            topics.computeIfAbsent(key.topicId(), _ -> new ArrayList<>())
                    .add(new ShareFetchResponse.PartitionData(
                            key.partition(),
                            acquisitionResult.error().code(),
                            null,
                            acknowledged.code(),
                            message(acknowledged),
                            leaders.of(
                                    key,
                                    acquisitionResult.error() == ErrorCode.NONE
                                            ? acknowledged
                                            : acquisitionResult.error(),
                                    ShareFetchResponse.LeaderIdAndEpoch::new),
                            LogSlices.toRecordData(acquisitionResult.slices()),
                            acquisitionResult.acquired().stream()
                                    .map(span -> new ShareFetchResponse.AcquiredRecords(
                                            span.first(),
                                            span.last(),
                                            span.value().shortValue()))
                                    .toList()));
        }
        return new ShareFetchResponse(
                0,
                result.error().code(),
                result.message(),
                sharePartitions.lockMs(leaders.image, group),
                topics.entrySet().stream()
                        .map(one -> new ShareFetchResponse.ShareFetchableTopicResponse(one.getKey(), one.getValue()))
                        .toList(),
                leaders.endpoints(
                        (id, at, rack) -> new ShareFetchResponse.NodeEndpoint(id, at.host(), at.port(), rack)));
    }

    static Response fetchError(ShareFetchRequest request, ErrorCode error, @Nullable String message) {
        return ShareFetchResponse.builder()
                .errorCode(error.code())
                .errorMessage(message)
                .build();
    }

    void acknowledge(RequestContext context, ShareAcknowledgeRequest request, Responder responder) {
        String group = Objects.requireNonNullElse(request.groupId(), "");
        String member = Objects.requireNonNullElse(request.memberId(), "");
        if (group.isEmpty() || member.isEmpty()) {
            responder.reply(acknowledgeError(request, ErrorCode.INVALID_REQUEST, MISSING_IDS));
            return;
        }
        if (request.shareSessionEpoch() == ShareCall.OPEN) {
            responder.reply(acknowledgeError(
                    request,
                    ErrorCode.INVALID_SHARE_SESSION_EPOCH,
                    "Only a ShareFetch request can open a share session."));
            return;
        }
        Map<PartitionKey, List<Acknowledgement>> acknowledgements = new LinkedHashMap<>();
        for (ShareAcknowledgeRequest.AcknowledgeTopic topic : request.topics()) {
            for (ShareAcknowledgeRequest.AcknowledgePartition partition : topic.partitions()) {
                PartitionKey key = new PartitionKey(topic.topicId(), partition.partitionIndex());
                partition
                        .acknowledgementBatches()
                        .forEach(batch -> acknowledgements
                                .computeIfAbsent(key, _ -> new ArrayList<>())
                                .add(new Acknowledgement(
                                        batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes())));
            }
        }
        var call = new ShareCall(
                group,
                member,
                request.shareSessionEpoch(),
                acknowledgements,
                List.of(),
                List.of(),
                AcquireLimits.NONE,
                0,
                context.permissions(),
                responder::isAwaited);
        sharePartitions.serve(call, result -> responder.reply(acknowledgeResponse(context, group, result)));
    }

    private ShareAcknowledgeResponse acknowledgeResponse(RequestContext context, String group, ShareCallResult result) {
        LeaderHints leaders = new LeaderHints(metadata.current(), context);
        Map<UUID, List<ShareAcknowledgeResponse.PartitionData>> topics = new LinkedHashMap<>();
        result.acknowledged()
                .forEach((key, error) -> topics.computeIfAbsent(key.topicId(), _ -> new ArrayList<>())
                        .add(new ShareAcknowledgeResponse.PartitionData(
                                key.partition(),
                                error.code(),
                                message(error),
                                leaders.of(key, error, ShareAcknowledgeResponse.LeaderIdAndEpoch::new))));
        return new ShareAcknowledgeResponse(
                0,
                result.error().code(),
                result.message(),
                context.apiVersion() >= ACK_LOCK_TIMEOUT_VERSION ? sharePartitions.lockMs(leaders.image, group) : 0,
                topics.entrySet().stream()
                        .map(one -> new ShareAcknowledgeResponse.ShareAcknowledgeTopicResponse(
                                one.getKey(), one.getValue()))
                        .toList(),
                leaders.endpoints(
                        (id, at, rack) -> new ShareAcknowledgeResponse.NodeEndpoint(id, at.host(), at.port(), rack)));
    }

    static Response acknowledgeError(ShareAcknowledgeRequest request, ErrorCode error, @Nullable String message) {
        return ShareAcknowledgeResponse.builder()
                .errorCode(error.code())
                .errorMessage(message)
                .build();
    }

    private static @Nullable String message(ErrorCode acknowledged) {
        return acknowledged == ErrorCode.INVALID_RECORD_STATE
                ? "The member has not acquired all of these records: their acquisition locks have"
                        + " expired (share.record.lock.duration.ms), or the group does not allow renewal"
                        + " (share.renew.acknowledge.enable)."
                : null;
    }

    /** Collects the current-leader hints and their endpoints for a response (KIP-951). */
    private static final class LeaderHints {
        private interface Endpoint<E> {
            E of(int id, BrokerImage.Endpoint at, @Nullable String rack);
        }

        private final ClusterImage image;
        private final String listener;
        private final long wallMs;
        private final Set<Integer> hinted = new TreeSet<>();

        LeaderHints(ClusterImage image, RequestContext client) {
            this.image = image;
            this.listener = client.listener();
            this.wallMs = client.shard().wallClockMs();
        }

        <L> L of(PartitionKey key, ErrorCode error, BiFunction<Integer, Integer, L> leader) {
            @Nullable
            PartitionImage at = error == ErrorCode.NOT_LEADER_OR_FOLLOWER
                    ? image.partition(key.topicId(), key.partition()).orElse(null)
                    : null;
            if (at == null || at.leader() < 0 || new TopicOwners(image).redirects(key.topicId(), wallMs)) {
                return leader.apply(-1, -1);
            }
            hinted.add(at.leader());
            return leader.apply(at.leader(), at.leaderEpoch());
        }

        <E> List<E> endpoints(Endpoint<E> endpoint) {
            List<E> all = new ArrayList<>(0);
            for (int id : hinted) {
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
