package io.odradek.wire.api;

/** The state of a mirrored partition, named as in KIP-1279. DescribeMirrors carries the name. */
public enum MirrorState {
    MIRRORING,
    PAUSED,
    STOPPING,
    /** It is writable. */
    STOPPED,
    FAILED
}
