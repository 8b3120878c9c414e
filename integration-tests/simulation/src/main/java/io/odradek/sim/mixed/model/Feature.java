package io.odradek.sim.mixed.model;

import java.util.Locale;

/** A feature of the mixed workload. Each comment names the effect on a partition that {@link FeatureCoverage} counts. */
public enum Feature {
    /** A transactional write was acknowledged. */
    TRANSACTIONS,
    /** An offset commit was acknowledged. */
    CONSUMER_GROUPS,
    /** A share consumer acquired a record. */
    SHARE_GROUPS,
    /** An incremental fetch returned records. */
    FETCH_SESSIONS,
    /** A fetch skipped a committed record for the first time. */
    COMPACTION,
    /** The log start offset passed every offset named in a DeleteRecords request. */
    RETENTION,
    /** DeleteRecords advanced the log start offset. */
    DELETE_RECORDS,
    /** A write to an added partition was acknowledged. */
    ADDED_PARTITIONS,
    /** The topic was deleted. Its name is always used again, by a new topic or a restored one. */
    RECREATION,
    /** A new replica joined the ISR. */
    REASSIGNMENT,
    /** A record was delivered that had been acknowledged before it was due. */
    DELAY,
    /** A request that transferred records was throttled. */
    QUOTAS,
    /** A read or write was denied. */
    ACLS,
    /** A broker applied a changed topic configuration. */
    CONFIG_CHANGES,
    /** The leader left the ISR while still a replica, and another replica took over. */
    FAILOVER,
    /** The deleted topic was restored under its name, perhaps after a time under another. */
    RESTORE,
    /** The deleted topic, or another one with its name, was purged or expired. */
    PURGE,
    /** New objects of the remote log were committed. */
    UPLOAD,
    /** A fetch returned records that its broker had only in the bucket. */
    REMOTE_READ,
    /** Records were being copied back to the brokers, or their remote log was removed after that. */
    RECALL;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
