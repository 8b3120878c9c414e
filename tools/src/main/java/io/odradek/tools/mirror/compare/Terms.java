package io.odradek.tools.mirror.compare;

/**
 * What a partition's copy is held to. It comes from the settings of the source: a target that keeps less has lost records.
 *
 * @param due the source's records before this offset must be on the target; later ones may be
 * @param compacted whether compaction may remove records
 * @param keptMs the age up to which retention may not remove a record
 * @param sameOffsets whether a copy must have the offset of its original
 */
public record Terms(long due, boolean compacted, long keptMs, boolean sameOffsets) {
    public static Terms of(Settings source, long due, boolean sameOffsets) {
        String policy = source.values().getOrDefault("cleanup.policy", "");
        long ms = source.number("retention.bytes") >= 0 ? 0 : source.number("retention.ms");
        return new Terms(
                due,
                policy.contains("compact"),
                policy.contains("delete") && ms >= 0 ? ms : Long.MAX_VALUE,
                sameOffsets);
    }
}
