package io.odradek.broker.replica.integrity;

import java.util.concurrent.atomic.LongAdder;

/**
 * Counters of corruption in this broker's replicas, and of the repairs. Thread-safe.
 *
 * @param detected findings of missing or corrupt records
 * @param repaired corrupt ranges that were overwritten with another replica's bytes
 * @param rebuilt replicas that were quarantined, to be copied again
 * @param quarantinedOffsets offsets that were truncated after an unclean or unverified election
 * @param damaged replicas that are corrupt now, or that refuse to follow their leader
 */
public record IntegrityStats(
        LongAdder detected,
        LongAdder repaired,
        LongAdder rebuilt,
        LongAdder quarantinedOffsets,
        LongAdder damaged,
        IntegrityIncidents incidents) {
    public IntegrityStats() {
        this(
                new LongAdder(),
                new LongAdder(),
                new LongAdder(),
                new LongAdder(),
                new LongAdder(),
                new IntegrityIncidents());
    }
}
