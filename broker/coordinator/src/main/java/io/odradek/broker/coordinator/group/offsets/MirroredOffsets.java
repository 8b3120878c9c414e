package io.odradek.broker.coordinator.group.offsets;

import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.OffsetCommitKey;
import io.odradek.wire.message.OffsetCommitRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides which offsets a cluster mirror may replace: its own earlier ones, and those from before it took over the topic.
 * What a client has committed since then stays.
 *
 * @param mirroredAt the metadata offset at which the mirror chose the new offsets
 * @param always whether to rewrite an unchanged offset, so that no earlier request can replace it
 * @param dryRun whether only the obstacles are wanted
 */
public record MirroredOffsets(long mirroredAt, boolean always, boolean dryRun) {
    public MirroredOffsets(long mirroredAt, boolean always) {
        this(mirroredAt, always, false);
    }

    /** An unchanged offset is rewritten at this age, so that it does not expire. */
    private static final long RENEWAL_MS = 3_600_000;

    /** A mirror topic, with the time and the metadata offset at which it became one. */
    public record Topic(String name, UUID id, long startedMs, long generation) {}

    public record Offset(Topic topic, int partition, long offset, String metadata) {}

    /** Whether a client of this cluster has committed another offset instead of one of these since its topic became a mirror topic. */
    public boolean isInUse(OffsetTable table, String group, List<Offset> offsets) {
        return offsets.stream().anyMatch(offset -> {
            @Nullable CommittedOffset stored = table.find(group, offset.topic.name, offset.partition);
            return stored != null && stored.offset() != offset.offset && isOwn(stored, offset.topic);
        });
    }

    private static boolean isOwn(CommittedOffset stored, Topic topic) {
        return stored.mirroredAt() < 0 && stored.commitTimestampMs() >= topic.startedMs;
    }

    /** The offsets that have to be written. */
    public List<Offset> due(OffsetTable table, String group, List<Offset> offsets, StepTime now) {
        return offsets.stream()
                .filter(offset -> {
                    @Nullable CommittedOffset stored = table.find(group, offset.topic.name, offset.partition);
                    if (stored == null) {
                        return true;
                    }
                    boolean changed = stored.offset() != offset.offset
                            || !stored.metadata().equals(offset.metadata)
                            || stored.mirroredAt() < 0
                            || now.wallMs() - stored.commitTimestampMs() >= RENEWAL_MS;
                    return !isOwn(stored, offset.topic) && stored.mirroredAt() <= mirroredAt && (changed || always);
                })
                .toList();
    }

    /** The same offsets as a client's request, to be validated like one. */
    public static OffsetCommitRequest asRequest(String group, List<Offset> offsets) {
        Map<Topic, List<OffsetCommitRequest.OffsetCommitRequestPartition>> topics = new LinkedHashMap<>();
        offsets.forEach(offset -> topics.computeIfAbsent(offset.topic, _ -> new ArrayList<>())
                .add(new OffsetCommitRequest.OffsetCommitRequestPartition(
                        offset.partition, offset.offset, -1, -1, offset.metadata)));
        return new OffsetCommitRequest(
                group,
                -1,
                "",
                null,
                -1,
                topics.entrySet().stream()
                        .map(topic -> new OffsetCommitRequest.OffsetCommitRequestTopic(
                                topic.getKey().name, topic.getKey().id, topic.getValue()))
                        .toList());
    }

    /** The source's leader epochs mean nothing here, so the offsets have none. */
    public void write(String group, List<Offset> offsets, StepTime now, CoordinatorEffects out) {
        for (Offset offset : offsets) {
            var value = new CommittedOffset(
                    offset.offset, -1, offset.metadata, now.wallMs(), -1, offset.topic.id, mirroredAt);
            out.append(value.record(new OffsetCommitKey(group, offset.topic.name, offset.partition)));
        }
    }

    /**
     * Lowers the offsets that point into records that a failback has replaced, or a failover has discarded. A client's own offset
     * remains its own.
     *
     * @param rewoundEnds by partition, where the log ends after a failover's rewind
     * @param kept by group and partition, which of the mirror's own offsets stay
     */
    public void lower(
            OffsetTable table,
            Topic topic,
            List<Long> replacedFrom,
            Map<Integer, Long> rewoundEnds,
            BiPredicate<String, Integer> kept,
            StepTime now,
            CoordinatorEffects out) {
        for (String group : new TreeSet<>(table.groupIds())) {
            List<Offset> lowered = new ArrayList<>();
            new TreeMap<>(table.of(group).getOrDefault(topic.name, Map.of())).forEach((partition, stored) -> {
                var key = new OffsetCommitKey(group, topic.name, partition);
                long end = rewoundEnds.getOrDefault(partition, Long.MAX_VALUE);
                if (stored.mirroredAt() >= topic.generation && !kept.test(group, partition)) {
                    out.append(CoordinatorRecord.tombstone(key));
                } else if (partition < replacedFrom.size()
                        && stored.offset() > replacedFrom.get(partition)
                        && stored.commitTimestampMs() < topic.startedMs
                        && stored.mirroredAt() < topic.generation) {
                    lowered.add(new Offset(topic, partition, replacedFrom.get(partition), ""));
                } else if (stored.mirroredAt() < 0 && stored.offset() > end) {
                    out.append(new CommittedOffset(end, -1, "", now.wallMs(), stored.expireTimestampMs(), topic.id)
                            .record(key));
                }
            });
            write(group, lowered, now, out);
        }
    }
}
