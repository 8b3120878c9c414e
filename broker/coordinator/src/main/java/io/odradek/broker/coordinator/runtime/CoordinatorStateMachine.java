package io.odradek.broker.coordinator.runtime;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.wire.coordinator.CoordinatorRecord;
import java.util.OptionalLong;

/**
 * A coordinator's deterministic state machine, persisted in one partition's log. Pure: it owns no thread, clock, random
 * source or file. Its requests are methods of the implementing class; each takes the time and an
 * {@link CoordinatorEffects}.
 *
 * <p>A step's changes are visible to the next step immediately, before they are committed. If they cannot be committed,
 * the instance is discarded and a new one is loaded, on this broker or another.
 */
public interface CoordinatorStateMachine {
    /** Replays a record of the log, in order, before {@link #loaded}. */
    void replay(CoordinatorRecord record);

    /**
     * Replays a record of a producer's transaction, loaded or just appended. It takes effect when
     * {@link #onTransactionEnd} reports a commit. Need not be overridden if the topic has no transactional writers.
     */
    default void replayTransactional(long producerId, CoordinatorRecord record) {}

    /**
     * A producer's transaction has ended, during loading or just now: its pending records take effect or are discarded.
     */
    default void onTransactionEnd(long producerId, boolean commit) {}

    /** Compaction has removed records from before that time, in epoch milliseconds, which are therefore not replayed. */
    default void onCompactedUntil(long timestampMs) {}

    /** Loading is complete and this instance is now active. Timers start here. */
    void loaded(ClusterImage image, StepTime now, CoordinatorEffects out);

    /** This instance was {@link #loaded} and is now discarded. */
    default void unloaded() {}

    void onMetadata(ClusterImage image, ImageDelta delta, StepTime now, CoordinatorEffects out);

    /** The monotonic time in milliseconds at which to call {@link #onTime}; empty for never. */
    OptionalLong nextDeadlineMs();

    void onTime(StepTime now, CoordinatorEffects out);

    /**
     * Whether the log has grown enough to be replaced by a snapshot ({@link #writeSnapshot}). Need not be overridden if
     * the topic is compacted.
     */
    default boolean needsSnapshot() {
        return false;
    }

    /** Appends the whole state. Once that is committed, the log start offset advances to it. */
    default void writeSnapshot(StepTime now, CoordinatorEffects out) {}
}
