package io.odradek.broker.replica.integrity;

import io.odradek.broker.replica.rules.PartitionKey;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
    private static final Logger LOG = LoggerFactory.getLogger(IntegrityStats.class);

    public IntegrityStats() {
        this(
                new LongAdder(),
                new LongAdder(),
                new LongAdder(),
                new LongAdder(),
                new LongAdder(),
                new IntegrityIncidents());
    }

    /**
     * Reports the offsets from {@code from} up to {@code to} before their truncation.
     *
     * @param unclean whether the election was unclean, rather than unverified
     * @param outcome where they are, or why they could not be quarantined
     */
    public void onGivenUp(
            boolean unclean, long atMs, PartitionKey key, String name, long from, long to, String outcome) {
        String detail = "offsets %d to %d %s".formatted(from, to - 1, outcome);
        quarantinedOffsets.add(to - from);
        incidents.add(
                unclean ? IntegrityIncidents.Kind.QUARANTINED : IntegrityIncidents.Kind.POSSIBLY_LOST,
                atMs,
                key,
                detail);
        LOG.warn(
                "Truncating {}: {}; {}",
                name,
                unclean
                        ? "an unclean election chose a leader without its last records"
                        : "possible data loss, because a leader without its last records was elected while this replica was down",
                detail);
    }
}
