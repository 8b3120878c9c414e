package io.odradek.broker.coordinator.share;

import io.odradek.broker.coordinator.runtime.CoordinatorEffects;
import io.odradek.broker.coordinator.runtime.CoordinatorStateMachine;
import io.odradek.broker.coordinator.runtime.StepTime;
import io.odradek.broker.limit.AllocationKind;
import io.odradek.broker.limit.CoordinatorBudget;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.controller.image.mirror.MirrorTopic;
import io.odradek.wire.api.ErrorCode;
import io.odradek.wire.control.mirror.MirrorPartitionRecord;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.ShareSnapshotKey;
import io.odradek.wire.coordinator.ShareSnapshotValue;
import io.odradek.wire.coordinator.ShareUpdateKey;
import io.odradek.wire.coordinator.ShareUpdateValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The state machine for the share partitions of one partition of {@code __share_group_state}. Confined to its event
 * loop.
 *
 * <p>A share partition's state is created when its leader first reads it. Changes are appended as updates. When these
 * outweigh the state, the whole state is written as snapshots and the log start offset advances to them.
 */
public final class ShareCoordinator implements CoordinatorStateMachine {
    /** In place of a leader epoch: such a read fences no leader and creates no state. */
    public static final int READ_ONLY_EPOCH = -1;

    /** The version of a reader that has no state yet. */
    public static final long NO_VERSION = -1;

    /** In place of a state epoch: {@link #initialize} is fenced by any existing state, so it can safely be repeated. */
    public static final int IF_ABSENT = 0;

    /** This many records and state batches load in a few milliseconds. */
    private static final long LOG_WEIGHT_MIN = 10_000;

    private static final long STATE_BYTES = 768;
    private static final long SPAN_BYTES = 96;

    /** More spans than this come from delayed records, which {@code group.share.max.delayed.records} limits. */
    private static final int CHARGED_SPANS_MAX = 4_000;

    private final Map<SharePartitionKey, StoredShareState> states = new LinkedHashMap<>();
    private final CoordinatorBudget.Account memory;
    private ClusterImage image = ClusterImage.EMPTY;
    private int highestStateEpoch;

    /** The number of records and state batches in the log, and in the snapshots that it starts with. */
    private long logWeight;

    private long snapshotWeight;

    public ShareCoordinator(CoordinatorBudget.Account memory) {
        this.memory = memory;
    }

    @Override
    public void replay(CoordinatorRecord record) {
        logWeight++;
        if (record.key() instanceof ShareSnapshotKey(String group, UUID topic, int partition)) {
            SharePartitionKey key = new SharePartitionKey(group, topic, partition);
            long before = heapBytes(group, states.get(key));
            if (record.value() instanceof ShareSnapshotValue snapshot) {
                states.put(key, new StoredShareState(snapshot, states.get(key)));
                highestStateEpoch = Math.max(highestStateEpoch, snapshot.stateEpoch());
                logWeight += snapshot.stateBatches().size();
            } else {
                states.remove(key);
            }
            memory.charge(heapBytes(group, states.get(key)) - before);
        } else if (record.key() instanceof ShareUpdateKey(String group, UUID topic, int partition)
                && record.value() instanceof ShareUpdateValue update) {
            // An update without its snapshot predates the log start; a later snapshot has the full state.
            @Nullable StoredShareState stored = states.get(new SharePartitionKey(group, topic, partition));
            if (stored != null) {
                long before = heapBytes(group, stored);
                stored.replay(update);
                memory.charge(heapBytes(group, stored) - before);
            }
            logWeight += update.stateBatches().size();
        }
    }

    @Override
    public void loaded(ClusterImage current, StepTime now, CoordinatorEffects out) {
        image = current;
        memory.activate(current);
        snapshotWeight =
                states.values().stream().mapToLong(stored -> 1 + stored.spans()).sum();
        dropDeletedTopics(out);
    }

    @Override
    public void unloaded() {
        memory.close();
    }

    @Override
    public void onMetadata(ClusterImage newer, ImageDelta delta, StepTime now, CoordinatorEffects out) {
        image = newer;
        if (delta.endsRetention()
                || delta.topics().values().stream().anyMatch(topic -> topic.kind() == ImageDelta.Kind.REMOVED)) {
            dropDeletedTopics(out);
        }
    }

