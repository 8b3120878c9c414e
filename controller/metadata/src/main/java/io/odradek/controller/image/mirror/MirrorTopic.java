package io.odradek.controller.image.mirror;

import io.odradek.wire.api.MirrorState;
import io.odradek.wire.control.metadata.Uuid;
import io.odradek.wire.control.mirror.MirrorCheckpoint;
import io.odradek.wire.control.mirror.MirrorPartitionRecord;
import io.odradek.wire.control.mirror.MirrorPhase;
import io.odradek.wire.control.mirror.MirrorTopicRecord;
import io.odradek.wire.control.mirror.TopicRef;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.pcollections.PMap;

/**
 * A topic that is or was copied from another cluster, where it has the same name. Immutable.
 *
 * @param partitions those whose record is not empty
 * @param checkpoint empty if there is none, which places it at offset 0
 */
public record MirrorTopic(
        UUID id,
        MirrorTopicRecord record,
        PMap<Integer, MirrorPartitionRecord> partitions,
        MirrorCheckpoint checkpoint) {
    public String mirror() {
        return record.getMirror();
    }

    public MirrorPhase phase() {
        return record.getPhase();
    }

    /** Whether its copy has not ended, although it may be paused. */
    public boolean isRunning() {
        return phase() != MirrorPhase.SEALING && phase() != MirrorPhase.STOPPED;
    }

    /** Whether it follows the source. */
    public boolean isCopying() {
        return isRunning() && phase() != MirrorPhase.PAUSED;
    }

    public MirrorState state() {
        return switch (phase()) {
            case MIRRORING -> MirrorState.MIRRORING;
            case PAUSED -> MirrorState.PAUSED;
            case DRAINING, SEALING, UNRECOGNIZED -> MirrorState.STOPPING;
            case STOPPED -> MirrorState.STOPPED;
        };
    }

    public MirrorPartitionRecord partition(int index) {
        return partitions.getOrDefault(index, MirrorPartitionRecord.getDefaultInstance());
    }

    public TopicRef ref() {
        return TopicRef.newBuilder()
                .setTopicId(
                        Uuid.newBuilder().setMost(id.getMostSignificantBits()).setLeast(id.getLeastSignificantBits()))
                .setGeneration(record.getGeneration())
                .build();
    }

    /** An offset of a list by partition. A partition that was added later has 0. */
    public static long at(List<Long> offsets, int partition) {
        return partition < offsets.size() ? offsets.get(partition) : 0;
    }

    /** The offset at which the copy ended, for each partition that was rewound. */
    public Map<Integer, Long> rewoundEnds() {
        Map<Integer, Long> ends = new HashMap<>();
        partitions.forEach((index, state) -> {
            if (state.hasParting()
                    && state.getDiscardedTo() > state.getParting().getOffset()) {
                ends.put(index, state.getParting().getOffset());
            }
        });
        return ends;
    }

    /** Whether a failback has to copy it again, and every leader has compared its log. */
    public boolean mustBeReplaced() {
        return partitions.values().stream().anyMatch(state -> state.getFailure().getCopyAgain())
                && partitions.values().stream().noneMatch(state -> state.hasRejoin() && !state.hasFailure());
    }

    public boolean failsOverToCut() {
        return record.getForced() && record.getEndsAtCheckpoint();
    }

    /** Whether this cluster had the topic before, and the source is its copy. */
    public boolean isFailback() {
        return record.getReplacedFromCount() > 0 || record.getCopiedAgain();
    }
}
