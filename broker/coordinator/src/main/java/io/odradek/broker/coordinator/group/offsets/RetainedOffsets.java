package io.odradek.broker.coordinator.group.offsets;

import io.odradek.broker.coordinator.group.common.GroupException;
import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.CoordinatorTimers;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.event.Cause;
import io.odradek.controller.image.event.CauseCode;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.codec.Limits;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.OffsetCommitKey;
import io.odradek.wire.message.OffsetCommitRequest;
import io.odradek.wire.message.OffsetFetchRequest;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Moves committed offsets to the names that {@link OffsetPlacement} gives them, when a topic is deleted or restored, and
 * removes those of purged topics. It compares states and not changes, so it also completes what another coordinator
 * has begun or missed. Requests that would overtake a move get a retriable error. Confined to its coordinator.
 */
public final class RetainedOffsets {
    private static final int GROUPS_PER_SLICE = 10_000;
    private static final int MOVES_PER_SLICE = 500;
    private static final long RETRY_MS = 100;
    private static final Cause HIDDEN = CauseCode.TOPIC_DELETED.because("they return if the topic is restored");

    private enum Key {
        SLICE
    }

    private final OffsetTable table;
    private final CoordinatorTimers timers;
    private final SequencedSet<String> unchecked = new LinkedHashSet<>();

    /** Groups with a move that must wait, for a transaction's end or for another move. */
    private final Set<String> waiting = new LinkedHashSet<>();

    private OffsetPlacement placement = new OffsetPlacement(ClusterImage.EMPTY);
    private boolean inUse;

    public RetainedOffsets(OffsetTable table, CoordinatorTimers timers) {
        this.table = table;
        this.timers = timers;
    }

    public void loaded(ClusterImage image, StepTime now, CoordinatorEffects out) {
        use(image);
        checkAll(now, out);
    }

    public void onMetadata(ImageDelta delta, StepTime now, CoordinatorEffects out) {
        use(delta.after());
        if (delta.endsRetention() || delta.deletedTopics().stream().anyMatch(delta.topics()::containsKey)) {
            checkAll(now, out);
        }
    }

    private void use(ClusterImage image) {
        placement = new OffsetPlacement(image);
        inUse = placement.isInUse();
    }

    private void checkAll(StepTime now, CoordinatorEffects out) {
        unchecked.addAll(table.groupIds());
        runSlice(now, out);
    }

    private void runSlice(StepTime now, CoordinatorEffects out) {
        unchecked.addAll(waiting);
        waiting.clear();
        int moves = 0;
        for (int groups = 0; groups < GROUPS_PER_SLICE && moves < MOVES_PER_SLICE && !unchecked.isEmpty(); groups++) {
            moves += settle(unchecked.removeFirst(), now, out);
        }
        if (!unchecked.isEmpty() || !waiting.isEmpty()) {
            timers.set(Key.SLICE, now.monotonicMs() + (unchecked.isEmpty() ? RETRY_MS : 1), this::runSlice);
        }
    }

    /** Returns how many offsets it moved or removed. */
    private int settle(String groupId, StepTime now, CoordinatorEffects out) {
        Map<OffsetCommitKey, CommittedOffset> misplaced = new LinkedHashMap<>();
        table.of(groupId)
                .forEach((name, partitions) -> partitions.forEach((partition, offset) -> {
                    if (!placement.isVisible(name, offset)
                            && !name.equals(placement.nameOf(placement.topicOf(name, offset)))) {
                        misplaced.put(new OffsetCommitKey(groupId, name, partition), offset);
                    }
                }));
        int moves = 0;
        SortedMap<String, SortedMap<Integer, Long>> hidden = new TreeMap<>();
        for (Map.Entry<OffsetCommitKey, CommittedOffset> entry : misplaced.entrySet()) {
            OffsetCommitKey key = entry.getKey();
            CommittedOffset offset = entry.getValue();
            if (move(key, offset, now, out)) {
                moves++;
                if (placement
                        .image()
                        .deletedTopics()
                        .retained(placement.topicOf(key.topic(), offset))
                        .isPresent()) {
                    hidden.computeIfAbsent(key.topic(), _ -> new TreeMap<>()).put(key.partition(), offset.offset());
                }
            }
        }
        OffsetEvents.reportDeleted(groupId, hidden, HIDDEN, out);
        if (moves < misplaced.size()
                || table.pendingKeys(groupId).stream()
                        .anyMatch(key ->
                                table.pendingAt(key).anyMatch(offset -> !placement.isVisible(key.topic(), offset)))) {
            waiting.add(groupId);
        }
        return moves;
    }

