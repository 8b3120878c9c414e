package io.odradek.broker.coordinator.group.offsets;

import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.broker.coordinator.group.common.GroupSettings;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.coordinator.OffsetCommitKey;
import io.odradek.wire.message.OffsetCommitRequest;
import io.odradek.wire.message.OffsetCommitRequest.OffsetCommitRequestPartition;
import io.odradek.wire.message.OffsetCommitRequest.OffsetCommitRequestTopic;
import io.odradek.wire.message.OffsetCommitResponse;
import io.odradek.wire.message.OffsetCommitResponse.OffsetCommitResponsePartition;
import io.odradek.wire.message.OffsetCommitResponse.OffsetCommitResponseTopic;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Handles OffsetCommit. The caller has already checked that the member may commit. */
public final class OffsetCommits {
    private static final int COMMIT_BYTES_MAX = 32 << 20;
    private static final int RECORD_OVERHEAD_BYTES = 80;

    private final int metadataMax;
    private final Runnable committed;

    /**
     * @param committed called for each committed offset
     */
    public OffsetCommits(GroupSettings.Offsets settings, Runnable committed) {
        this.committed = committed;
        this.metadataMax = settings.metadataMaxBytes();
    }

    public OffsetCommitResponse commit(OffsetCommitRequest request, StepTime now, CoordinatorEffects out) {
        // Versions 2 to 4 may carry a retention time; clients since KIP-211 send none.
        long expireTimestampMs = request.retentionTimeMs() < 0 ? -1 : now.wallMs() + request.retentionTimeMs();
        List<OffsetCommitResponseTopic> topics =
                new ArrayList<>(request.topics().size());
        for (OffsetCommitRequestTopic topic : request.topics()) {
            topics.add(topicResponse(
                    topic,
                    partition -> commit(request.groupId(), topic, partition, expireTimestampMs, now, out)
                            .code()));
        }
        return OffsetCommitResponse.builder().topics(List.copyOf(topics)).build();
    }

    /** An upper bound on the heap that the request adds to {@code table}. */
    public long growthBytes(OffsetCommitRequest request, OffsetTable table) {
        Map<String, Map<Integer, CommittedOffset>> topics = table.of(request.groupId());
        long bytes = 0;
        for (OffsetCommitRequestTopic topic : request.topics()) {
            Map<Integer, CommittedOffset> known = topics.getOrDefault(topic.name(), Map.of());
            bytes += known.isEmpty() ? OffsetSizes.topic(topic.name()) : 0;
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                String metadata = Objects.requireNonNullElse(partition.committedMetadata(), "");
                if (metadata.length() <= metadataMax) {
                    bytes += Math.max(
                            0,
                            OffsetSizes.offset(metadata) - OffsetSizes.offset(known.get(partition.partitionIndex())));
                }
            }
        }
        return bytes;
    }

    /** Each record repeats the group id and the topic, so a small request can need more than one append may have. */
    public void checkSize(OffsetCommitRequest request) {
        long bytes = 0;
        int groupBytes = utf8Bytes(request.groupId());
        for (OffsetCommitRequestTopic topic : request.topics()) {
            long keyBytes = (long) groupBytes + utf8Bytes(topic.name());
            for (OffsetCommitRequestPartition partition : topic.partitions()) {
                bytes += accepts(partition)
                        ? RECORD_OVERHEAD_BYTES + keyBytes + utf8Bytes(partition.committedMetadata())
                        : 0;
            }
        }
        if (bytes > COMMIT_BYTES_MAX) {
            throw new GroupException(
                    ErrorCode.INVALID_COMMIT_OFFSET_SIZE,
                    "The offsets take %d bytes, and one commit may have %d; commit fewer at a time."
                            .formatted(bytes, COMMIT_BYTES_MAX));
        }
    }

    private static int utf8Bytes(@Nullable String text) {
        return text == null || text.isEmpty() ? 0 : text.getBytes(StandardCharsets.UTF_8).length;
    }

    /** Whether the offset's metadata is short enough to be stored. */
    public boolean accepts(OffsetCommitRequestPartition partition) {
        String metadata = partition.committedMetadata();
        return metadata == null || metadata.length() <= metadataMax;
    }

    private ErrorCode commit(
            String groupId,
            OffsetCommitRequestTopic topic,
            OffsetCommitRequestPartition partition,
            long expireTimestampMs,
            StepTime now,
            CoordinatorEffects out) {
        String metadata = partition.committedMetadata();
        if (!accepts(partition)) {
            return ErrorCode.OFFSET_METADATA_TOO_LARGE;
        }
        // Version 1 carries a commit timestamp from the client.
        long commitTimestampMs = partition.commitTimestamp() < 0 ? now.wallMs() : partition.commitTimestamp();
        CommittedOffset offset = new CommittedOffset(
                partition.committedOffset(),
                partition.committedLeaderEpoch(),
                metadata == null ? "" : metadata,
                commitTimestampMs,
                expireTimestampMs,
                topic.topicId());
        out.append(offset.record(new OffsetCommitKey(groupId, topic.name(), partition.partitionIndex())));
        committed.run();
        return ErrorCode.NONE;
    }

    /** A response with the same error for every partition of the request. */
    public static OffsetCommitResponse errorResponse(OffsetCommitRequest request, ErrorCode error) {
        return OffsetCommitResponse.builder()
                .topics(request.topics().stream()
                        .map(topic -> topicResponse(topic, _ -> error.code()))
                        .toList())
                .build();
    }

    private static OffsetCommitResponseTopic topicResponse(
            OffsetCommitRequestTopic topic, ToIntFunction<OffsetCommitRequestPartition> errorOf) {
        List<OffsetCommitResponsePartition> partitions =
                new ArrayList<>(topic.partitions().size());
        for (OffsetCommitRequestPartition partition : topic.partitions()) {
            partitions.add(new OffsetCommitResponsePartition(
                    partition.partitionIndex(), (short) errorOf.applyAsInt(partition)));
        }
        return OffsetCommitResponseTopic.builder()
                .name(topic.name())
                .topicId(topic.topicId())
                .partitions(List.copyOf(partitions))
                .build();
    }
}
