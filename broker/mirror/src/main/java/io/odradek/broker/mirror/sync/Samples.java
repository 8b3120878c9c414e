package io.odradek.broker.mirror.sync;

import io.odradek.controller.image.Uuids;
import io.odradek.wire.control.mirror.GroupOffset;
import io.odradek.wire.control.mirror.GroupOffsets;
import io.odradek.wire.control.mirror.MirrorCheckpoint;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Operations on the offsets that were read from a source. Pure. */
final class Samples {
    private Samples() {}

    /** Whether every partition exists here, and has arrived up to its end. */
    static boolean reaches(@Nullable MirrorCheckpoint here, List<Long> ends) {
        return here != null
                && here.getEndOffsetsCount() >= ends.size()
                && IntStream.range(0, ends.size()).allMatch(index -> here.getEndOffsets(index) >= ends.get(index));
    }

    /** The offsets for {@code topic}, in a fixed order, and none beyond its partition's end. */
    static List<GroupOffsets> within(Collection<GroupOffsets> groups, UUID topic, List<Long> ends) {
        return groups.stream()
                .sorted(Comparator.comparing(GroupOffsets::getGroup))
                .map(group -> GroupOffsets.newBuilder()
                        .setGroup(group.getGroup())
                        .setTopicId(Uuids.toProto(topic))
                        .addAllOffsets(group.getOffsetsList().stream()
                                .filter(offset -> offset.getPartition() >= 0
                                        && offset.getPartition() < ends.size()
                                        && offset.getOffset() >= 0)
                                .sorted(Comparator.comparingInt(GroupOffset::getPartition))
                                .map(offset -> offset.toBuilder()
                                        .setOffset(Math.min(offset.getOffset(), ends.get(offset.getPartition())))
                                        .build())
                                .toList())
                        .build())
                .filter(group ->
                        group.getOffsetsCount() > 0 && !group.getGroup().isEmpty())
                .toList();
    }
}
