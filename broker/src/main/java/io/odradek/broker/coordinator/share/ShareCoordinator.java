package io.odradek.broker.coordinator.share;

import io.odradek.broker.coordinator.runtime.Effects;
import io.odradek.broker.coordinator.runtime.Now;
import io.odradek.broker.coordinator.runtime.ReplicatedState;
import io.odradek.broker.limit.CoordinatorBudget;
import io.odradek.broker.limit.Demand;
import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.wire.api.ErrorCode;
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
 * The share partitions of one partition of {@code __share_group_state}. Confined to its shard.
 *
 * <p>A share partition comes into being when its leader first reads it. Changes are appended as updates; when these
 * outweigh the state, all of it is written as snapshots and the log begins there.
 */
public final class ShareCoordinator implements ReplicatedState {
    /** In place of a leader epoch: who reads like this fences nobody, and begins nothing. */
    public static final int ONLOOKER = -1;

    /** Of who knows nothing of a state yet. */
    public static final long NO_MARK = -1;

    /** In place of a state epoch: {@link #initialize} is fenced by any existing state, so it can safely be repeated. */
    public static final int IF_ABSENT = 0;

    /** So many records and batches are loaded in some milliseconds. */
    private static final long LOG_WEIGHT_MIN = 10_000;

    private static final long STATE_BYTES = 768;
    private static final long SPAN_BYTES = 96;

    /** More spans than this come from delayed records, which {@code group.share.max.delayed.records} limits. */
    private static final int CHARGED_SPANS_MAX = 4_000;

    private final Map<ShareKey, KeptState> states = new LinkedHashMap<>();
    private final CoordinatorBudget.Account memory;
    private ClusterImage image = ClusterImage.EMPTY;
    private int highestStateEpoch;

    /** Records and their batches in the log, and how many of them it began with. */
    private long logWeight;

    private long restatedWeight;

    /** Without a heap budget. */
    public ShareCoordinator() {
        this(CoordinatorBudget.unlimited());
    }

    public ShareCoordinator(CoordinatorBudget.Account memory) {
        this.memory = memory;
    }

    @Override
    public void replay(CoordinatorRecord record) {
        logWeight++;
        if (record.key() instanceof ShareSnapshotKey(String group, UUID topic, int partition)) {
            ShareKey key = new ShareKey(group, topic, partition);
            long before = heapBytes(group, states.get(key));
            if (record.value() instanceof ShareSnapshotValue snapshot) {
                states.put(key, new KeptState(snapshot, states.get(key)));
                highestStateEpoch = Math.max(highestStateEpoch, snapshot.stateEpoch());
                logWeight += snapshot.stateBatches().size();
            } else {
                states.remove(key);
            }
            memory.charge(heapBytes(group, states.get(key)) - before);
        } else if (record.key() instanceof ShareUpdateKey(String group, UUID topic, int partition)
                && record.value() instanceof ShareUpdateValue update) {
            // Without its snapshot it is from before the log's start; a later snapshot says all.
            @Nullable KeptState kept = states.get(new ShareKey(group, topic, partition));
            if (kept != null) {
                long before = heapBytes(group, kept);
                kept.replay(update);
                memory.charge(heapBytes(group, kept) - before);
            }
            logWeight += update.stateBatches().size();
        }
    }

    @Override
    public void loaded(ClusterImage current, Now now, Effects out) {
        image = current;
        memory.activate(current);
        restatedWeight =
                states.values().stream().mapToLong(kept -> 1 + kept.spans()).sum();
        dropDeletedTopics(out);
    }

    @Override
    public void unloaded() {
        memory.close();
    }

    @Override
    public void onMetadata(ClusterImage newer, ImageDelta delta, Now now, Effects out) {
        image = newer;
        if (delta.topics().values().stream().anyMatch(topic -> topic.kind() == ImageDelta.Kind.REMOVED)) {
            dropDeletedTopics(out);
        }
    }

    private void dropDeletedTopics(Effects out) {
        for (ShareKey key : List.copyOf(states.keySet())) {
            if (image.topic(key.topicId()).isEmpty()) {
                decide(CoordinatorRecord.tombstone(snapshotKey(key)), out);
            }
        }
    }

    @Override
    public OptionalLong nextDeadlineMs() {
        return OptionalLong.empty();
    }

    @Override
    public void onTime(Now now, Effects out) {}

    @Override
    public boolean wantsToRestate() {
        return logWeight > 2 * restatedWeight + LOG_WEIGHT_MIN;
    }

    @Override
    public void restate(Now now, Effects out) {
        logWeight = 0;
        for (Map.Entry<ShareKey, KeptState> one : List.copyOf(states.entrySet())) {
            decide(
                    CoordinatorRecord.of(
                            snapshotKey(one.getKey()), one.getValue().nextSnapshot(now.wallMs()), 0),
                    out);
        }
        restatedWeight = logWeight;
    }

