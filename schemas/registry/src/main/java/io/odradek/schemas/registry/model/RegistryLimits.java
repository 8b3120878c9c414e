package io.odradek.schemas.registry.model;

/**
 * The limits on what clients can store. They apply to requests; a log may exceed them up to {@link #loadBytesMax}.
 * Soft-deleted versions count. {@code SchemaLimits} has the limits on a schema's text.
 *
 * @param versionsMax the number of versions in all subjects
 * @param totalBytesMax the estimated heap of all versions, configs and modes
 * @param subjectVersionsMax the number of versions in one subject
 * @param recordBytesMax the size of one record: a schema with its references, metadata and rules as JSON, or a config
 * @param subjectCharsMax the length of a subject, with its context
 * @param contextsMax the number of contexts that have ever had a schema
 * @param settingsMax the number of configs and modes
 */
public record RegistryLimits(
        int versionsMax,
        long totalBytesMax,
        int subjectVersionsMax,
        int recordBytesMax,
        int subjectCharsMax,
        int contextsMax,
        int settingsMax) {
    public static final RegistryLimits DEFAULT =
            new RegistryLimits(200_000, 512L << 20, 10_000, 1_000_000, 1000, 1000, 200_000);

    /** The heap at which a node stops reading the log, which producers can fill without any request. */
    public long loadBytesMax() {
        long slack = totalBytesMax / 4 + (1 << 20);
        return Math.min(totalBytesMax, Long.MAX_VALUE - slack) + slack;
    }
}
