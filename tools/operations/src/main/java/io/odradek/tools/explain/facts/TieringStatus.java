package io.odradek.tools.explain.facts;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state of tiered storage on one broker that has an object store.
 *
 * @param location {@code s3://BUCKET/PREFIX} or a directory
 * @param verified whether the broker has found the cluster's marker in that store
 * @param rejection why the store is definitely not the cluster's; otherwise empty
 * @param copyRate the upload quota in bytes per second; {@link Long#MAX_VALUE} if there is none
 * @param backupIntervalMs -1 if backups are off
 * @param backupAgeMs -1 if there is no backup
 * @param topics the tiered topics of which the broker has a replica
 */
public record TieringStatus(
        int broker,
        String location,
        boolean verified,
        String rejection,
        long objectBytes,
        long copyRate,
        long backupIntervalMs,
        long backupAgeMs,
        List<TieringProblem> problems,
        Map<String, Led> topics) {

    /** Allows for the uploads that a backup waits for, and for clock skew between brokers. */
    private static final long BACKUP_MARGIN_MS = 60_000;

    /** The partitions of a topic that the broker leads, and their size in the store. */
    public record Led(int partitions, long remoteBytes) {}

    public TieringStatus {
        problems = List.copyOf(problems);
        topics = Map.copyOf(topics);
    }

    public boolean isDirectory() {
        return !location.contains("://");
    }

    /** Why the broker cannot use the store, if it cannot. The rejection may be from before the broker's restart. */
    public Optional<TieringProblem> storeFailure() {
        return first(TieringProblem.Kind.STORE_MISCONFIGURED)
                .or(() -> first(TieringProblem.Kind.STORE_UNAVAILABLE))
                .or(() -> rejection.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new TieringProblem(
                                broker,
                                TieringProblem.Kind.STORE_MISCONFIGURED,
                                null,
                                "The object store is misconfigured",
                                rejection,
                                0)))
                .or(() -> first(TieringProblem.Kind.STORE_UNVERIFIED));
    }

    private Optional<TieringProblem> first(TieringProblem.Kind kind) {
        return problems.stream().filter(one -> one.kind() == kind).findFirst();
    }

    /** Whether at least one backup was missed. */
    public boolean isBackupStale() {
        return backupIntervalMs >= 0 && (backupAgeMs - BACKUP_MARGIN_MS) / 2 > backupIntervalMs;
    }
}
