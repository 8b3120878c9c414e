package io.odradek.tools.mirror.compare;

/**
 * The requirements that a partition's copy must meet. They derive from the source topic's config: a target that retains
 * less has lost records.
 *
 * @param requiredEnd source records before this offset must be on the target; later ones may be
 * @param compacted whether compaction may remove records
 * @param retentionMs the age below which retention must not remove a record
 * @param sameOffsets whether a copy must have the same offset as its original
 */
public record ComparisonCriteria(long requiredEnd, boolean compacted, long retentionMs, boolean sameOffsets) {
    public static ComparisonCriteria of(MirroredTopicConfig source, long requiredEnd, boolean sameOffsets) {
        String policy = source.values().getOrDefault("cleanup.policy", "");
        long ms = source.number("retention.bytes") >= 0 ? 0 : source.number("retention.ms");
        return new ComparisonCriteria(
                requiredEnd,
                policy.contains("compact"),
                policy.contains("delete") && ms >= 0 ? ms : Long.MAX_VALUE,
                sameOffsets);
    }
}
