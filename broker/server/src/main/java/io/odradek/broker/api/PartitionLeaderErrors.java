package io.odradek.broker.api;

import io.odradek.controller.image.PartitionImage;
import io.odradek.wire.api.ErrorCode;

/** Determines the error to report to clients when a partition's leader is unavailable or unreachable. */
final class PartitionLeaderErrors {
    private PartitionLeaderErrors() {}

    /**
     * @param supportsListenerNotFound whether the request version supports LISTENER_NOT_FOUND
     */
    static ErrorCode leaderError(ListenerClusterView view, PartitionImage partition, boolean supportsListenerNotFound) {
        if (view.isAlive(partition.leader())) {
            return ErrorCode.NONE;
        }
        return supportsListenerNotFound && view.isUnfenced(partition.leader())
                ? ErrorCode.LISTENER_NOT_FOUND
                : ErrorCode.LEADER_NOT_AVAILABLE;
    }
}