    /** Returns false if the move must wait. */
    private boolean move(OffsetCommitKey from, CommittedOffset offset, StepTime now, CoordinatorEffects out) {
        UUID topicId = placement.topicOf(from.topic(), offset);
        @Nullable String name = placement.nameOf(topicId);
        if (name != null) {
            // Any record of a key would supersede the offsets that open transactions have committed for it.
            if (table.isPending(from.group(), from.topic(), from.partition())
                    || table.isPending(from.group(), name, from.partition())) {
                return false;
            }
            @Nullable CommittedOffset existing = table.find(from.group(), name, from.partition());
            if (existing != null && placement.mustNotOverwrite(name, existing, topicId)) {
                return false;
            }
            boolean hiding = name.equals(CommittedOffset.hiddenName(topicId));
            if (hiding || existing == null || !placement.topicOf(name, existing).equals(topicId)) {
                // The offsets' retention starts again with the restore: the group could not commit meanwhile.
                var moved = new CommittedOffset(
                        offset.offset(),
                        offset.leaderEpoch(),
                        offset.metadata(),
                        hiding ? offset.commitTimestampMs() : now.wallMs(),
                        -1,
                        topicId);
                out.append(moved.record(new OffsetCommitKey(from.group(), name, from.partition())));
            }
        }
        out.append(CoordinatorRecord.tombstone(from));
        return true;
    }

    /**
     * @throws GroupException if the commit would overwrite another topic's offset, or this coordinator and the request
     *     disagree about a topic. Either passes once the moves are done and the metadata has arrived.
     */
    public void checkCommit(OffsetCommitRequest request, StepTime now) {
        if (!inUse) {
            return;
        }
        for (OffsetCommitRequest.OffsetCommitRequestTopic topic : request.topics()) {
            boolean blocked = placement.belongsElsewhere(topic.topicId(), topic.name());
            for (OffsetCommitRequest.OffsetCommitRequestPartition partition : topic.partitions()) {
                var key = new OffsetCommitKey(request.groupId(), topic.name(), partition.partitionIndex());
                @Nullable CommittedOffset existing = table.find(key.group(), key.topic(), key.partition());
                blocked |= existing != null && placement.mustNotOverwrite(key.topic(), existing, topic.topicId());
                blocked |= table.isPending(key.group(), key.topic(), key.partition())
                        && table.pendingAt(key)
                                .anyMatch(pending -> placement.mustNotOverwrite(key.topic(), pending, topic.topicId()));
            }
            if (blocked) {
                throw retryLater(request.groupId(), topic.name(), now);
            }
        }
    }

    /** @throws GroupException if offsets of a requested topic have not reached its name yet */
    public void checkFetch(OffsetFetchRequest.OffsetFetchRequestGroup request, StepTime now) {
        if (!inUse || request.topics() == null) {
            return;
        }
        for (OffsetFetchRequest.OffsetFetchRequestTopics topic : request.topics()) {
            if (placement.belongsElsewhere(topic.topicId(), topic.name())
                    || placement.formerNamesOf(topic.topicId()).stream()
                            .anyMatch(name -> !name.equals(topic.name()) && holds(request.groupId(), name, topic))) {
                throw retryLater(request.groupId(), topic.name(), now);
            }
        }
    }

    private boolean holds(String groupId, String name, OffsetFetchRequest.OffsetFetchRequestTopics topic) {
        return topic.partitionIndexes().stream()
                .flatMap(partition -> Stream.concat(
                        Stream.ofNullable(table.find(groupId, name, partition)),
                        table.pendingAt(new OffsetCommitKey(groupId, name, partition))))
                .anyMatch(offset -> placement.topicOf(name, offset).equals(topic.topicId()));
    }

    private GroupException retryLater(String groupId, String topic, StepTime now) {
        waiting.add(groupId);
        if (!timers.isSet(Key.SLICE)) {
            timers.set(Key.SLICE, now.monotonicMs() + RETRY_MS, this::runSlice);
        }
        return new GroupException(
                ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
                "The offsets of topic " + topic + " are being moved, because a topic was deleted or restored.");
    }

    /** The id of the topic that has this name now; all zeroes if there is none. */
    UUID topicIdOf(String name) {
        return placement.image().topicIds().getOrDefault(name, Limits.ZERO_UUID);
    }

    /** Whether clients may see an offset that is stored under {@code name}. */
    boolean isVisible(String name, CommittedOffset offset) {
        return placement.isVisible(name, offset);
    }
}
