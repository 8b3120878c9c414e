package io.odradek.common.objectstore;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The sentences that name the cluster's backup before a message offers to accept a loss of records. Stateless. */
public final class BackupAdvice {

    /** For a tool that knows of tiered storage, but not of its backups. */
    public static final String POSSIBLE =
            "The object store may have a backup: before you accept a loss, run kafka-storage.sh restore --list, and see docs/operate/restore.md.";

    private BackupAdvice() {}

    /** @param which follows "a backup" */
    public static String of(String which) {
        return "The cluster has a backup " + which
                + ", with its tiered topics, group offsets and schemas: before you accept a loss, consider kafka-storage.sh restore (docs/operate/restore.md).";
    }

    /** @param timeMs epoch milliseconds */
    public static String of(long timeMs) {
        return of("of " + Instant.ofEpochMilli(timeMs).truncatedTo(ChronoUnit.SECONDS));
    }
}
