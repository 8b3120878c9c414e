package io.odradek.tools.explain.facts;

import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * An unresolved failure of tiered storage, as a broker reports it.
 *
 * @param partition null if it concerns the whole broker
 * @param summary the broker's description of the kind
 */
public record TieringProblem(
        int broker, Kind kind, @Nullable TopicPartition partition, String summary, String message, long ageMs) {

    /** The kinds that the diagnosis tells apart. */
    public enum Kind {
        STORE_MISCONFIGURED,
        STORE_UNAVAILABLE,
        STORE_UNVERIFIED,
        REPLICA_UNVERIFIED,
        UPLOAD_FAILED,
        UPLOAD_BLOCKED,
        READ_FAILED,
        OBJECT_MISSING,
        OBJECT_CORRUPT,
        GAP,
        RECORDS_LOST,
        LOCAL_DELETION_BLOCKED,
        RECALL_FAILED,
        BACKUP_FAILED,
        BACKUP_HELD,
        OTHER
    }

    /** Whether the broker cannot use the store at all. */
    public boolean isStoreFailure() {
        return kind == Kind.STORE_MISCONFIGURED || kind == Kind.STORE_UNAVAILABLE || kind == Kind.STORE_UNVERIFIED;
    }

    /** Whether records are missing or corrupt, which retries do not repair. */
    public boolean isDamage() {
        return kind == Kind.OBJECT_MISSING
                || kind == Kind.OBJECT_CORRUPT
                || kind == Kind.GAP
                || kind == Kind.RECORDS_LOST;
    }

    /** Whether it makes reads of remote records fail. */
    public boolean failsReads() {
        return isStoreFailure() || isDamage() || kind == Kind.READ_FAILED;
    }

    /** Whether it keeps records from leaving the local disks. */
    public boolean holdsLocalRecords() {
        return isStoreFailure()
                || kind == Kind.REPLICA_UNVERIFIED
                || kind == Kind.UPLOAD_FAILED
                || kind == Kind.UPLOAD_BLOCKED
                || kind == Kind.LOCAL_DELETION_BLOCKED
                || kind == Kind.GAP;
    }

    public boolean concerns(TopicPartition other) {
        return partition == null || partition.equals(other);
    }

    /** Whether this is what an audit has found, and {@code other} is the same damage as a read has found it. */
    public boolean repeats(TieringProblem other) {
        return kind == Kind.RECORDS_LOST
                && (other.kind == Kind.OBJECT_MISSING || other.kind == Kind.OBJECT_CORRUPT)
                && Objects.equals(partition, other.partition);
    }
}