    /**
     * What a request about one share partition has come to.
     *
     * @param mark how far the state has come, for a later {@link #read}
     */
    public record Outcome(ErrorCode error, ShareState state, long mark) {
        public static Outcome refused(ErrorCode error) {
            return new Outcome(error, ShareState.NONE, NO_MARK);
        }
    }

    private static final Outcome FINE = new Outcome(ErrorCode.NONE, ShareState.NONE, NO_MARK);

    /**
     * For a leader that begins to deliver: those before it can write no more.
     *
     * @param known the mark of an earlier outcome: records that have not changed since may be left out
     */
    public Outcome read(ShareKey key, int leaderEpoch, long known, Now now, Effects out) {
        if (leaderEpoch == ONLOOKER) {
            return since(key, known);
        }
        if (!exists(key)) {
            return Outcome.refused(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        }
        if (!states.containsKey(key)) {
            if (!admitNew(key)) {
                return Outcome.refused(ErrorCode.POLICY_VIOLATION);
            }
            begin(key, new ShareState(highestStateEpoch + 1, leaderEpoch, ShareState.UNBEGUN, List.of()), now, out);
        }
        int stateEpoch = Objects.requireNonNull(states.get(key)).stateEpoch();
        Outcome fenced = write(key, new ShareState(stateEpoch, leaderEpoch, ShareState.UNBEGUN, List.of()), out);
        return fenced.error() == ErrorCode.NONE ? since(key, known) : fenced;
    }

    public Outcome write(ShareKey key, ShareState change, Effects out) {
        @Nullable KeptState kept = states.get(key);
        if (kept == null && !exists(key)) {
            return Outcome.refused(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        }
        if (kept == null || change.stateEpoch() != kept.stateEpoch()) {
            return Outcome.refused(ErrorCode.FENCED_STATE_EPOCH);
        }
        if (change.leaderEpoch() != -1 && change.leaderEpoch() < kept.leaderEpoch()) {
            return Outcome.refused(ErrorCode.FENCED_LEADER_EPOCH);
        }
        if (kept.isChangedBy(change)) {
            ShareUpdateKey of = new ShareUpdateKey(key.groupId(), key.topicId(), key.partition());
            decide(CoordinatorRecord.of(of, kept.update(change), 0), out);
        }
        return FINE;
    }

    /**
     * Forgets what was delivered, and lets the group begin at {@code startOffset}.
     *
     * @param stateEpoch -1 for a new one, or {@link #IF_ABSENT}
     */
    public Outcome initialize(ShareKey key, int stateEpoch, long startOffset, Now now, Effects out) {
        if (!exists(key)) {
            return Outcome.refused(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        }
        @Nullable KeptState kept = states.get(key);
        if (kept != null && (stateEpoch == IF_ABSENT || (stateEpoch != -1 && stateEpoch < kept.stateEpoch()))) {
            return Outcome.refused(ErrorCode.FENCED_STATE_EPOCH);
        }
        if (kept == null && !admitNew(key)) {
            return Outcome.refused(ErrorCode.POLICY_VIOLATION);
        }
        int epoch = stateEpoch == -1 || stateEpoch == IF_ABSENT ? highestStateEpoch + 1 : stateEpoch;
        long start = Math.max(ShareState.UNBEGUN, startOffset);
        begin(key, new ShareState(epoch, kept == null ? 0 : kept.leaderEpoch(), start, List.of()), now, out);
        return FINE;
    }

    public Outcome delete(ShareKey key, Effects out) {
        if (states.containsKey(key)) {
            decide(CoordinatorRecord.tombstone(snapshotKey(key)), out);
        }
        return FINE;
    }

    /** Changes nothing. */
    public Outcome summary(ShareKey key) {
        return since(key, NO_MARK);
    }

    private Outcome since(ShareKey key, long mark) {
        @Nullable KeptState kept = states.get(key);
        if (kept != null) {
            return new Outcome(ErrorCode.NONE, kept.stateSince(mark), kept.mark());
        }
        return exists(key) ? FINE : Outcome.refused(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    }

    private boolean admitNew(ShareKey key) {
        boolean fits = memory.allows(Demand.GROWTH, STATE_BYTES);
        if (!fits) {
            memory.refuse("a new share partition of group " + key.groupId());
        }
        return fits;
    }

    private static long heapBytes(String group, @Nullable KeptState kept) {
        return kept == null
                ? 0
                : STATE_BYTES + 2L * group.length() + SPAN_BYTES * Math.min(kept.spans(), CHARGED_SPANS_MAX);
    }

    private boolean exists(ShareKey key) {
        return key.partition() >= 0
                && image.partition(key.topicId(), key.partition()).isPresent();
    }

    private void begin(ShareKey key, ShareState state, Now now, Effects out) {
        decide(
                CoordinatorRecord.of(snapshotKey(key), KeptState.snapshot(0, state, now.wallMs(), now.wallMs()), 0),
                out);
    }

    private void decide(CoordinatorRecord record, Effects out) {
        replay(record);
        out.append(record);
    }

    private static ShareSnapshotKey snapshotKey(ShareKey key) {
        return new ShareSnapshotKey(key.groupId(), key.topicId(), key.partition());
    }
}
