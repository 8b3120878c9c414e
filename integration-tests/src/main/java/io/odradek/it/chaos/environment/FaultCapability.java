package io.odradek.it.chaos.environment;

/** The categories of fault that a chaos environment can support. */
public enum FaultCapability {
    /** Nodes can be killed, stopped, frozen and started. */
    PROCESS,
    /** A node can be isolated from the others. */
    ISOLATION,
    /** Single links can be cut, one way or both, also those to clients. */
    LINKS,
    /** Disks can be full, slow or hung. */
    DISK,
    /** A node's disk can be replaced by a blank one or restored from an older copy. */
    EXCHANGE,
    /** The nodes are in racks, whose links can be cut, and the controllers are dedicated. */
    RACKS
}
