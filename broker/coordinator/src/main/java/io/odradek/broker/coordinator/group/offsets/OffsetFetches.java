package io.odradek.broker.coordinator.group.offsets;

import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Limits;
import io.odradek.wire.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.odradek.wire.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.odradek.wire.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.odradek.wire.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import io.odradek.wire.message.OffsetFetchResponse.OffsetFetchResponseTopics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Handles OffsetFetch. A partition without a committed offset returns offset -1, not an error. */
public final class OffsetFetches {
    private static final long NONE = -1;

    private final OffsetTable table;
    private final RetainedOffsets retained;

    public OffsetFetches(OffsetTable table, RetainedOffsets retained) {
        this.retained = retained;
        this.table = table;
    }

    /**
     * @param stable whether offsets pending in an open transaction return UNSTABLE_OFFSET_COMMIT
     */
    public OffsetFetchResponseGroup fetch(OffsetFetchRequestGroup request, boolean stable) {
        List<OffsetFetchRequestTopics> topics = request.topics();
        List<OffsetFetchResponseTopics> response =
                topics == null ? allOffsets(request.groupId()) : named(request.groupId(), topics);
        return OffsetFetchResponseGroup.builder()
                .groupId(request.groupId())
                .topics(
                        stable
                                ? response.stream()
                                        .map(t -> stable(request.groupId(), t))
                                        .toList()
                                : response)
                .build();
    }

    private OffsetFetchResponseTopics stable(String groupId, OffsetFetchResponseTopics topic) {
        return new OffsetFetchResponseTopics(
                topic.name(),
                topic.topicId(),
                topic.partitions().stream()
                        .map(p -> table.isPending(groupId, topic.name(), p.partitionIndex())
                                ? new OffsetFetchResponsePartitions(
                                        p.partitionIndex(), NONE, -1, "", ErrorCode.UNSTABLE_OFFSET_COMMIT.code())
                                : p)
                        .toList());
    }

    private List<OffsetFetchResponseTopics> allOffsets(String groupId) {
        List<OffsetFetchResponseTopics> response = new ArrayList<>();
        for (Map.Entry<String, Map<Integer, CommittedOffset>> topic :
                table.of(groupId).entrySet()) {
            List<OffsetFetchResponsePartitions> partitions = new ArrayList<>();
            UUID topicId = Limits.ZERO_UUID;
            for (Map.Entry<Integer, CommittedOffset> partition :
                    topic.getValue().entrySet()) {
                if (!isOf(topic.getKey(), retained.topicIdOf(topic.getKey()), partition.getValue())) {
                    continue;
                }
                partitions.add(partitionResponse(partition.getKey(), partition.getValue()));
                if (topicId.equals(Limits.ZERO_UUID)) {
                    topicId = partition.getValue().topicId();
                }
            }
            if (!partitions.isEmpty()) {
                response.add(new OffsetFetchResponseTopics(topic.getKey(), topicId, List.copyOf(partitions)));
            }
        }
        return List.copyOf(response);
    }

    private List<OffsetFetchResponseTopics> named(String groupId, List<OffsetFetchRequestTopics> topics) {
        List<OffsetFetchResponseTopics> response = new ArrayList<>(topics.size());
        for (OffsetFetchRequestTopics topic : topics) {
            List<OffsetFetchResponsePartitions> partitions = new ArrayList<>();
            for (int partition : topic.partitionIndexes()) {
                CommittedOffset offset = table.find(groupId, topic.name(), partition);
                boolean ofOtherTopic = offset != null && !isOf(topic.name(), topic.topicId(), offset);
                partitions.add(partitionResponse(partition, ofOtherTopic ? null : offset));
            }
            response.add(new OffsetFetchResponseTopics(topic.name(), topic.topicId(), List.copyOf(partitions)));
        }
        return List.copyOf(response);
    }

    private boolean isOf(String name, UUID topicId, CommittedOffset offset) {
        return !offset.isForOtherTopicId(topicId) && retained.isVisible(name, offset);
    }

    private static OffsetFetchResponsePartitions partitionResponse(int partition, @Nullable CommittedOffset offset) {
        return OffsetFetchResponsePartitions.builder()
                .partitionIndex(partition)
                .committedOffset(offset == null ? NONE : offset.offset())
                .committedLeaderEpoch(offset == null ? -1 : offset.leaderEpoch())
                .metadata(offset == null ? "" : offset.metadata())
                .build();
    }

    public static OffsetFetchResponseGroup errorResponse(String groupId, ErrorCode error) {
        return OffsetFetchResponseGroup.builder()
                .groupId(groupId)
                .errorCode(error.code())
                .build();
    }
}