    private void dropDeletedTopics(CoordinatorEffects out) {
        for (SharePartitionKey key : List.copyOf(states.keySet())) {
            if (image.topic(key.topicId()).isEmpty()
                    && image.deletedTopics().retained(key.topicId()).isEmpty()) {
                replayAndAppend(CoordinatorRecord.tombstone(snapshotKey(key)), out);
            }
        }
    }

    @Override
    public OptionalLong nextDeadlineMs() {
        return OptionalLong.empty();
    }

    @Override
    public void onTime(StepTime now, CoordinatorEffects out) {}

    @Override
    public boolean needsSnapshot() {
        return logWeight > 2 * snapshotWeight + LOG_WEIGHT_MIN;
    }

    @Override
    public void writeSnapshot(StepTime now, CoordinatorEffects out) {
        logWeight = 0;
        for (Map.Entry<SharePartitionKey, StoredShareState> one : List.copyOf(states.entrySet())) {
            replayAndAppend(
                    CoordinatorRecord.of(
                            snapshotKey(one.getKey()), one.getValue().nextSnapshot(now.wallMs()), 0),
                    out);
        }
        snapshotWeight = logWeight;
    }

    /**
     * The result of a request for one share partition.
     *
     * @param version the version of the state, for a later incremental {@link #read}
     */
    public record Outcome(ErrorCode error, ShareState state, long version) {
        public static Outcome failed(ErrorCode error) {
            return new Outcome(error, ShareState.NONE, NO_VERSION);
        }
    }

    private static final Outcome OK = new Outcome(ErrorCode.NONE, ShareState.NONE, NO_VERSION);

