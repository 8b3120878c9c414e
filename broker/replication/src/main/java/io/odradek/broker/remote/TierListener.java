package io.odradek.broker.remote;

/**
 * Receives the changes of one {@link PartitionTier}, on its event loop. All changes of a metadata image are in effect
 * before the first call. Callbacks run inside the replica's own operations, so slow work must be deferred.
 */
public interface TierListener {

    /** The head appeared or changed. */
    default void onHead() {}

    /** The topic's settings changed, and with them possibly the mode. */
    default void onSettings() {}

    /** A new leader epoch began, in any role. The jobs and operations of the previous one have been cancelled. */
    default void onRoleChange() {}

    /** The high watermark advanced. This is on the produce path, so it must be cheap. */
    default void onHighWatermark() {}

    /** {@link PartitionTier#unusableBelow} rose. */
    default void onLocalDamage() {}

    /** The replica was closed, or its mode became {@link TierMode#UNTIERED}. This is the last call. */
    default void onClosed() {}

    /**
     * See {@link PartitionTier#onReadFailed}.
     *
     * @param offset in the object whose content is in doubt; -1 for none
     */
    default void onSuspected(long offset) {}

    /** A read of the object or page with that offset in its key has failed, which may be the fault of the store. */
    default void onUnread(long offset) {}

    /** See {@link PartitionTier#onFollowerRefused}. */
    default void onFollowerRefused() {}
}
