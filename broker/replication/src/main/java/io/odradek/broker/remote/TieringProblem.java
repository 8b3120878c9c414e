package io.odradek.broker.remote;

import io.odradek.broker.replica.rules.PartitionKey;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A failure of tiered storage that has not been resolved.
 *
 * @param partition null if it concerns the whole broker
 * @param topic the partition's topic name; otherwise empty
 * @param message one line, without secrets
 * @param sinceMs when it was first reported, in epoch milliseconds
 */
public record TieringProblem(Kind kind, @Nullable PartitionKey partition, String topic, String message, long sinceMs) {

    /** What is wrong. */
    public enum Kind {
        STORE_MISCONFIGURED("The object store is misconfigured"),
        STORE_UNAVAILABLE("The object store is unavailable"),
        STORE_UNVERIFIED("Failed to verify the object store"),
        REPLICA_UNVERIFIED("Local retention or compaction waits for a replica to verify the object store"),
        COMMIT_FAILED("Failed to commit tiered storage metadata"),
        UPLOAD_FAILED("Failed to upload records"),
        UPLOAD_BLOCKED("Uploads are blocked"),
        READ_FAILED("Failed to read remote records"),
        OBJECT_MISSING("A remote object is missing"),
        OBJECT_CORRUPT("A remote object is corrupt"),
        GAP("Records are neither in the local nor in the remote log"),
        RECORDS_LOST("The object store has lost records, and no copy was found"),
        AUDIT_FAILED("Failed to audit the remote log"),
        LOCAL_DELETION_BLOCKED("Local records are kept, because they cannot be found in the object store"),
        DELETE_FAILED("Failed to delete remote objects"),
        COMPACTION_FAILED("Failed to compact the remote log"),
        REPLICA_START_FAILED("Failed to start a replica from the remote log"),
        RECALL_FAILED("Failed to copy remote records back"),
        BACKUP_FAILED("Failed to publish a backup"),
        BACKUP_HELD("Backups from before a data loss are kept");

        private final String description;

        Kind(String description) {
            this.description = description;
        }

        /** For metrics and reports, such as {@code upload-failed}. */
        public String code() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        public String description() {
            return description;
        }
    }
}