    /**
     * Reads the state for a leader that starts delivering, and fences earlier leaders.
     *
     * @param knownVersion the version from an earlier result; records that have not changed since may be omitted
     */
    public Outcome read(
            SharePartitionKey key, int leaderEpoch, long knownVersion, StepTime now, CoordinatorEffects out) {
        if (leaderEpoch == READ_ONLY_EPOCH) {
            return since(key, knownVersion);
        }
        if (!exists(key)) {
            return Outcome.failed(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        }
        if (!states.containsKey(key)) {
            if (!admitNew(key)) {
                return Outcome.failed(ErrorCode.POLICY_VIOLATION);
            }
            createState(
                    key,
                    new ShareState(highestStateEpoch + 1, leaderEpoch, ShareState.UNINITIALIZED, List.of()),
                    now,
                    out);
        }
        if (!followRewind(key, leaderEpoch, now, out)) {
            return Outcome.failed(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
        }
        int stateEpoch = Objects.requireNonNull(states.get(key)).stateEpoch();
        Outcome fenced = write(key, new ShareState(stateEpoch, leaderEpoch, ShareState.UNINITIALIZED, List.of()), out);
        return fenced.error() == ErrorCode.NONE ? since(key, knownVersion) : fenced;
    }

    /**
     * Forgets the deliveries at offsets that a mirror has given to other records since the last leader's read. Returns false
     * while this broker's metadata is too old to tell.
     */
    private boolean followRewind(SharePartitionKey key, int leaderEpoch, StepTime now, CoordinatorEffects out) {
        StoredShareState stored = Objects.requireNonNull(states.get(key));
        MirrorPartitionRecord mirrored = mirrored(key);
        if (stored.leaderEpoch() < mirrored.getRewindEpoch()) {
            long from = mirrored.getDiscardedFrom();
            ShareState old = stored.state();
            var kept = old.records().stream().filter(span -> span.last() < from).toList();
            createState(
                    key,
                    new ShareState(
                            highestStateEpoch + 1, mirrored.getRewindEpoch(), Math.min(old.startOffset(), from), kept),
                    now,
                    out);
        }
        return image.mirrors().topic(key.topicId()) == null
                || image.partition(key.topicId(), key.partition()).orElseThrow().leaderEpoch() >= leaderEpoch;
    }

    private MirrorPartitionRecord mirrored(SharePartitionKey key) {
        @Nullable MirrorTopic topic = image.mirrors().topic(key.topicId());
        return topic == null ? MirrorPartitionRecord.getDefaultInstance() : topic.partition(key.partition());
    }

    public Outcome write(SharePartitionKey key, ShareState change, CoordinatorEffects out) {
        @Nullable StoredShareState stored = states.get(key);
        if (stored == null && !exists(key)) {
            return Outcome.failed(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        }
        if (stored == null || change.stateEpoch() != stored.stateEpoch()) {
            return Outcome.failed(ErrorCode.FENCED_STATE_EPOCH);
        }
        if (change.leaderEpoch() != -1 && change.leaderEpoch() < stored.leaderEpoch()) {
            return Outcome.failed(ErrorCode.FENCED_LEADER_EPOCH);
        }
        if (stored.isChangedBy(change)) {
            ShareUpdateKey of = new ShareUpdateKey(key.groupId(), key.topicId(), key.partition());
            replayAndAppend(CoordinatorRecord.of(of, stored.update(change), 0), out);
        }
        return OK;
    }

    /**
     * Discards the delivery state, and restarts the group at {@code startOffset}.
     *
     * @param stateEpoch -1 for a new epoch, or {@link #IF_ABSENT}
     */
    public Outcome initialize(
            SharePartitionKey key, int stateEpoch, long startOffset, StepTime now, CoordinatorEffects out) {
        if (!exists(key)) {
            return Outcome.failed(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        }
        @Nullable StoredShareState stored = states.get(key);
        if (stored != null && (stateEpoch == IF_ABSENT || (stateEpoch != -1 && stateEpoch < stored.stateEpoch()))) {
            return Outcome.failed(ErrorCode.FENCED_STATE_EPOCH);
        }
        if (stored == null && !admitNew(key)) {
            return Outcome.failed(ErrorCode.POLICY_VIOLATION);
        }
        int epoch = stateEpoch == -1 || stateEpoch == IF_ABSENT ? highestStateEpoch + 1 : stateEpoch;
        long start = Math.max(ShareState.UNINITIALIZED, startOffset);
        int leaderEpoch = Math.max(
                stored == null ? 0 : stored.leaderEpoch(), mirrored(key).getRewindEpoch());
        createState(key, new ShareState(epoch, leaderEpoch, start, List.of()), now, out);
        return OK;
    }

    public Outcome delete(SharePartitionKey key, CoordinatorEffects out) {
        if (states.containsKey(key)) {
            replayAndAppend(CoordinatorRecord.tombstone(snapshotKey(key)), out);
        }
        return OK;
    }

    /** Reads the state without changing it. */
    public Outcome summary(SharePartitionKey key) {
        return since(key, NO_VERSION);
    }

    /** The records that restore the whole state, for a backup. */
    public List<CoordinatorRecord> snapshot(long nowMs) {
        return states.entrySet().stream()
                .map(one -> CoordinatorRecord.of(
                        snapshotKey(one.getKey()), one.getValue().nextSnapshot(nowMs), 0))
                .toList();
    }

    private Outcome since(SharePartitionKey key, long version) {
        @Nullable StoredShareState stored = states.get(key);
        if (stored != null) {
            return new Outcome(ErrorCode.NONE, stored.stateSince(version), stored.version());
        }
        return exists(key) ? OK : Outcome.failed(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    }

    private boolean admitNew(SharePartitionKey key) {
        boolean fits = memory.allows(AllocationKind.GROWTH, STATE_BYTES);
        if (!fits) {
            memory.refuse("a new share partition of group " + key.groupId());
        }
        return fits;
    }

    private static long heapBytes(String group, @Nullable StoredShareState stored) {
        return stored == null
                ? 0
                : STATE_BYTES + 2L * group.length() + SPAN_BYTES * Math.min(stored.spans(), CHARGED_SPANS_MAX);
    }

    private boolean exists(SharePartitionKey key) {
        return key.partition() >= 0
                && image.partition(key.topicId(), key.partition()).isPresent();
    }

    private void createState(SharePartitionKey key, ShareState state, StepTime now, CoordinatorEffects out) {
        replayAndAppend(
                CoordinatorRecord.of(
                        snapshotKey(key), StoredShareState.snapshot(0, state, now.wallMs(), now.wallMs()), 0),
                out);
    }

    private void replayAndAppend(CoordinatorRecord record, CoordinatorEffects out) {
        replay(record);
        out.append(record);
    }

    private static ShareSnapshotKey snapshotKey(SharePartitionKey key) {
        return new ShareSnapshotKey(key.groupId(), key.topicId(), key.partition());
    }
}
