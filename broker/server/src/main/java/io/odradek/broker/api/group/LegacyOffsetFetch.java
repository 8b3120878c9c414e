package io.odradek.broker.api.group;

import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Limits;
import io.odradek.wire.message.OffsetFetchRequest;
import io.odradek.wire.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.odradek.wire.message.OffsetFetchRequest.OffsetFetchRequestTopic;
import io.odradek.wire.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.odradek.wire.message.OffsetFetchResponse;
import io.odradek.wire.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.odradek.wire.message.OffsetFetchResponse.OffsetFetchResponsePartition;
import io.odradek.wire.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import io.odradek.wire.message.OffsetFetchResponse.OffsetFetchResponseTopic;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts to and from OffsetFetch versions before 8, which carry a single group in top-level fields. */
final class LegacyOffsetFetch {
    /** Earlier versions can report errors only per partition. */
    private static final short TOP_LEVEL_ERROR_VERSION = 2;

    private LegacyOffsetFetch() {}

    static OffsetFetchRequestGroup group(OffsetFetchRequest request) {
        @Nullable List<OffsetFetchRequestTopic> topics = request.topics();
        return new OffsetFetchRequestGroup(
                request.groupId(),
                null,
                -1,
                topics == null
                        ? null
                        : topics.stream()
                                .map(t ->
                                        new OffsetFetchRequestTopics(t.name(), Limits.ZERO_UUID, t.partitionIndexes()))
                                .toList());
    }

    static OffsetFetchResponse response(OffsetFetchRequest request, short version, OffsetFetchResponseGroup result) {
        if (result.errorCode() != ErrorCode.NONE.code()) {
            return version >= TOP_LEVEL_ERROR_VERSION
                    ? OffsetFetchResponse.builder()
                            .errorCode(result.errorCode())
                            .build()
                    : failEveryPartition(request, result.errorCode());
        }
        return OffsetFetchResponse.builder()
                .topics(result.topics().stream()
                        .map(t -> new OffsetFetchResponseTopic(
                                t.name(),
                                t.partitions().stream()
                                        .map(LegacyOffsetFetch::partition)
                                        .toList()))
                        .toList())
                .build();
    }

    private static OffsetFetchResponsePartition partition(OffsetFetchResponsePartitions p) {
        return new OffsetFetchResponsePartition(
                p.partitionIndex(), p.committedOffset(), p.committedLeaderEpoch(), p.metadata(), p.errorCode());
    }

    private static OffsetFetchResponse failEveryPartition(OffsetFetchRequest request, short error) {
        @Nullable List<OffsetFetchRequestTopic> topics = request.topics();
        return OffsetFetchResponse.builder()
                .topics(
                        topics == null
                                ? List.of()
                                : topics.stream().map(t -> failed(t, error)).toList())
                .build();
    }

    private static OffsetFetchResponseTopic failed(OffsetFetchRequestTopic topic, short error) {
        return new OffsetFetchResponseTopic(
                topic.name(),
                topic.partitionIndexes().stream()
                        .map(p -> new OffsetFetchResponsePartition(p, -1, -1, "", error))
                        .toList());
    }
}
