package io.odradek.log.io;

/** What the vendors document for a stored object, besides being intact, missing or changed. A PUT or a deletion ends it. */
public enum ObjectState {
    /** Moved to Amazon's Glacier or Azure's archive tier: every GET says so. */
    ARCHIVED,
    /** MinIO has detected bit rot and cannot heal it: every GET gets a server error. */
    ROTTEN,
    /** The same for one block: only a GET that covers the object's middle byte fails. */
    BAD_BLOCK,
    /** It has another owner, or its KMS key is disabled: every GET is refused. */
    FORBIDDEN,
    /** Ceph has no reachable copy, or an NFS server hangs on it: every GET times out. */
    HUNG,
    /** Ceph's bucket index still has it, but a GET finds nothing. */
    ONLY_LISTED,
    /** The bucket index lacks it, but a GET returns it. */
    UNLISTED,
    /** It has a legal hold, a lease or an immutability policy: a deletion is refused. */
    LOCKED;

    /** Whether a GET returns the whole object. */
    public boolean isReadable() {
        return this == UNLISTED || this == LOCKED;
    }
}
