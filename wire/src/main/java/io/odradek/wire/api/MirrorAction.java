package io.odradek.wire.api;

/** What an AlterMirrors request does. The request carries the name. */
public enum MirrorAction {
    CREATE,
    ALTER,
    DELETE,
    /** Starts mirroring the source topics that match, and those that match later. For a topic that was mirrored from here, a failback. */
    START,
    PAUSE,
    /** Also cancels a planned switch that is still waiting. */
    RESUME,
    /** Retries the failed partitions, and accepts the gaps that they reported. */
    RECOVER,
    /** Makes the topics writable: once the source is quiet and nothing is behind, or with {@code Force} at once. */
    STOP,
    /** Changes nothing, and reports what a planned switch would leave behind. */
    CHECK,
    /** On a source: makes topics writable again that another cluster has taken. It names no mirror. */
    RECLAIM
}
