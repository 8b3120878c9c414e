package io.odradek.broker.coordinator.runtime;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.wire.coordinator.CoordinatorRecord;
import io.odradek.wire.coordinator.OffsetCommitKey;
import io.odradek.wire.coordinator.OffsetCommitValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** A test state machine of named counters, stored as offset commit records. */
final class Counters implements CoordinatorStateMachine {
    private final Map<String, Long> values = new HashMap<>();
    private final Map<Long, List<CoordinatorRecord>> held = new HashMap<>();
    private final List<ReplyTo<Long>> parked = new ArrayList<>();
    private OptionalLong deadline = OptionalLong.empty();
    int loadedTimes;
    int metadataTimes;
    int replayed;
    boolean snapshotDue;

    static CoordinatorRecord record(String name, long value) {
        return CoordinatorRecord.of(
                new OffsetCommitKey(name, "t", 0),
                OffsetCommitValue.builder().offset(value).metadata("").build(),
                3);
    }

    @Override
    public void replay(CoordinatorRecord record) {
        if (record.key() instanceof OffsetCommitKey key && record.value() instanceof OffsetCommitValue value) {
            if (value.offset() < 0) {
                throw new IllegalStateException("negative");
            }
            replayed++;
            values.put(key.group(), value.offset());
        }
    }

    @Override
    public void replayTransactional(long producerId, CoordinatorRecord record) {
        held.computeIfAbsent(producerId, _ -> new ArrayList<>()).add(record);
    }

    @Override
    public void onTransactionEnd(long producerId, boolean commit) {
        List<CoordinatorRecord> ended = held.remove(producerId);
        if (ended != null && commit) {
            ended.forEach(this::replay);
        }
    }

    @Override
    public void loaded(ClusterImage image, StepTime now, CoordinatorEffects out) {
        loadedTimes++;
    }

    @Override
    public void onMetadata(ClusterImage image, ImageDelta delta, StepTime now, CoordinatorEffects out) {
        metadataTimes++;
    }

    @Override
    public OptionalLong nextDeadlineMs() {
        return deadline;
    }

    /** Increments the counter {@code timer} and clears the deadline. */
    @Override
    public void onTime(StepTime now, CoordinatorEffects out) {
        if (deadline.isPresent() && now.monotonicMs() >= deadline.getAsLong()) {
            deadline = OptionalLong.empty();
            grow("timer", 1, out);
        }
    }

    @Override
    public boolean needsSnapshot() {
        return snapshotDue;
    }

    @Override
    public void writeSnapshot(StepTime now, CoordinatorEffects out) {
        snapshotDue = false;
        values.forEach((name, value) -> out.append(record(name, value)));
    }

    private long grow(String name, int records, CoordinatorEffects out) {
        long value = 0;
        for (int i = 0; i < records; i++) {
            value = values.merge(name, 1L, Long::sum);
            out.append(record(name, value));
        }
        return value;
    }

    void add(String name, int records, ReplyTo<Long> to, CoordinatorEffects out) {
        long value = grow(name, records, out);
        out.reply(to, value);
        parked.forEach(p -> out.reply(p, value));
        parked.clear();
    }

    /** Sets a value, within a transaction. */
    void set(String name, long value, ReplyTo<Long> to, CoordinatorEffects out) {
        out.append(record(name, value));
        out.reply(to, value);
    }

    void get(String name, ReplyTo<Long> to, CoordinatorEffects out) {
        out.reply(to, values.getOrDefault(name, 0L));
    }

    /** Completed by the next {@link #add}. */
    void park(ReplyTo<Long> to) {
        parked.add(to);
    }

    void setDeadline(long ms, ReplyTo<Long> to, CoordinatorEffects out) {
        deadline = OptionalLong.of(ms);
        out.reply(to, ms);
    }
}
