package io.odradek.broker.coordinator.runtime;

import io.odradek.controller.image.ClusterImage;
import io.odradek.controller.image.ImageDelta;
import io.odradek.wire.coordinator.CoordinatorRecord;
import java.util.OptionalLong;

/**
 * A deterministic state machine that lives in one partition's log. Pure: it owns no thread, clock,
 * random source or file. Its requests are methods of the implementing class; each takes the time
 * and an {@link CoordinatorEffects}.
 *
 * <p>What it decides takes effect for its own next step at once, before it is committed. If it
 * cannot be committed the whole instance is thrown away and a new one is loaded, here or elsewhere.
 */
public interface CoordinatorStateMachine {
    /** A record of the log, in order, before {@link #loaded}. */
    void replay(CoordinatorRecord record);

    /**
     * A record of a producer's transaction, in the log or just decided. It counts when {@link
     * #onTransactionEnd} says so. Left alone where nobody writes in transactions.
     */
    default void replayTransactional(long producerId, CoordinatorRecord record) {}

    /**
     * A producer's transaction has ended, in the log or just now: what was held of it counts, or
     * never did.
     */
    default void onTransactionEnd(long producerId, boolean commit) {}

    /** The log's end was reached: from now on this instance decides. Deadlines begin here. */
    void loaded(ClusterImage image, StepTime now, CoordinatorEffects out);

    /** This instance was {@link #loaded} and is now discarded. */
    default void unloaded() {}

    void onMetadata(ClusterImage image, ImageDelta delta, StepTime now, CoordinatorEffects out);

    /** The monotonic milliseconds at which {@link #onTime} wants to be called; empty for never. */
    OptionalLong nextDeadlineMs();

    void onTime(StepTime now, CoordinatorEffects out);

    /**
     * Whether its log has grown so long that it should say everything anew, by {@link #writeSnapshot}. Left alone where the
     * topic is compacted.
     */
    default boolean needsSnapshot() {
        return false;
    }

    /** Appends all that it knows. Once that is committed, the log begins with it. */
    default void writeSnapshot(StepTime now, CoordinatorEffects out) {}
}
