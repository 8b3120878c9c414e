package io.odradek.controller.image;

import io.odradek.wire.control.tiering.RemoteCompactionState;

/**
 * How far a remote log is compacted.
 *
 * @param cleanedTo below this offset the objects may differ from the local logs, which are then not served; never falls
 * @param cleanedBytes the size of the batches below it
 * @param cleanedMs when it was last compacted, in epoch milliseconds; 0 if never
 */
public record RemoteCompaction(long cleanedTo, long cleanedBytes, long cleanedMs) {

    public static final RemoteCompaction NONE = new RemoteCompaction(0, 0, 0);

    public static RemoteCompaction fromProto(RemoteCompactionState state) {
        return new RemoteCompaction(state.getCleanedTo(), state.getCleanedBytes(), state.getCleanedMs());
    }

    public RemoteCompactionState toProto() {
        return RemoteCompactionState.newBuilder()
                .setCleanedTo(cleanedTo)
                .setCleanedBytes(cleanedBytes)
                .setCleanedMs(cleanedMs)
                .build();
    }
}
