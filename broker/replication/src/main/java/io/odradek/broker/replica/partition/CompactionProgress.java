package io.odradek.broker.replica.partition;

import io.odradek.broker.replica.rules.PartitionReplica;
import io.odradek.log.partition.PartitionLog;
import io.odradek.wire.message.FetchRequest;
import io.odradek.wire.message.FetchResponse;

/**
 * How replicas exchange their compaction progress. It travels in two Fetch fields that replication does not otherwise use, so the
 * public message classes keep their constructors. Releases 1 and 2 send the defaults, which count as no progress.
 */
public final class CompactionProgress {
    private static final long ABSENT = Long.MAX_VALUE;

    private CompactionProgress() {}

    /** The value for a follower's {@code HighWatermark}, a tagged field that is omitted for a log that is not compacted. */
    public static long toRequest(PartitionLog log, boolean compacted) {
        return compacted ? log.cleanedTo() : ABSENT;
    }

    /** How far a follower has compacted. */
    public static long of(FetchRequest.FetchPartition request) {
        return request.highWatermark() == ABSENT ? 0 : request.highWatermark();
    }

    /** How far all replicas have compacted, according to the leader; -1 if it does not know. */
    public static long of(FetchResponse.PartitionData response) {
        return response.lastStableOffset();
    }

    /** The value for {@code LastStableOffset} in a response to a follower. */
    static long toResponse(PartitionReplica leader, PartitionLog log) {
        long offset = Math.max(leader.cleanedByAll(), log.compactedByAll());
        return offset > 0 ? offset : -1;
    }
}
